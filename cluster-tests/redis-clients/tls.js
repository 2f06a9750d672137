// ioredis as tls.md and cluster-port.md show it. Usage: tls.js HOST PORT KEY...; prints the values.
'use strict';
const { readFileSync } = require('fs');
const Redis = require('ioredis');

const [host, port, ...keys] = process.argv.slice(2);
const tls = { ca: readFileSync('ca.crt'), cert: readFileSync('app.crt'), key: readFileSync('app.key') };
const cluster = new Redis.Cluster([{ host, port }],
    { redisOptions: { tls }, dnsLookup: (name, done) => done(null, name) });
Promise.all(keys.map((key) => cluster.get(key))).then((values) => {
    console.log(values.join('\n'));
    cluster.disconnect();
});
