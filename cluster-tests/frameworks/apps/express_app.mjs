// The Express application: see ../README.md. Argument: the port. The local imports come from the manual.
import assert from 'node:assert/strict';
import { promisify } from 'node:util';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import Redis from 'ioredis';
import { RedisStore } from 'rate-limit-redis';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { addToCart } from './carts.mjs';
import { limiter } from './limits.mjs';
import { redis } from './redis.mjs';
import { sessions } from './sessions.mjs';

const DAY_S = 86400;
const keyOf = (request) => request.get('X-Api-Key');
const ioredis = new Redis(redis.options.url).on('error', console.error);
const flexible = new RateLimiterRedis({ storeClient: ioredis, points: 1e6, duration: DAY_S });
const store = new RedisStore({ prefix: 'daily:', sendCommand: (...words) => redis.sendCommand(words) });

const routes = {
    async calls(request) {
        const sessions = new request.sessionStore.constructor({ client: redis, prefix: 'calls:' });
        const ids = Array.from({ length: 50 }, (_, n) => `id${n}`);
        await Promise.all(ids.map((id) => sessions.set(id, { cookie: {}, name: id })));
        await sessions.touch('id0', { cookie: { expires: new Date(Date.now() + 1e6) } });
        assert.ok(await redis.ttl('calls:id0') <= 1000);
        await sessions.destroy(ids.pop());
        assert.deepEqual((await sessions.all()).map((session) => session.name).sort(), ids.sort());
        await sessions.clear();
        assert.equal(await sessions.length(), 0);

        await flexible.penalty('calls', 5);
        await flexible.reward('calls', 2);
        assert.equal((await flexible.get('calls')).consumedPoints, 3);
        await flexible.block('calls', 1000);
        await assert.rejects(flexible.consume('calls'), { remainingPoints: 0 });
        assert.ok(await flexible.delete('calls'));
        return 'ok';
    },
    async session(request) {
        request.session.user = 'Ann';
        request.session.visits = (request.session.visits ?? 0) + 1;
        await promisify(request.session.save).call(request.session); // else a failed write gets 200
        return request.session.visits;
    },
    count: async (request) => (await flexible.consume(keyOf(request))).consumedPoints,
    limit: async (request) => request.rateLimit.used,
    cart: (request) => addToCart(keyOf(request), 'Ann', 'apple'),
    api: async () => 'ok',
};

express()
    .use(['/calls', '/session'], sessions)
    .use('/api', limiter)
    .use('/limit', rateLimit({ store, limit: 1e6, windowMs: DAY_S * 1000, keyGenerator: keyOf }))
    .get('/:name', async (request, response) => {
        response.end(String(await routes[request.params.name](request)));
    })
    .listen(Number(process.argv[2]), '127.0.0.1');
