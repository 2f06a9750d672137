// A worker for collection_libraries.py. Arguments: the library, the address.
'use strict';
const Redis = require('ioredis');
const { Leaderboard } = require('redis-rank');
const { Semaphore } = require('redis-semaphore');

const [name, address] = process.argv.slice(2);
const redis = new Redis(`redis://${address}`);

async function answer(command, key, ...words) {
    if (name === 'redis-semaphore') {
        const options = { lockTimeout: 3600 * 1000, refreshInterval: 0, acquireAttemptsLimit: 1 };
        return new Semaphore(redis, key, words[0], options).tryAcquire();
    }
    const board = new Leaderboard(redis, key, { sortPolicy: 'high-to-low', updatePolicy: 'replace' });
    return board[command](...words);
}

async function main() {
    for await (const line of require('readline').createInterface({ input: process.stdin })) {
        console.log(JSON.stringify(await answer(...JSON.parse(line)) ?? null));
    }
    redis.disconnect();
}

main();
