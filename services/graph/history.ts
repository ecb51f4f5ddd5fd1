import type { Operation } from './core/operation.ts';
import type { Effect } from './core/replica.ts';

/** A change as this node received it. */
export interface Change {
  /** When this node learned of the change, by its own clock: milliseconds since the epoch. */
  readonly heard: number;
  readonly outcome: Exclude<Effect['outcome'], 'known'>;
  readonly operation: Operation;
  /** Length of the operation's text. */
  readonly characters: number;
}

/** Size limits: `kept` for the whole history, `shown` for one response. */
const CHARACTERS_MAX = { kept: 64_000_000, shown: 8_000_000 } as const;

/** The last changes, oldest first, limited by number and by memory. */
export class History {
  readonly #changes: (Change | undefined)[];
  #first = 0;
  #characters = 0;
  size = 0;

  constructor(sizeMax: number) {
    this.#changes = Array.from({ length: sizeMax });
  }

  add(change: Change): void {
    const { length } = this.#changes;
    if (length === 0) return;
    if (this.size === length) this.#dropFirst();
    this.#changes[(this.#first + this.size) % length] = change;
    this.size += 1;
    this.#characters += change.characters;
    while (this.#characters > CHARACTERS_MAX.kept && this.size > 1) this.#dropFirst();
  }

  /** Newest first. */
  latest(limit: number): readonly Change[] {
    const changes: Change[] = [];
    let characters = 0;
    for (
      let place = this.size - 1;
      place >= 0 && changes.length < limit && characters < CHARACTERS_MAX.shown;
      place--
    ) {
      const change = this.#changes[(this.#first + place) % this.#changes.length]!;
      changes.push(change);
      characters += change.characters;
    }
    return changes;
  }

  clear(): void {
    this.#changes.fill(undefined);
    this.size = 0;
    this.#characters = 0;
  }

  #dropFirst(): void {
    this.#characters -= this.#changes[this.#first]!.characters;
    this.#changes[this.#first] = undefined;
    this.#first = (this.#first + 1) % this.#changes.length;
    this.size -= 1;
  }
}
