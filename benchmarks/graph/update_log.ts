/**
 * Lets a server of Yjs promise what a node of the graph does: a change is on the disk before others see it.
 *
 * y-websocket's own persistence promises less. It sends an update on first, and then hands it to y-leveldb, which looks up the last key and puts
 * the update without a sync. This log does the least that keeps the promise: one write and one fdatasync for all updates of a turn of the event loop,
 * into a file that has its size already. It is never read, indexed or compacted.
 */
import fs from 'node:fs';

/** More than a measurement needs; beyond it the file grows. */
const RESERVED_BYTES = 8 * 1024 * 1024;
const PAGE_BYTES = 4096;

export class UpdateLog {
  readonly #file: number;
  #position = 0;
  /** Each update after its length. */
  #unwritten: Uint8Array[] = [];
  #held: (() => void)[] = [];
  #isDue = false;

  constructor(path: string) {
    this.#file = fs.openSync(path, 'w');
    // Page by page: after one large write Linux keeps large pages, and each sync has more to do.
    const page = Buffer.alloc(PAGE_BYTES);
    for (let bytes = 0; bytes < RESERVED_BYTES; bytes += PAGE_BYTES) fs.writeSync(this.#file, page);
    fs.fsyncSync(this.#file);
  }

  append(update: Uint8Array): void {
    const length = Buffer.allocUnsafe(4);
    length.writeUInt32LE(update.length);
    this.#unwritten.push(length, update);
    this.#commitSoon();
  }

  /** Sends once all updates of this turn of the event loop are on the disk, also those that are appended after this call. */
  hold(send: () => void): void {
    this.#held.push(send);
    this.#commitSoon();
  }

  #commitSoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    setImmediate(() => this.#commit());
  }

  /** Waits for the disk in this thread, which is faster than asking another. What arrives meanwhile shares the next sync. */
  #commit(): void {
    const [unwritten, held] = [this.#unwritten, this.#held];
    this.#unwritten = [];
    this.#held = [];
    this.#isDue = false;
    if (unwritten.length > 0) {
      this.#position += fs.writevSync(this.#file, unwritten, this.#position);
      fs.fdatasyncSync(this.#file);
    }
    for (const send of held) send();
  }
}
