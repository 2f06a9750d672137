// Compiled against the installed package, and not run.
import { Cache, InDoubt, day, key } from 'wbcache';

interface Article { id: number; views: number }

export async function use(cache: Cache, articles: Article[]): Promise<number | undefined> {
  await cache.add(key('day:<id>:<day>', { id: 1, day: day(new Date()) }), { views: 1n }, { sql: () => 1 });
  // @ts-expect-error: an id excludes SQL
  await cache.add('page:1', { views: 1 }, { id: 'x', sql: () => 1 }).catch((e) => e instanceof InDoubt);
  await cache.event('log', articles[0]);
  // @ts-expect-error: add cannot set NULL
  await cache.add('page:1', { views: null });
  const keys = articles.map((article) => key('article:<id>', article));
  const counts = await cache.counts(keys, ['views'], { sql: async () => articles });
  // @ts-expect-error: this field was not read
  return counts[0].views ?? counts[0].likes;
}
