import { Queue } from '../../../../kit/queue.ts';

/** So much is written at once: what is more would only be copied earlier. */
const WRITE_BYTES = 256 * 1024;

/** Frames on their way to one peer: `length u32 | head | body` each, in pieces that are written at once. */
export class WriteQueue {
  readonly #pieces = new Queue<Uint8Array>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  push(head: Uint8Array, frame: Uint8Array): void {
    const beginning = Buffer.allocUnsafe(4 + head.length);
    beginning.writeUInt32BE(head.length + frame.length);
    beginning.set(head, 4);
    this.#pieces.push(beginning);
    for (let at = 0; at < frame.length; at += WRITE_BYTES) this.#pieces.push(frame.subarray(at, at + WRITE_BYTES));
    this.#bytes += beginning.length + frame.length;
  }

  /** Takes the beginning out, at most twice `WRITE_BYTES`; empty when there is nothing. */
  take(): Buffer {
    const taken: Uint8Array[] = [];
    let bytes = 0;
    while (!this.#pieces.isEmpty && bytes < WRITE_BYTES) {
      const piece = this.#pieces.shift()!;
      taken.push(piece);
      bytes += piece.length;
    }
    this.#bytes -= bytes;
    return Buffer.concat(taken, bytes);
  }

  clear(): void {
    this.#pieces.clear();
    this.#bytes = 0;
  }
}
