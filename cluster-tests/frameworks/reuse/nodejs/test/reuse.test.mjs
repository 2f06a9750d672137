// Twenty tests use the same ids, and each leaves copies and unflushed counts behind.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { countView, currentViews } from '../articles.js';
import { waitForFlush, withCache } from '../with-cache.js';

describe('reuse', () => {
  const app = withCache();

  for (let number = 0; number < 20; number++) {
    it(`reuse ${number}`, async () => {
      const id = 1 + number % 2;
      const absent = 2 - number % 2;
      await app.db('articles').insert({ id, title: 'Hello', views: 100 * number });
      await countView(app, id);
      assert.equal(await currentViews(app, id), 100 * number + 1);
      assert.equal(await currentViews(app, absent), 0);
      await waitForFlush(app);
      assert.deepEqual(await app.db('articles').pluck('views'), [`${100 * number + 1}`]);
      await countView(app, id);
      await countView(app, absent);
    });
  }

  it('counts in SQL without a cache', async () => {
    const { db } = app;
    await db('articles').insert({ id: 1, title: 'Hello' });
    await countView({ db }, 1);
    assert.equal(await currentViews({ db }, 1), 1);
  });
});
