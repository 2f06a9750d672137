const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { writeFileSync } = require('node:fs');
const { after, afterEach, before, describe, it } = require('node:test');
const pg = require('pg');
const { Cache, DevServer, day, key, uuid } = require('wbcache');

process.env.TZ = 'America/St_Johns';

const WIDE = 'w:<n>:<u>:<d>:<b>:<t>|<z>';
const MAPS = `
  CREATE TABLE IF NOT EXISTS wide (n bigint, u uuid, d date, b bytea, t text, z timestamptz, views int,
    PRIMARY KEY (n, u, d, b, t, z));
  SELECT wb.map('${WIDE}', 'wide', adds => '{views}');
  CREATE TABLE IF NOT EXISTS tally (id int PRIMARY KEY, n bigint, f float8, name text DEFAULT 'Ann');
  SELECT wb.map('tally:<id>', 'tally', adds => '{n, f}', reads => '{name}');
  CREATE TABLE IF NOT EXISTS log (yes bool, doc jsonb, at timestamptz, n numeric, f float8, b bytea,
    t text DEFAULT '-');
  SELECT wb.map('log', 'log', appends => '{*}');
  CREATE TABLE IF NOT EXISTS times (d date, l timestamp, z timestamptz);
  SELECT wb.map('times', 'times', appends => '{*}');`;

describe('the package', () => {
  const db = new pg.Pool({ database: 'package' });
  const query = async (...args) => (await db.query(...args)).rows;
  let wbdev;
  before(async () => {
    execFileSync('createdb', ['package']);
    writeFileSync('maps.sql', MAPS);
    process.env.WBDEV_DEMO = '1'; // wbdev would refuse to start with it
    wbdev = await DevServer.start('dbname=package', 'maps.sql', { dates: 'local' });
  });
  afterEach(() => wbdev.reset());
  after(() => Promise.all([db.end(), wbdev?.stop()]));

  it('spells keys as PostgreSQL does', async () => {
    for (const fraction of ['000', '250', '001']) {
      const z = new Date(`2026-05-01T00:10:00.${fraction}+02:00`);
      const u = randomUUID().toUpperCase();
      const row = { n: -(2n ** 63n), u: uuid(u), d: day(z, 'Europe/Rome'), b: Buffer.of(0, 255), t: '$&', z };
      await wbdev.cache.add(key(WIDE, row), { views: 1 });
      await wbdev.flush();
      const found = await query('SELECT views FROM wide WHERE (n, u, d, b, t, z) = ($1, $2, $3, $4, $5, $6)',
        [row.n, u, '2026-05-01', row.b, row.t, z]);
      assert.deepEqual(found, [{ views: 1 }]);
      assert.equal(day(z), '2026-04-30');
    }
  });

  it('refuses a key that could mean another row', () => {
    for (const id of [undefined, null, true, 1.5, 2 ** 53, {}]) {
      assert.throws(() => key('page:<id>', { id }), /<id> in page:<id>/);
    }
    assert.throws(() => key('p:<x>:<y>', { x: 'a:b', y: 'c' }), /separator/);
    assert.throws(() => key('p:<x>::<y>', { x: 'a:', y: 'c' }), /separator/);
    assert.equal(key('{p:<x>}:<y>', { x: 'a:<y>', y: 'b}:c' }), '{p:a:<y>}:b}:c');
    assert.throws(() => uuid('z'.repeat(32)), /not a uuid/);
  });

  it('stores values unchanged', async () => {
    const event = { yes: false, doc: { a: [null, 'é'] }, at: new Date(1), f: 1e-9, b: Buffer.from('\0\\') };
    await wbdev.cache.event('log', { ...event, n: { toJSON: () => '0.10' }, t: null });
    await wbdev.flush();
    assert.deepEqual(await query('TABLE log'), [{ ...event, n: '0.10', t: '-' }]);
    for (const n of [null, undefined, NaN, [1], new Map()]) {
      await assert.rejects(wbdev.cache.add('tally:1', { n }), /the field n cannot be/);
    }
  });

  it('returns no count that is not exact', async () => {
    await wbdev.cache.add('tally:2', { n: 2n ** 62n + 1n, f: 1e-9 });
    await wbdev.reset();
    assert.deepEqual(await wbdev.cache.counts(['tally:2'], ['f']), [{ f: 1e-9 }]);
    await assert.rejects(wbdev.cache.counts(['tally:2'], ['n']), /no number holds/);
    await assert.rejects(wbdev.cache.counts(['tally:2'], ['name']), /no number holds/);
  });

  it('waits at the end for calls that were not awaited', async () => {
    void wbdev.cache.add('tally:3', { n: 1 });
    await wbdev.flush();
    assert.deepEqual(await query('SELECT n FROM tally WHERE id = 3'), [{ n: '1' }]);
  });

  it('stores a Date as the ORM does, and does not guess how', async () => {
    const date = new Date('2027-01-05T01:00:00Z');
    const event = { d: date, l: date, z: date };
    await assert.rejects(new Cache(wbdev.url).event('times', event), /option dates/);
    await wbdev.cache.event('times', event);
    await query('INSERT INTO times VALUES ($1, $2, $3)', [date, date, date]);
    await new Cache(wbdev.url, { dates: 'utc' }).event('times', event);
    await wbdev.flush();
    assert.deepEqual(await query('SELECT d::text, l::text, z FROM times ORDER BY l'), [
      ...Array(2).fill({ d: '2027-01-04', l: '2027-01-04 21:30:00', z: date }),
      { d: '2027-01-05', l: '2027-01-05 01:00:00', z: date }]);
  });

  it('reports a refused write', async () => {
    await wbdev.cache.event('log', { at: 'no time' });
    await assert.rejects(wbdev.flush(), /no time/);
  });

  it('refuses wrong arguments at once', async () => {
    assert.throws(() => new Cache(wbdev.url, { patienceMs: '15000' }), /positive numbers/);
    await assert.rejects(wbdev.cache.call('GET', 'a'), /takes an array/);
  });

  it('uses a wbdev that already runs', async (test) => {
    test.after(() => delete process.env.WBCACHE_TEST_URL);
    process.env.WBCACHE_TEST_URL = wbdev.url;
    await assert.rejects(DevServer.start('dbname=template1', 'maps.sql'), /no wbdev uses the database/);
    execFileSync('createdb', ['another']);
    writeFileSync('none.sql', '');
    delete process.env.WBCACHE_TEST_URL;
    const another = await DevServer.start('dbname=another', 'none.sql');
    test.after(() => another.stop());
    process.env.WBCACHE_TEST_URL = wbdev.url;
    await assert.rejects(DevServer.start('dbname=another', 'none.sql'), /not serve the database another/);
    for (const [table, database, execute] of [['by_psql', 'dbname=package'], ['by_pg', 'unused', query]]) {
      writeFileSync('late.sql', `CREATE TABLE ${table} (id int PRIMARY KEY, n int);
        SELECT wb.map('${table}:<id>', '${table}', adds => '{n}')`);
      const running = await DevServer.start(database, 'late.sql', { execute });
      await running.cache.add(`${table}:1`, { n: 2 });
      await running.stop();
      assert.deepEqual(await query(`SELECT n FROM ${table}`), [{ n: 2 }]);
    }
  });

  it('says why wbdev has not started', async (test) => {
    await assert.rejects(DevServer.start('dbname=missing', 'maps.sql'), /has not started/);
    const { PATH } = process.env;
    test.after(() => Object.assign(process.env, { PATH }));
    process.env.PATH = '/missing';
    await assert.rejects(DevServer.start('', 'maps.sql'), /not on the PATH/);
  });
});
