import { type Height, VERTEX_HEIGHTS_MAX } from '../core/types.ts';
import { ofAThird } from './third.ts';

/** The heights that other processes say they have reached. */
export class Heights {
  readonly #stakes: readonly number[];
  readonly #heard = new Map<number, Height>();
  #highest: Height = 0;
  /** Null when a height has changed since it was computed. */
  #ofAThird: Height | null = 0;

  /** @param stakes of each process */
  constructor(stakes: readonly number[]) {
    this.#stakes = stakes;
  }

  /** A height below an earlier one is of a message that was late. */
  heard(process: number, height: Height): void {
    if (height <= (this.#heard.get(process) ?? -1)) return;
    this.#heard.set(process, height);
    this.#highest = Math.max(this.#highest, height);
    this.#ofAThird = null;
  }

  of(process: number): Height {
    return this.#heard.get(process) ?? 0;
  }

  isKnown(process: number): boolean {
    return this.#heard.has(process);
  }

  /** The checkpoints that a process at this height lacks, if they are so many that its vertices would be void when they arrive; otherwise 0. */
  lagOf(height: Height): number {
    if (this.#highest - height <= VERTEX_HEIGHTS_MAX) return 0;
    this.#ofAThird ??= ofAThird(this.#heard, this.#stakes);
    const lag = this.#ofAThird - height;
    return lag > VERTEX_HEIGHTS_MAX ? lag : 0;
  }
}
