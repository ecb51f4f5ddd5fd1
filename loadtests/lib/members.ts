/** The nodes that are members now, in a run that adds, removes or replaces nodes. Pure: the request and the clock are given. */

/** A client asks again after this time. */
export const MEMBERS_FRESH_MS = 500;

export class Members {
  readonly #ask: () => readonly number[] | null;
  readonly #now: () => number;
  #known: readonly number[] | null = null;
  #askedAt = Number.NEGATIVE_INFINITY;

  /**
   * @param ask returns the indices of the members, or null if the run does not answer
   * @param now milliseconds since any fixed moment
   */
  constructor(ask: () => readonly number[] | null, now: () => number) {
    this.#ask = ask;
    this.#now = now;
  }

  /** Until the run has answered, every node counts. */
  has(node: number): boolean {
    if (this.#now() - this.#askedAt >= MEMBERS_FRESH_MS) {
      this.#askedAt = this.#now();
      this.#known = this.#ask() ?? this.#known;
    }
    return this.#known?.includes(node) ?? true;
  }
}
