// Clients for additions.py, on the plain port. Argument: its URL. Each library adds an event and a visit.
'use strict';
const assert = require('assert');
const Redis = require('ioredis');
const { createClient } = require('redis');

async function main() {
    const io = new Redis(process.argv[2]);
    assert.match(await io.xadd('views:2', 'MAXLEN', '~', 1, '*', 'path', 'ioredis'), /^\d+-\d+$/);
    assert.equal(await io.call('WB.ADD', 'page:2', 'visits', 1), 'OK');

    const node = await createClient({ url: process.argv[2] }).connect();
    const TRIM = { strategy: 'MAXLEN', strategyModifier: '~', threshold: 1, limit: 5 };
    assert.match(await node.xAdd('views:2', '*', { path: 'node-redis' }, { TRIM }), /^\d+-\d+$/);
    assert.equal(await node.hIncrBy('page:2', 'visits', 1), 2);
    process.exit(0);
}

main();
