/** Reads text files in UTF-8 or UTF-16, with or without a byte order mark. */

import { closeSync, openSync, readSync } from 'node:fs';
import { GamedayError } from '../model/error.ts';
import { sizeText } from './yaml_limits.ts';

const CHUNK_BYTES = 2 ** 16;

/**
 * Reads a text file. It stops soon after `bytesMax`, even if the file is endless. Throws ENCODING_UNKNOWN,
 * INPUT_TOO_LARGE or the error from opening the file.
 */
export function readText(path: string, bytesMax = Number.POSITIVE_INFINITY): string {
  const file = openSync(path, 'r');
  try {
    const chunks: Buffer[] = [];
    for (let bytes = 0; bytes <= bytesMax; ) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(file, chunk);
      if (length === 0) return decodeText(Buffer.concat(chunks));
      chunks.push(chunk.subarray(0, length));
      bytes += length;
    }
    throw new GamedayError(
      'INPUT_TOO_LARGE',
      `the file is larger than ${sizeText(bytesMax)}, which is the limit: split it`,
      { line: 1 },
    );
  } finally {
    closeSync(file);
  }
}

/** Decodes the bytes and drops a byte order mark. Throws ENCODING_UNKNOWN. */
export function decodeText(bytes: Uint8Array): string {
  try {
    return new TextDecoder(detectEncoding(bytes), { fatal: true }).decode(bytes);
  } catch {
    const text = new TextDecoder().decode(bytes);
    const line = text.split('\ufffd', 1)[0]!.split('\n').length;
    throw new GamedayError(
      'ENCODING_UNKNOWN',
      `line ${line} has a character that is not UTF-8: save the file as UTF-8`,
      { line, text },
    );
  }
}

/** Detects the encoding. Gameday's inputs begin with an ASCII character, which in UTF-16 has one zero byte. */
function detectEncoding([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
