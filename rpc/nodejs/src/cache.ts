// When a call is tried again, at which node, and when SQL may take its place.
// The rule: once a try of a write may have run, only an answer from the cache ends the call without an error.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ErrorReply } from '@redis/client';
import { Connection, type Command, type SocketOptions } from './connection';
import { InDoubt, Refused, Unavailable } from './errors';
import { parseCount, spellValue, type Dates, type Value } from './spelling';
import { Turns } from './turns';

// The words of docs/reference/errors.md. NODE_FAULTS need another node; the others may pass with time.
const NODE_FAULTS = ['CLUSTERDOWN', 'UNKNOWN'];
const PASSING_FAULTS = [...NODE_FAULTS, 'DATABASEDOWN', 'NOSPACE', 'OOM', 'TIMEOUT', 'TRYAGAIN'];
const PAUSE_MS = 100; // between two tries
const SKIP_MS = 5000; // for which calls with SQL skip the cache after all nodes have failed
const KEYS_MAX = 10_000; // in one call of counts
const CALLS_MAX = 256; // on the connection at once. Only so many are in doubt if it fails

export interface Options {
  /** For one reply. Default: 5000. */
  timeoutMs?: number;
  /** For all tries of a call. Default: 15000. */
  patienceMs?: number;
  /** A fault of the cache is an error even if the call has SQL. */
  strict?: boolean;
  /** Needed for a Date in a field, unless the process is in UTC. */
  dates?: Dates;
  /** For net.connect or tls.connect, such as `ca`. */
  socket?: SocketOptions;
  /** Is told why a call uses SQL. Default: console.warn. */
  warn?: (message: string) => void;
}

/** Either `sql`, which does the write if the cache certainly has not, or an `id` for your own repeats. */
export type WriteOptions = { sql?: () => unknown; id?: never } | { id?: string; sql?: never };
export type Counts<Field extends string> = Partial<Record<Field, number>>;

function splitUrl(url: string): string[] {
  const [, login, addresses] = /^(rediss?:\/\/(?:[^/?]*@)?)([^/?@]+)(?:\/0?)?$/.exec(url) ?? [];
  if (!addresses?.split(',').every((address) => /^([\w.-]+|\[.+\])(:\d+)?$/.test(address))) {
    throw new TypeError('the URL of wbcache must be redis[s]://[USER:PASSWORD@]HOST[:PORT][,HOST...], '
      + 'without blanks, and with the password percent-encoded');
  }
  return addresses.split(',').map((address) => login + address);
}

export class Cache {
  readonly isConfigured: boolean;
  private readonly urls: string[];
  private current = 0;
  private connection?: Connection; // to the current node
  private skipUntil?: number;
  private readonly turns = new Turns(CALLS_MAX);
  private readonly running = new Set<Promise<unknown>>();

  /** Without a URL, each call uses its SQL. The first call connects. */
  constructor(url: string | null | undefined, private readonly options: Options = {}) {
    this.urls = url ? splitUrl(url) : [];
    this.isConfigured = Boolean(url);
    if (![options.timeoutMs ?? 1, options.patienceMs ?? 1].every((ms) => Number.isFinite(ms) && ms > 0)) {
      throw new TypeError('timeoutMs and patienceMs must be positive numbers');
    }
  }

  /** Add to the counters of a row, and set its other `fields`. Or call `sql`, but never both. */
  async add<Row extends Record<keyof Row, Value>>(key: string, fields: Row,
    options: WriteOptions = {}): Promise<void> {
    await this.write(['WB.ADD', key], Object.entries(fields), options);
  }

  /** Insert a row, in which a null or undefined field gets its DEFAULT. Or call `sql`, but never both. */
  async event<Row extends Partial<Record<keyof Row, Value | null>>>(stream: string, fields: Row,
    options: WriteOptions = {}): Promise<void> {
    const given = Object.entries(fields).filter(([, value]) => value !== null && value !== undefined);
    await this.write(['XADD', stream, '*'], given, options);
  }

  /** Read the fresh counts of each key, without those that are NULL or have no row. Or return sql(). */
  async counts<Field extends string, Stored = never>(keys: readonly string[], fields: readonly Field[],
    { sql }: { sql?: () => Stored | PromiseLike<Stored> } = {}): Promise<Counts<Field>[] | Stored> {
    if (keys.length > KEYS_MAX) throw new RangeError(`counts takes at most ${KEYS_MAX} keys`);
    const commands = keys.map((key) => ['HMGET', key, ...fields]);
    const parse = (row: unknown) => Object.fromEntries(fields.flatMap((field, index) => {
      const text = (row as (string | null)[])[index];
      return typeof text === 'string' ? [[field, parseCount(field, text)]] : [];
    })) as Counts<Field>;
    return this.run<Counts<Field>[] | Stored>(commands, false, sql, (rows) => rows.map(parse));
  }

  /** Run any command on keys once, and return its reply. */
  async call(command: readonly Value[], { id }: { id?: string } = {}): Promise<unknown> {
    if (!Array.isArray(command)) throw new TypeError("call takes an array, such as ['INCR', key]");
    return this.write(command, [], { id });
  }

  /** Wait for the running calls, and disconnect. A later call connects again. */
  async close(): Promise<void> {
    await Promise.allSettled(this.running);
    this.connection?.retire();
  }

  private write(words: readonly Value[], fields: [string, unknown][], { id, sql }: WriteOptions) {
    if (id !== undefined && sql) {
      throw new TypeError('pass id or sql, not both: SQL cannot know if a write with this id has run before');
    }
    const spell = (what: string, value: unknown) => spellValue(what, value, this.options.dates);
    const command = ['WB.ONCE', id ?? randomUUID(), ...words].map((word) => spell('an argument', word));
    for (const [name, value] of fields) command.push(name, spell(`the field ${name}`, value));
    return this.run([command], true, sql, ([reply]) => reply);
  }

  private async run<T>(commands: Command[], writes: boolean, sql: (() => T | PromiseLike<T>) | undefined,
    parse: (replies: unknown[]) => T): Promise<T> {
    const fallback = this.options.strict && this.isConfigured ? undefined : sql;
    const result = this.send(commands, writes, fallback !== undefined).then(parse, (error: unknown) => {
      if (fallback && (error instanceof Refused || error instanceof Unavailable)) return fallback();
      throw error;
    });
    this.running.add(result);
    return result.finally(() => this.running.delete(result));
  }

  private async send(commands: Command[], writes: boolean, hasSql: boolean): Promise<unknown[]> {
    if (!this.isConfigured) throw new Unavailable('no cache is configured: set WBCACHE_URL, or pass sql');
    if (hasSql && this.skipUntil !== undefined) {
      if (performance.now() < this.skipUntil) throw new Unavailable('all nodes have just failed');
      this.skipUntil = performance.now() + SKIP_MS; // this call alone finds out if they are back
    }
    const deadline = performance.now() + (this.options.patienceMs ?? 15_000);
    const failedNodes = new Set<number>();
    let reason = 'the call has waited too long for a connection';
    let isInDoubt = false;
    let Kind: typeof Refused | typeof Unavailable = Unavailable;
    for (;;) {
      await this.turns.take();
      const node = this.current;
      let isSent = false;
      try {
        if (performance.now() > deadline) break;
        const connection = this.connect();
        await connection.ready;
        if (performance.now() > deadline) break; // the cache forgets ids, so a late repeat could run again
        if (!connection.isUsable) continue;
        isSent = true;
        const replies = await Promise.all(commands.map((command) => connection.send(command)));
        this.skipUntil = undefined;
        return replies;
      } catch (error) {
        const { message, code } = error as NodeJS.ErrnoException;
        const word = error instanceof ErrorReply ? message.split(' ')[0] ?? '' : undefined;
        reason = `${this.urls[node]?.replace(/.*[/@]/s, '')}: ${message || code}`;
        if (writes && isSent && (word === undefined || word === 'UNKNOWN')) isInDoubt = true;
        if (word !== undefined && !PASSING_FAULTS.includes(word)) {
          Kind = Refused;
          break;
        }
        const isNodeFault = word === undefined || NODE_FAULTS.includes(word);
        if (isNodeFault || !isSent) { // a node with too many connections refuses the next with OOM
          failedNodes.add(node);
          this.leave(node);
        }
        const haveAllFailed = failedNodes.size === this.urls.length;
        if (isNodeFault && haveAllFailed) this.skipUntil = performance.now() + SKIP_MS;
        if (hasSql && !isInDoubt && (haveAllFailed || (isSent && !isNodeFault))) break;
      } finally {
        this.turns.give();
      }
      await sleep(PAUSE_MS);
    }
    if (isInDoubt) throw new InDoubt(`the write may have run: ${reason}`);
    if (hasSql) (this.options.warn ?? console.warn)(`wbcache: using SQL instead of the cache: ${reason}`);
    throw new Kind(reason);
  }

  private connect(): Connection {
    if (!this.connection?.isUsable) {
      const { socket = {}, timeoutMs = 5000 } = this.options;
      this.connection = new Connection(this.urls[this.current] ?? '', socket, timeoutMs);
    }
    return this.connection;
  }

  private leave(node: number): void {
    if (this.current !== node || this.urls.length === 1) return;
    this.connection?.retire();
    this.current = (node + 1) % this.urls.length;
  }
}
