// A cache for tests: docs/guides/testing.md.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Cache, type Options } from './cache';
import { Connection } from './connection';
import { CacheError } from './errors';

interface Variables { WBCACHE_URL: string; WBCACHE_CLUSTER?: string }

type Execute = (sql: string) => unknown;

// A wbdev that has waited for a new database needs some seconds to start.
const REQUIRE_WBDEV = `DO $$ BEGIN
FOR tries IN 1..600 LOOP
  IF EXISTS (SELECT FROM pg_tables WHERE schemaname = 'wb' AND tablename = 'wbdev_calls') THEN
    RETURN;
  END IF;
  PERFORM pg_sleep(0.1), pg_stat_clear_snapshot();
  EXIT WHEN tries > 30 AND NOT EXISTS (
    SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'wbdev');
END LOOP;
RAISE 'WBCACHE_TEST_URL is set, but no wbdev uses the database %', current_database() USING HINT =
  'Give wbdev the test database, and let the test runner keep it.';
END $$`;

const requireCluster = (id: string) => `DO $$ BEGIN
IF NOT EXISTS (SELECT FROM wb.wbdev WHERE cluster_id = '${id}') THEN
  RAISE 'the cache at WBCACHE_TEST_URL does not serve the database %', current_database();
END IF; END $$`;

function runPsql(database: string, input: string): void {
  const done = spawnSync('psql', ['-Xqw', '-v', 'ON_ERROR_STOP=1', '-d', database],
    { input, env: { ...process.env, PGCLIENTENCODING: 'UTF8' }, stdio: ['pipe', 'ignore', 'pipe'] });
  if (done.status === null) {
    throw new CacheError('with WBCACHE_TEST_URL, DevServer needs psql, or the option `execute`',
      { cause: done.error });
  }
  if (done.status !== 0) throw new CacheError(done.stderr.toString());
}

export class DevServer {
  /** Strict, so that SQL does not hide a wrong key or mapping. */
  readonly cache: Cache;
  readonly url: string;

  private constructor(private readonly variables: Variables, options: Options,
    private readonly end?: () => Promise<unknown>) {
    this.url = variables.WBCACHE_URL;
    this.cache = new Cache(this.url, { strict: true, ...options });
  }

  /**
   * Run wbdev on a migrated database. `database` is a URL or a libpq string, `maps` a file of mappings.
   * If the variable WBCACHE_TEST_URL is set, use the wbdev that already runs there. `execute` then runs SQL
   * on the database, outside a transaction; without it, psql does.
   */
  static async start(database: string, maps: string,
    { execute = (sql) => runPsql(database, sql), ...options }: Options & { execute?: Execute } = {},
  ): Promise<DevServer> {
    const url = process.env.WBCACHE_TEST_URL;
    if (!url) return DevServer.launch(database, maps, options);
    await execute(REQUIRE_WBDEV);
    const sql = readFileSync(maps, 'utf8').trim(); // also drops a byte order mark
    if (sql) await execute(sql);
    await execute('CALL wb.wbdev_await_maps()');
    const server = new DevServer({ WBCACHE_URL: url }, options);
    const found = /wbcache_cluster_id:([0-9a-f]{32})/.exec(String(await server.ask('INFO', 'server')));
    await execute(requireCluster(found?.[1] ?? '0'.repeat(32)));
    await server.reset();
    return server;
  }

  private static async launch(database: string, maps: string, options: Options): Promise<DevServer> {
    // The variables WBDEV_* are meant for another wbdev.
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^WBDEV_/.test(name)));
    const flags = ['--free-ports', '--json', '--until-stdin-closes', '--database', database];
    const child = spawn('wbdev', [...flags, '--maps', maps], { env, stdio: ['pipe', 'pipe', 'inherit'] });
    await once(child, 'spawn').catch((cause: unknown) => {
      throw new CacheError('wbdev is not on the PATH: see docs/start/development.md', { cause });
    });
    const ended = once(child, 'exit');
    for await (const line of createInterface({ input: child.stdout })) {
      return new DevServer(JSON.parse(line) as Variables, options, () => {
        child.stdin.end();
        return ended;
      });
    }
    await ended;
    throw new CacheError('wbdev has not started: see its message above');
  }

  /** Wait until PostgreSQL has all writes. Rejects if it refuses one. */
  async flush(): Promise<void> {
    if (await this.ask('WB.WAITFLUSH', 'any', '30000') !== 1) {
      throw new CacheError('the flush has not ended in 30 s: does an open transaction lock a row?');
    }
    const lag = await this.ask('WB.LAG', 'any') as unknown[];
    if (lag[lag.indexOf('quarantined') + 1] !== 0) {
      const cluster = this.variables.WBCACHE_CLUSTER;
      const list = cluster && spawnSync('wbclient', ['--cluster', cluster, 'quarantine', 'list']).stdout;
      const why = list ?? 'SELECT * FROM wb.quarantine says why';
      throw new CacheError(`PostgreSQL has not taken a write: ${why}`);
    }
  }

  /** Flush, and then forget all rows and ids. Call this before you empty the tables. */
  async reset(): Promise<void> {
    await this.ask('WB.RESET');
  }

  /** Resolves when wbdev has left the database. One that was already running is only reset. */
  async stop(): Promise<void> {
    await this.cache.close();
    await (this.end ? this.end() : this.reset());
  }

  private async ask(...command: string[]): Promise<unknown> {
    await this.cache.close(); // waits for calls that the application has not awaited
    const connection = new Connection(this.url, {}, 60_000);
    try {
      await connection.ready;
      return await connection.send(command);
    } finally {
      connection.retire();
    }
  }
}
