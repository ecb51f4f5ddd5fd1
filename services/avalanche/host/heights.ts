import { type Height, VERTEX_HEIGHTS_MAX } from '../core/types.ts';
import { ofAThird } from './third.ts';

/** The heights that other processes say they have reached. */
export class Heights {
  readonly #stakes: readonly number[];
  readonly #heard = new Map<number, Height>();
  #ofAThird: Height = 0;

  /** @param stakes of each process */
  constructor(stakes: readonly number[]) {
    this.#stakes = stakes;
  }

  heard(process: number, height: Height): void {
    if (this.#heard.get(process) === height) return;
    this.#heard.set(process, height);
    this.#ofAThird = ofAThird(this.#heard, this.#stakes);
  }

  /** The checkpoints that a process at this height lacks, if they are so many that its vertices would be void when they arrive; otherwise 0. */
  lagOf(height: Height): number {
    const lag = this.#ofAThird - height;
    return lag > VERTEX_HEIGHTS_MAX ? lag : 0;
  }
}
