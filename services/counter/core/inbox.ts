/**
 * Puts messages into the order of the stream. Repeated ones are left out, and early ones wait for those before them.
 */

export class Inbox<M> {
  #next: number;
  readonly #early = new Map<number, M>();

  /** @param after sequence of the last message that is known already */
  constructor(after: number) {
    this.#next = after + 1;
  }

  /** Sequence of the first message that is missing while later ones are there; null when none is. */
  get missing(): number | null {
    return this.#early.size === 0 ? null : this.#next;
  }

  /** @returns the messages whose turn it is now */
  *take(sequence: number, message: M): Iterable<readonly [number, M]> {
    if (sequence < this.#next) return;
    if (sequence > this.#next) {
      this.#early.set(sequence, message);
      return;
    }
    this.#next += 1;
    yield [sequence, message];
    for (let next = this.#early.get(this.#next); next !== undefined; next = this.#early.get(this.#next)) {
      this.#early.delete(this.#next);
      yield [this.#next++, next];
    }
  }
}
