import type { Height } from '../core/types.ts';
import { type Environment, PRODUCTION } from './environment.ts';

/** Limits the reports and proposals that this process keeps without having asked for them: a validator can sign any number. */
export class Offers {
  readonly #limits: Environment['limits'];
  readonly #standing: { readonly height: Height };
  readonly #bytes = new Map<number, number>();
  #height: Height = 0;

  /** @param standing of the core; it is read anew each time */
  constructor(standing: { readonly height: Height }, { limits } = PRODUCTION) {
    this.#limits = limits;
    this.#standing = standing;
  }

  /** Counts what a process offers for a checkpoint. @returns whether it may be kept */
  take(process: number, height: Height, bytes: number): boolean {
    if (this.#standing.height !== this.#height) {
      this.#height = this.#standing.height;
      this.#bytes.clear();
    }
    const taken = this.#bytes.get(process) ?? 0;
    if (height <= this.#height || this.isFar(height) || taken >= this.#limits.offeredBytes) return false;
    this.#bytes.set(process, taken + bytes);
    return true;
  }

  /** The archive deletes by height, so a record with a height that is never reached would stay for ever. */
  isFar(height: Height): boolean {
    // An answer begins at the height of the core, and goes on while the core follows it.
    return height > this.#standing.height + 2 * this.#limits.vertexHeights;
  }
}
