import { type Height, VERTEX_HEIGHTS_MAX } from '../core/types.ts';

/** One process may offer this much between two checkpoints. An answer to a process that catches up has about half as much. */
const BYTES_MAX = 16 * 1024 * 1024;
/** An answer begins at the height of the core, and goes on while the core follows it. */
const HEIGHTS_AHEAD_MAX = 2 * VERTEX_HEIGHTS_MAX;

/** Limits the reports and proposals that this process keeps without having asked for them: a validator can sign any number. */
export class Offers {
  readonly #standing: { readonly height: Height };
  readonly #bytes = new Map<number, number>();
  #height: Height = 0;

  /** @param standing of the core; it is read anew each time */
  constructor(standing: { readonly height: Height }) {
    this.#standing = standing;
  }

  /** Counts what a process offers for a checkpoint. @returns whether it may be kept */
  take(process: number, height: Height, bytes: number): boolean {
    if (this.#standing.height !== this.#height) {
      this.#height = this.#standing.height;
      this.#bytes.clear();
    }
    const taken = this.#bytes.get(process) ?? 0;
    if (height <= this.#height || this.isFar(height) || taken >= BYTES_MAX) return false;
    this.#bytes.set(process, taken + bytes);
    return true;
  }

  /** The archive deletes by height, so a record with a height that is never reached would stay for ever. */
  isFar(height: Height): boolean {
    return height > this.#standing.height + HEIGHTS_AHEAD_MAX;
  }
}
