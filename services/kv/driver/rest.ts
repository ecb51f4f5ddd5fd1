/** A sleep of several ticks, and which of them Raft has been told of. */
export class Rest {
  readonly #tickMs: number;
  readonly #now: () => number;
  /** Ticks until the node wakes, without those already taken, and when the first of them began. */
  #ticks = 1;
  #sinceMs: number;

  constructor(tickMs: number, now: () => number) {
    this.#tickMs = tickMs;
    this.#now = now;
    this.#sinceMs = now();
  }

  /** The start of the first tick that has not been taken yet. */
  get sinceMs(): number {
    return this.#sinceMs;
  }

  begin(ticks: number): void {
    this.#ticks = ticks;
    this.#sinceMs = this.#now();
  }

  /**
   * Ticks since the last call, without the one that ends the rest. Ticks by which it ends late do not count: the process was paused, and
   * no message could arrive.
   */
  take(): number {
    const left = this.#ticks - 1;
    const passed = Math.min(left, this.#passed);
    const late = Math.max(0, this.#passed - this.#ticks);
    this.#ticks -= passed;
    this.#sinceMs += passed * this.#tickMs;
    return Math.max(0, passed - late);
  }

  /** Something came up: the rest ends with the tick that is running. @returns milliseconds until then, or null when it does so anyway */
  shorten(): number | null {
    if (this.#ticks === 1) return null;
    this.#ticks = Math.min(this.#ticks, this.#passed + 1);
    return Math.max(0, this.#sinceMs + this.#ticks * this.#tickMs - this.#now());
  }

  get #passed(): number {
    return Math.floor((this.#now() - this.#sinceMs) / this.#tickMs);
  }
}
