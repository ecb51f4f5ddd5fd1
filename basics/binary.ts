import { assert, fail } from './assert.ts';

/** The input does not follow the format: it is too short, or has an impossible size or an unknown tag. */
export class MalformedError extends Error {
  override name = 'MalformedError';
  readonly code = 'MALFORMED';
}

const textDecoder = new TextDecoder('utf-8', { fatal: true });

/** A loop copies ASCII texts up to this length faster than the runtime does. The length must fit a varint of one byte. */
const SHORT_TEXT = 24;

/** Writes the compact binary formats of the log and of the peers' messages into one growing buffer. */
export class BinaryWriter {
  #buffer: Buffer;
  #length = 0;

  constructor(capacity = 1024) {
    this.#buffer = Buffer.allocUnsafe(capacity);
  }

  get length(): number {
    return this.#length;
  }

  /** Forgets what was written and keeps the memory, unless it has grown beyond a megabyte. */
  clear(): void {
    this.#length = 0;
    if (this.#buffer.length > 1024 * 1024) this.#buffer = Buffer.allocUnsafe(64 * 1024);
  }

  u8(value: number): void {
    this.reserve(1);
    this.#buffer[this.#length++] = value;
  }

  /** Writes four bytes, big-endian. */
  u32(value: number): void {
    this.reserve(4);
    this.#length = this.#buffer.writeUInt32BE(value, this.#length);
  }

  /** Writes eight bytes, big-endian. The value must be below 2^53. */
  u64(value: number): void {
    this.u32(Math.floor(value / 0x1_0000_0000));
    this.u32(value >>> 0);
  }

  /** Writes LEB128: seven bits in each byte, lowest first. The value must be below 2^53. */
  varint(value: number): void {
    if (!Number.isSafeInteger(value) || value < 0) fail(`varint: ${value} is not an integer in 0…2^53 − 1`);
    this.reserve(8);
    let rest = value;
    while (rest >= 0x80) {
      this.#buffer[this.#length++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    this.#buffer[this.#length++] = rest;
  }

  /** Writes the length, and then the bytes. */
  bytes(value: Uint8Array): void {
    this.varint(value.length);
    this.reserve(value.length);
    this.#buffer.set(value, this.#length);
    this.#length += value.length;
  }

  /** Writes the bytes that an even number of hexadecimal digits stands for, without their length. */
  hex(digits: string): void {
    const length = digits.length / 2;
    this.reserve(length);
    const written = this.#buffer.write(digits, this.#length, 'hex');
    if (written !== length) fail(`hex: ${JSON.stringify(digits)} is not an even number of hexadecimal digits`);
    this.#length += length;
  }

  text(value: string): void {
    if (value.length <= SHORT_TEXT && this.#shortAscii(value)) return;
    const length = Buffer.byteLength(value, 'utf8');
    this.varint(length);
    this.reserve(length);
    this.#length += this.#buffer.write(value, this.#length, length, 'utf8');
  }

  /** Returns false, and writes nothing, if the text is not ASCII. */
  #shortAscii(value: string): boolean {
    this.reserve(1 + value.length);
    const buffer = this.#buffer;
    const start = this.#length + 1;
    for (let i = 0; i < value.length; i++) {
      const code = value.charCodeAt(i);
      if (code > 0x7f) return false;
      buffer[start + i] = code;
    }
    buffer[start - 1] = value.length;
    this.#length = start + value.length;
    return true;
  }

  flag(value: boolean): void {
    this.u8(value ? 1 : 0);
  }

  /** Overwrites four earlier bytes with a length or checksum that was not yet known. */
  patchU32(at: number, value: number): void {
    assert(at + 4 <= this.#length, 'patchU32: beyond the end');
    this.#buffer.writeUInt32BE(value, at);
  }

  /** Returns a view of what was written, which is valid until the next write. */
  view(from = 0): Buffer {
    return this.#buffer.subarray(from, this.#length);
  }

  /** Makes room for `more` bytes, so that the buffer need not grow in steps. */
  reserve(more: number): void {
    const needed = this.#length + more;
    if (needed <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafe(Math.max(needed, this.#buffer.length * 2));
    this.#buffer.copy(larger, 0, 0, this.#length);
    this.#buffer = larger;
  }
}

/** Reads what `BinaryWriter` wrote; every size is checked against what is left, so hostile bytes end in `MalformedError`. */
export class BinaryReader {
  readonly #buffer: Buffer;
  #at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.#buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#at = at;
  }

  get at(): number {
    return this.#at;
  }

  get left(): number {
    return this.#buffer.length - this.#at;
  }

  u8(): number {
    this.#need(1);
    return this.#buffer[this.#at++]!;
  }

  u32(): number {
    this.#need(4);
    const value = this.#buffer.readUInt32BE(this.#at);
    this.#at += 4;
    return value;
  }

  u64(): number {
    const high = this.u32();
    if (high > 0x1f_ffff) throw new MalformedError('a number is greater than 2^53 − 1');
    return high * 0x1_0000_0000 + this.u32();
  }

  varint(): number {
    let value = 0;
    let scale = 1;
    for (let i = 0; i < 8; i++) {
      const byte = this.u8();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) {
        if (!Number.isSafeInteger(value)) break;
        return value;
      }
      scale *= 0x80;
    }
    throw new MalformedError('a number is greater than 2^53 − 1');
  }

  /** Reads the number of items that follow. Throws if that many, of at least `itemBytesMin` each, cannot fit in the rest. */
  count(itemBytesMin: number): number {
    const count = this.varint();
    if (count * itemBytesMin > this.left) throw new MalformedError(`${count} items cannot fit in ${this.left} bytes`);
    return count;
  }

  /** Returns a copy, so that a small value does not keep a large buffer alive. */
  bytes(): Uint8Array {
    return new Uint8Array(this.view());
  }

  /** Returns the bytes without copying. Use it for a value that fills most of the buffer or is not kept. */
  view(): Uint8Array {
    const length = this.varint();
    this.#need(length);
    const start = this.#at;
    this.#at += length;
    return this.#buffer.subarray(start, this.#at);
  }

  /** Reads this many bytes as lower-case hexadecimal digits. */
  hex(bytes: number): string {
    this.#need(bytes);
    const start = this.#at;
    this.#at += bytes;
    return this.#buffer.toString('hex', start, this.#at);
  }

  text(): string {
    const start = this.#at + 1;
    const length = this.#buffer[this.#at] ?? Number.POSITIVE_INFINITY;
    if (length <= SHORT_TEXT && length < this.left && this.#isAscii(start, start + length)) {
      this.#at = start + length;
      return this.#buffer.toString('latin1', start, this.#at);
    }
    try {
      return textDecoder.decode(this.view());
    } catch {
      throw new MalformedError('a text is not UTF-8');
    }
  }

  flag(): boolean {
    const value = this.u8();
    if (value > 1) throw new MalformedError(`a flag is ${value}, not 0 or 1`);
    return value === 1;
  }

  end(): void {
    if (this.left !== 0) throw new MalformedError(`${this.left} bytes follow the end`);
  }

  #isAscii(from: number, to: number): boolean {
    for (let at = from; at < to; at++) if (this.#buffer[at]! > 0x7f) return false;
    return true;
  }

  #need(bytes: number): void {
    if (bytes > this.left) throw new MalformedError(`${bytes} bytes expected, ${this.left} left`);
  }
}
