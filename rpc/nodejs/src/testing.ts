// A cache for tests: docs/guides/testing.md.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Cache, type Options } from './cache';
import { Connection } from './connection';
import { CacheError } from './errors';

interface Variables { WBCACHE_URL: string; WBCACHE_CLUSTER: string }

export class DevServer {
  /** Strict, so that SQL does not hide a wrong key or mapping. */
  readonly cache: Cache;
  readonly url: string;

  private constructor(private readonly variables: Variables, options: Options,
    private readonly end: () => Promise<unknown>) {
    this.url = variables.WBCACHE_URL;
    this.cache = new Cache(this.url, { strict: true, ...options });
  }

  /** Run wbdev on a migrated database. `database` is a URL or a libpq string, `maps` a file of mappings. */
  static async start(database: string, maps: string, options: Options = {}): Promise<DevServer> {
    const flags = ['--free-ports', '--json', '--until-stdin-closes', '--database', database];
    const child = spawn('wbdev', [...flags, '--maps', maps], { stdio: ['pipe', 'pipe', 'inherit'] });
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
      const list = spawnSync('wbclient', ['--cluster', this.variables.WBCACHE_CLUSTER, 'quarantine', 'list']);
      throw new CacheError(`PostgreSQL has not taken a write: ${list.stdout ?? 'wbclient would say why'}`);
    }
  }

  /** Flush, and then forget all rows and ids. Call this before you empty the tables. */
  async reset(): Promise<void> {
    await this.ask('WB.RESET');
  }

  /** Resolves when wbdev has left the database. */
  async stop(): Promise<void> {
    await this.cache.close();
    await this.end();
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
