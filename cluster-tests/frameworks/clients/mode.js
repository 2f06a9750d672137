// Prints the mode that thunk-redis chooses for the address in the argument, after it has used two slots.
'use strict';
const assert = require('node:assert/strict');
const client = require('thunk-redis').createClient(process.argv[2], { usePromise: true });

async function main() {
    await client.ping();
    if (client.clientState().clusterMode) return 'cluster';
    await client.mset('thunk:a', '1', 'thunk:b', '2');
    assert.deepEqual(await client.mget('thunk:a', 'thunk:b'), ['1', '2']);
    return 'standalone';
}

main().then(console.log).finally(() => client.clientEnd());
