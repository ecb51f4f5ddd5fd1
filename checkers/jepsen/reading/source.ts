/** Gets the text of a history from a file, a folder of Jepsen's store or a stream, in any compression and encoding. */

import { createReadStream, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { type Input, type Judgement, unjudged } from '../judge.ts';

/** The path of a file or of a folder in Jepsen's store, or a stream of bytes. */
export type Source = string | AsyncIterable<Uint8Array>;

export const MEGABYTE = 1 << 20;

/** The files that Jepsen writes into a test's folder, the most exact first. */
const STORE_FILES = ['history.edn', 'history.json', 'history.txt', 'jepsen.log'].flatMap((name) => [
  name,
  `${name}.gz`,
]);
/** Node cannot read a larger file at once. */
const FILE_BYTES_MAX = 2 ** 31 - 1;
const HEAD_BYTES = 512;
/** The first byte of each. */
const BYTE_ORDER_MARKS = [0xef, 0xfe, 0xff];
const NEWLINE = 0x0a;
const RETURN = 0x0d;

/** Reads the text, or returns a judgement that says why there is none. */
export async function readInput(source: Source, memoryBytes: number): Promise<Input | Judgement> {
  const bytesMax = Math.min(memoryBytes, FILE_BYTES_MAX);
  try {
    const file = typeof source === 'string' ? historyAt(source) : source;
    if (file === null) return unjudged(null, 'the folder has no history.edn, history.txt or jepsen.log');
    const bytes = await (typeof file === 'string' ? readFile(file, bytesMax) : readStream(file, bytesMax));
    const isPacked = bytes?.[0] === 0x1f && bytes[1] === 0x8b;
    const input = isPacked ? unpacked(bytes, bytesMax) : bytes && { bytes, isCutOff: false };
    if (input === undefined) return tooLarge(bytesMax);
    const text = withNewlines(await decoded(input.bytes));
    if (text.subarray(0, HEAD_BYTES).includes(0))
      return unjudged(null, 'the file is not text: pass the history.edn that Jepsen writes beside its binary files');
    return { ...input, bytes: text };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    return unjudged(null, code === 'ENOENT' ? 'there is no such file' : `the file cannot be read: ${message}`);
  }
}

function tooLarge(bytesMax: number): Judgement {
  const remedy = bytesMax < FILE_BYTES_MAX ? 'raise --memory-limit' : 'split it by key';
  return unjudged('unknown', `the text is larger than ${Math.round(bytesMax / MEGABYTE)} MB: ${remedy}`);
}

/** Returns the path of the history, or null for a folder without one. */
function historyAt(path: string): string | null {
  if (!statSync(path).isDirectory()) return path;
  return STORE_FILES.map((name) => join(path, name)).find((file) => existsSync(file)) ?? null;
}

/** Returns undefined if there are more bytes than allowed, as the next two functions do. */
function readFile(file: string, bytesMax: number): Buffer | undefined | Promise<Buffer | undefined> {
  const status = statSync(file);
  // A pipe does not tell its size.
  if (!status.isFile()) return readStream(createReadStream(file), bytesMax);
  return status.size > bytesMax ? undefined : readFileSync(file);
}

async function readStream(stream: AsyncIterable<Uint8Array>, bytesMax: number): Promise<Buffer | undefined> {
  const pieces: Uint8Array[] = [];
  let length = 0;
  for await (const piece of stream) {
    length += piece.length;
    if (length > bytesMax) return undefined;
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

function unpacked(packed: Buffer, maxOutputLength: number): Input | undefined {
  const unpack = (isCutOff: boolean): Input | undefined => {
    try {
      const finishFlush = isCutOff ? constants.Z_SYNC_FLUSH : constants.Z_FINISH;
      return { bytes: gunzipSync(packed, { maxOutputLength, finishFlush }), isCutOff };
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ERR_BUFFER_TOO_LARGE') return undefined;
      if (code === 'Z_BUF_ERROR' && !isCutOff) return unpack(true);
      throw error;
    }
  };
  return unpack(false);
}

/** Returns the text in UTF-8. The decoders take longer to load than a short history to check, and few files need them. */
async function decoded(bytes: Buffer): Promise<Buffer> {
  if (!BYTE_ORDER_MARKS.includes(bytes[0]!)) return bytes;
  return (await import('../../../basics/text_encoding.ts')).asUtf8(bytes);
}

/** Turns carriage returns into newlines, if the text has none. */
function withNewlines(text: Buffer): Buffer {
  if (text.includes(NEWLINE)) return text;
  for (let at = text.indexOf(RETURN); at >= 0; at = text.indexOf(RETURN, at)) text[at] = NEWLINE;
  return text;
}
