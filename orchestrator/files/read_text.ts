/** Reads text files in UTF-8, or in UTF-16 with a byte order mark. */

import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { decodeText } from '../../basics/text_encoding.ts';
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
    for (let bytes = 0; bytes <= bytesMax;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(file, chunk);
      if (length === 0) return checkedText(Buffer.concat(chunks));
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

/** Refuses other encodings. UTF-16 without a byte order mark shows by its zeros. */
function checkedText(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  const at = text.indexOf(isUtf8(bytes) ? '\0' : '\ufffd');
  if (at < 0) return text;
  const line = text.slice(0, at).split('\n').length;
  const message = `line ${line} has a character that is not UTF-8: save the file as UTF-8`;
  throw new GamedayError('ENCODING_UNKNOWN', message, { line, text });
}
