import { randomFillSync } from 'node:crypto';
import { v7 } from 'uuid';

const ID_BYTES = 16;
/** A call for random bytes costs several times as much as the rest of an id, whatever their number. */
const IDS_DRAWN = 256;

/** The ids of new entries: UUIDs of version 7, which ascend also within a millisecond (RFC 9562, §6.2, method 1). */
export class EntryIds {
  readonly #random = Buffer.alloc(ID_BYTES * IDS_DRAWN);
  #used = this.#random.length;
  #msecs = 0;
  /** Counts within a millisecond. It has 32 bits and begins at random below 2^31, so it does not run over. */
  #seq = 0;

  /** @param nowMs since 1970 */
  next(nowMs: number): string {
    if (this.#used === this.#random.length) {
      randomFillSync(this.#random);
      this.#used = 0;
    }
    const random = this.#random.subarray(this.#used, this.#used + ID_BYTES);
    this.#used += ID_BYTES;
    // The first bytes of an id are its time, so these random ones are not used otherwise.
    this.#seq = nowMs > this.#msecs ? random.readUInt32BE(0) >>> 1 : this.#seq + 1;
    this.#msecs = Math.max(this.#msecs, nowMs);
    return v7({ random, msecs: this.#msecs, seq: this.#seq });
  }
}
