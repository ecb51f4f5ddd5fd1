/** Reads the lines of a file while another process writes it. */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

const CHUNK_BYTES = 1 << 20;

export class GrowingFile {
  readonly #file: string;
  readonly #decoder = new StringDecoder();
  #position: number;
  #unfinishedLine = '';

  constructor(file: string, position = 0) {
    this.#file = file;
    this.#position = position;
  }

  /** Passes on each whole line that was written since the last call. */
  read(take: (line: string) => void): void {
    if (!existsSync(this.#file)) return;
    const descriptor = openSync(this.#file, 'r');
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    try {
      for (let length = CHUNK_BYTES; length === CHUNK_BYTES; this.#position += length) {
        length = readSync(descriptor, chunk, 0, CHUNK_BYTES, this.#position);
        const lines = (this.#unfinishedLine + this.#decoder.write(chunk.subarray(0, length))).split('\n');
        this.#unfinishedLine = lines.pop()!;
        for (const line of lines) take(line);
      }
    } finally {
      closeSync(descriptor);
    }
  }
}
