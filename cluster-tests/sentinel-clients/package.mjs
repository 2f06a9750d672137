// Count with the Node.js package: see README.md.
import { setTimeout } from 'node:timers/promises';
import { Cache } from 'wbcache';

const [, pauseMs, ...pages] = process.argv.slice(2);
// The test also freezes this process, for as long as a busy machine needs.
const options = 'WBCACHE_TEST_TIMED' in process.env ? {} : { patienceMs: 50_000 };
const cache = new Cache(process.env.WBCACHE_URL, options);

await Promise.all(pages.map(async (page) => {
  for (;;) {
    console.log(`${page} ${await cache.call(['HINCRBY', page, 'views', 1])}`);
    await setTimeout(Number(pauseMs));
  }
}));
