import { Queue } from '../../../kit/queue.ts';

/** So much is written at once: what is more would only be copied earlier. */
const WRITE_BYTES = 256 * 1024;

/** Frames on their way to one peer: `length u32 | head | body` each, in pieces that are written at once. */
export class WriteQueue {
  readonly #pieces = new Queue<Uint8Array>();
  /** For each piece, when it came. */
  readonly #sinceMs = new Queue<number>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** How long the first piece has waited. */
  get waitedMs(): number {
    return this.#sinceMs.isEmpty ? 0 : performance.now() - this.#sinceMs.first!;
  }

  push(head: Uint8Array, frame: Uint8Array): void {
    const beginning = Buffer.allocUnsafe(4 + head.length);
    beginning.writeUInt32BE(head.length + frame.length);
    beginning.set(head, 4);
    const nowMs = performance.now();
    this.#add(beginning, nowMs);
    for (let at = 0; at < frame.length; at += WRITE_BYTES) this.#add(frame.subarray(at, at + WRITE_BYTES), nowMs);
  }

  /** Takes the beginning out, at most twice `WRITE_BYTES`; empty when there is nothing. */
  take(): Buffer {
    const taken: Uint8Array[] = [];
    let bytes = 0;
    while (!this.#pieces.isEmpty && bytes < WRITE_BYTES) {
      const piece = this.#pieces.shift()!;
      this.#sinceMs.shift();
      taken.push(piece);
      bytes += piece.length;
    }
    this.#bytes -= bytes;
    return Buffer.concat(taken, bytes);
  }

  clear(): void {
    this.#pieces.clear();
    this.#sinceMs.clear();
    this.#bytes = 0;
  }

  #add(piece: Uint8Array, nowMs: number): void {
    this.#pieces.push(piece);
    this.#sinceMs.push(nowMs);
    this.#bytes += piece.length;
  }
}
