/** For this long other work waits while new connections keep coming. */
const WAIT_MS_MAX = 30;
/** A turn counts for at most this long, so that one pause or stall is no lasting queue. */
const TURN_MS_MAX = 250;

/**
 * Lets new connections go first. libuv accepts one in each turn of the event loop, and under load a turn takes tens of milliseconds: a crowd would
 * wait for seconds just to be refused.
 */
export class Accepting {
  readonly #now: () => number;
  #connections = 0;
  /** Whether one came in this turn of the loop, or the last. */
  #isGoingOn = false;
  #connectedMs = 0;
  #queueingMs = 0;

  /** @param now milliseconds of a clock that never steps back */
  constructor(now = () => performance.now()) {
    this.#now = now;
  }

  /** For how long a connection has come in every turn of the loop, as it does while others wait in the kernel. */
  get queueingMs(): number {
    return this.#isGoingOn ? this.#queueingMs : 0;
  }

  connected(): void {
    const nowMs = this.#now();
    this.#queueingMs = this.#isGoingOn ? this.#queueingMs + Math.min(nowMs - this.#connectedMs, TURN_MS_MAX) : 0;
    this.#connectedMs = nowMs;
    this.#connections += 1;
    if (this.#isGoingOn) return;
    this.#isGoingOn = true;
    this.#watch(0);
  }

  /** Does the work at once, unless clients are connecting. @param sinceMs when it began to wait */
  after(work: () => void, sinceMs = this.#now()): void {
    if (this.#isGoingOn && this.#now() < sinceMs + WAIT_MS_MAX) setImmediate(() => this.after(work, sinceMs));
    else work();
  }

  #watch(seen: number): void {
    setImmediate(() => {
      if (this.#connections === seen) this.#isGoingOn = false;
      else this.#watch(this.#connections);
    });
  }
}
