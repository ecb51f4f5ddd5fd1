/** Most waits are over after this long. */
const GRACE_MS = 50;

export interface Timeout {
  /** On the clock of `performance.now()`. */
  readonly deadlineMs: number;
  expire(): void;
}

/** Timeouts that are nearly always cancelled soon. Setting a timer costs as much as applying a delta, so only those that last get one. */
export class Timeouts {
  #fresh = new Set<Timeout>();
  readonly #timers = new Map<Timeout, NodeJS.Timeout>();
  #grace: NodeJS.Timeout | null = null;

  add(timeout: Timeout): void {
    if (timeout.deadlineMs - performance.now() <= GRACE_MS) this.#arm(timeout);
    else {
      this.#fresh.add(timeout);
      this.#grace ??= setTimeout(() => this.#endGrace(), GRACE_MS);
    }
  }

  cancel(timeout: Timeout): void {
    if (this.#fresh.delete(timeout)) return;
    clearTimeout(this.#timers.get(timeout));
    this.#timers.delete(timeout);
  }

  #endGrace(): void {
    this.#grace = null;
    for (const timeout of this.#fresh) this.#arm(timeout);
    this.#fresh = new Set();
  }

  #arm(timeout: Timeout): void {
    const expire = () => {
      this.#timers.delete(timeout);
      timeout.expire();
    };
    this.#timers.set(timeout, setTimeout(expire, Math.max(0, timeout.deadlineMs - performance.now())));
  }
}
