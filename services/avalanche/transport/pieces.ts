/** Frames in messages of a limited size, any of which may be lost: `frame number u32 | frame length u32 | offset u32 | bytes`. */
import { randomInt } from 'node:crypto';
import { FRAME_BYTES_MAX } from './transport.ts';

const HEAD_BYTES = 12;
const PIECES_MAX = 16_384;

export class PieceWriter {
  readonly #bytes: number;
  /** Random, so that pieces from before and after a restart do not fit together. */
  #number = randomInt(2 ** 32);

  constructor(messageBytesMax: number) {
    this.#bytes = messageBytesMax - HEAD_BYTES;
  }

  *split(frame: Uint8Array): Generator<Uint8Array> {
    this.#number = (this.#number + 1) >>> 0;
    for (let at = 0; at < frame.length; at += this.#bytes) {
      const head = Buffer.allocUnsafe(HEAD_BYTES);
      for (const [i, value] of [this.#number, frame.length, at].entries()) head.writeUInt32BE(value, 4 * i);
      yield Buffer.concat([head, frame.subarray(at, at + this.#bytes)]);
    }
  }
}

export class PieceReader {
  #open: { readonly number: number; readonly length: number; readonly pieces: Uint8Array[]; filled: number } | null =
    null;

  /** @returns the frame that this piece completes */
  read(piece: Uint8Array): Uint8Array | null {
    if (piece.length <= HEAD_BYTES) return null;
    const head = new DataView(piece.buffer, piece.byteOffset);
    const number = head.getUint32(0);
    const length = head.getUint32(4);
    const at = head.getUint32(8);
    const bytes = piece.subarray(HEAD_BYTES);
    if (at === 0 && length <= FRAME_BYTES_MAX) this.#open = { number, length, pieces: [], filled: 0 };
    const open = this.#open;
    if (
      open?.number !== number ||
      open.filled !== at ||
      at + bytes.length > open.length ||
      open.pieces.length === PIECES_MAX
    )
      return null;
    open.pieces.push(Buffer.from(bytes));
    open.filled += bytes.length;
    if (open.filled < open.length) return null;
    this.#open = null;
    return Buffer.concat(open.pieces);
  }
}
