import { MalformedError } from '../../basics/binary.ts';

/** Chunks are joined when this many have arrived. Each costs about 100 bytes, which a peer that sends single bytes could exploit. */
const PARTS_MAX = 1024;

/** Cuts a stream of `length u32 | body` into bodies. Its memory is bounded by the longest body allowed. */
export class FrameSplitter {
  readonly #bytesMax: number;
  #parts: Buffer[] = [];
  /** The number of chunks at the end that have not been joined. */
  #loose = 0;
  #bytes = 0;
  /** Length of the body that is being collected; null while it is not known. */
  #expected: number | null = null;

  /** @param bytesMax the length of the longest body allowed */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Yields the bodies that this chunk completes, without copying where it can. Throws MalformedError for one that is too long. */
  *push(chunk: Buffer): Generator<Buffer> {
    this.#parts.push(chunk);
    this.#bytes += chunk.length;
    this.#loose += 1;
    if (this.#loose === PARTS_MAX) {
      this.#parts.push(Buffer.concat(this.#parts.splice(-PARTS_MAX)));
      this.#loose = 0;
    }
    for (;;) {
      if (this.#expected === null) {
        if (this.#bytes < 4) return;
        this.#expected = this.#take(4).readUInt32BE(0);
        if (this.#expected > this.#bytesMax) throw new MalformedError(`a frame of ${this.#expected} bytes is too long`);
      }
      if (this.#bytes < this.#expected) return;
      const body = this.#take(this.#expected);
      this.#expected = null;
      yield body;
    }
  }

  /** Whether a frame has begun and is not complete. */
  get pending(): boolean {
    return this.#expected !== null || this.#bytes > 0;
  }

  #take(length: number): Buffer {
    const first = this.#parts[0];
    const joined = first !== undefined && first.length >= length ? first : Buffer.concat(this.#parts);
    if (joined !== first) this.#parts = [joined];
    const rest = joined.subarray(length);
    if (rest.length === 0) this.#parts.shift();
    else this.#parts[0] = rest;
    this.#bytes -= length;
    this.#loose = 0;
    return joined.subarray(0, length);
  }
}
