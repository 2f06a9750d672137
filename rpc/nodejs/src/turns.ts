/** A semaphore: first come, first served. */
export class Turns {
  private readonly waiting = new Map<number, () => void>();
  private taken = 0;
  private allowed: number;

  constructor(atOnce: number) {
    this.allowed = atOnce;
  }

  async take(): Promise<void> {
    const ticket = this.taken++;
    if (ticket >= this.allowed) await new Promise<void>((resolve) => this.waiting.set(ticket, resolve));
  }

  give(): void {
    this.waiting.get(this.allowed)?.();
    this.waiting.delete(this.allowed++);
  }
}
