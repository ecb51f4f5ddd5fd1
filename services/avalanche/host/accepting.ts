/** For this long other work waits while new connections keep coming. */
const WAIT_MS_MAX = 30;

/**
 * Lets new connections go first. libuv accepts one in each turn of the event loop, and under load a turn takes tens of milliseconds: a crowd would
 * wait for seconds just to be refused.
 */
export class Accepting {
  readonly #now: () => number;
  #connections = 0;
  /** Since when one has come in each turn of the loop; undefined if none came in this turn or the last. */
  #sinceMs: number | undefined;

  /** @param now milliseconds of a clock that never steps back */
  constructor(now = () => performance.now()) {
    this.#now = now;
  }

  /** For how long the kernel's queue of connections has not been empty. */
  get queueingMs(): number {
    return this.#sinceMs === undefined ? 0 : this.#now() - this.#sinceMs;
  }

  connected(): void {
    this.#connections += 1;
    if (this.#sinceMs !== undefined) return;
    this.#sinceMs = this.#now();
    this.#watch(0);
  }

  /** Does the work at once, unless clients are connecting. @param sinceMs when it began to wait */
  after(work: () => void, sinceMs = this.#now()): void {
    if (this.#sinceMs !== undefined && this.#now() < sinceMs + WAIT_MS_MAX)
      setImmediate(() => this.after(work, sinceMs));
    else work();
  }

  #watch(seen: number): void {
    setImmediate(() => {
      if (this.#connections === seen) this.#sinceMs = undefined;
      else this.#watch(this.#connections);
    });
  }
}
