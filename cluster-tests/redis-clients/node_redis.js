// node-redis 5 (the package `redis`) with default options. script.js describes the functions.
//
// It keeps the commands for a dead node until that node is back, because it updates its view of the cluster
// only after MOVED. With WB_LISTENER it has the listener with which an application avoids that: see
// README.md.
'use strict';
const { createCluster, RESP_TYPES } = require('redis-5');

let cluster;
let bytes; // the same connections; replies are buffers

function chain(multi, pairs) {
    for (const [key, value] of pairs) multi.set(key, value);
    return multi;
}

// Cause a MOVED, so that the client updates its view. Without a key, the client sends commands to its nodes
// in turn. This is called at each attempt to reconnect.
function provokeMoved() {
    for (const _ of cluster.masters) cluster.sendCommand(undefined, true, ['EXISTS', 'any']).catch(() => {});
}

// WATCH needs a connection of its own.
async function guarded(key, value, meddle) {
    const slot = await cluster.sendCommand(key, true, ['CLUSTER', 'KEYSLOT', key]);
    const master = await cluster.nodeClient(cluster.slots[slot].master);
    const alone = await master.duplicate().connect();
    try {
        await alone.watch(key);
        await meddle();
        return await alone.multi().set(key, value).exec();
    } catch (error) {
        if (error.constructor.name === 'WatchError') return null;
        throw error;
    } finally {
        await alone.close();
    }
}

async function scan(pattern) {
    const found = [];
    for (const master of cluster.masters) {
        const node = await cluster.nodeClient(master);
        for await (const keys of node.scanIterator({ MATCH: pattern, COUNT: 1000 })) found.push(...keys);
    }
    return found;
}

function call(words) {
    const key = words[0] === 'WAIT' ? undefined : words[1];
    return cluster.sendCommand(key, false, words);
}

module.exports = {
    version: `node-redis ${require('redis-5/package.json').version}`,
    connect: async (nodes) => {
        const rootNodes = nodes.map(({ host, port }) => ({ url: `redis://${host}:${port}` }));
        cluster = createCluster({ rootNodes });
        cluster.on('error', () => {}); // each command reports its own error
        cluster.on('node-error', () => {});
        if (process.env.WB_LISTENER) cluster.on('node-reconnecting', provokeMoved);
        await cluster.connect();
        bytes = cluster.withTypeMapping({ [RESP_TYPES.BLOB_STRING]: Buffer });
    },
    call,
    set: (key, value) => cluster.set(key, value),
    get: (key) => cluster.get(key),
    incr: (key) => cluster.incr(key),
    mset: (object) => cluster.mSet(object),
    mget: (keys) => cluster.mGet(keys),
    hset: (key, object) => cluster.hSet(key, object),
    hgetall: (key) => cluster.hGetAll(key),
    pipeline: (pairs) => chain(cluster.multi(), pairs).execAsPipeline(),
    readPipeline: (keys) => keys.reduce((multi, key) => multi.get(key), cluster.multi()).execAsPipeline(),
    transaction: (pairs) => chain(cluster.multi(), pairs).exec(),
    guarded,
    setBytes: (key, value) => cluster.set(key, value),
    getBytes: (key) => bytes.get(key),
    hsetBytes: (key, field, value) => cluster.hSet(key, field, value),
    hgetBytes: (key, field) => bytes.hGet(key, field),
    scan,
    close: () => cluster.close(),
};
