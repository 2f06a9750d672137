// One connection of node-redis that never reconnects or resends, so that Cache knows what was sent.
import { createClient, ErrorReply, type RedisClientOptions } from '@redis/client';

export type Command = (string | Buffer)[];
export type SocketOptions = Record<string, unknown>;

export class Connection {
  /** Resolves when the node has answered. The kernel of a frozen node accepts connections, too. */
  readonly ready: Promise<unknown>;
  private readonly client;
  private readonly abort = new AbortController();
  private pending = 0;
  private watchdog?: NodeJS.Timeout;
  private fault?: Error;
  private isRetired = false;

  constructor(url: string, socket: SocketOptions, private readonly timeoutMs: number) {
    const connectTimeout = Math.max(timeoutMs / 5, 1000);
    const fixed = { reconnectStrategy: false, signal: this.abort.signal };
    this.client = createClient({
      url, RESP: 2, disableOfflineQueue: true, commandOptions: { timeout: 0 },
      socket: { connectTimeout, ...socket, ...fixed } as RedisClientOptions['socket'],
    });
    this.client.on('error', (error: Error) => this.destroy(error));
    this.client.unref(); // the watchdog keeps the process alive while a reply is missing
    this.ready = this.watch(this.client.connect().then(() => this.client.sendCommand(['PING'])));
    this.ready.catch((error: Error) => this.destroy(error));
  }

  get isUsable(): boolean {
    return !this.fault && !this.isRetired;
  }

  /** Rejects with an ErrorReply only if the node has answered this very command with it. */
  send(command: Command): Promise<unknown> {
    return this.watch(this.client.sendCommand(command));
  }

  /** Close when the commands that were sent have their replies. */
  retire(): void {
    this.isRetired = true;
    if (this.pending === 0) this.destroy(new Error('the connection was closed'));
  }

  // The timeout is for silence, so a long pipeline does not time out while replies arrive.
  private async watch<T>(reply: Promise<T>): Promise<T> {
    if (this.pending++ === 0) {
      const giveUp = () => this.destroy(new Error(`no reply in ${this.timeoutMs} ms`));
      this.watchdog = setTimeout(giveUp, this.timeoutMs);
    }
    try {
      return await reply;
    } catch (error) {
      throw error instanceof ErrorReply ? error : this.fault ?? error;
    } finally {
      if (--this.pending > 0) this.watchdog?.refresh();
      else clearTimeout(this.watchdog);
      if (this.isRetired) this.retire();
    }
  }

  // A node drops the unread commands of a client that has left.
  private destroy(fault: Error): void {
    if (this.fault) return;
    this.fault = fault;
    if (this.client.isOpen) this.client.destroy();
    this.abort.abort(); // a socket that is still connecting
  }
}
