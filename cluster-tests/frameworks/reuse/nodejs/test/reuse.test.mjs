// Twenty tests use the same ids, and each leaves copies and unflushed counts behind.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Cache } from 'wbcache';
import { countView, withFreshViews } from '../articles.js';
import { withCache } from '../with-cache.js';

describe('reuse', () => {
  const app = withCache();

  for (let number = 0; number < 20; number++) {
    it(`reuse ${number}`, async () => {
      const article = { id: 1 + number % 2, title: 'Hello', views: 100 * number };
      const absent = { id: 2 - number % 2 };
      await app.db('articles').insert(article);
      await countView(app, article);
      const views = 100 * number + 1;
      assert.deepEqual(await withFreshViews(app, [article, absent]), [{ ...article, views }, absent]);
      await app.wbdev.flush();
      assert.deepEqual(await app.db('articles').pluck('views'), [views]);
      await countView(app, article);
      await countView(app, absent);
    });
  }

  it('counts in SQL without a cache', async () => {
    const plain = { db: app.db, cache: new Cache(undefined) };
    await app.db('articles').insert({ id: 1, title: 'Hello' });
    await countView(plain, { id: 1 });
    assert.equal((await withFreshViews(plain, await app.db('articles')))[0].views, 1);
  });
});
