import type { Height, Id } from '../core/types.ts';
import type { Reader } from './database.ts';
import { heightIn, heights } from './keys.ts';

/** About 4 MB. */
const IDS_MAX = 32_768;

/** Knows of most new vertices and reports that the archive does not have them, which saves a read before each write. */
export class RecentIds {
  readonly #idsMax: number;
  /** All that is stored above `#floor` is among these. */
  readonly #ids = new Set<Id>();
  #floor: Height;
  /** Nothing higher is stored. */
  #highest: Height;

  /** @param highest nothing higher is stored */
  constructor(highest: Height, idsMax = IDS_MAX) {
    this.#floor = highest;
    this.#highest = highest;
    this.#idsMax = idsMax;
  }

  static async open(reader: Reader): Promise<RecentIds> {
    let highest = -1;
    try {
      for (const table of ['vertices', 'reports'] as const)
        for await (const { key } of reader.rows(heights(table), { reverse: true, limit: 1 }))
          highest = Math.max(highest, heightIn(key));
    } catch {
      // A damaged record is reported to whoever needs it. Here it only means that nothing is known.
      highest = Number.POSITIVE_INFINITY;
    }
    return new RecentIds(highest);
  }

  /** False: it certainly is not. */
  mayBeStored(id: Id, height: Height): boolean {
    return height <= this.#floor || this.#ids.has(id);
  }

  /** To be told of everything that is stored. */
  add(id: Id, height: Height): void {
    this.#highest = Math.max(this.#highest, height);
    if (height <= this.#floor || this.#ids.add(id).size <= this.#idsMax) return;
    this.#ids.clear();
    this.#floor = this.#highest;
  }
}
