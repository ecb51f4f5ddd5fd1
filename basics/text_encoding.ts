/** Decodes text as a browser does: a byte order mark says UTF-8 or UTF-16, and text without one is UTF-8. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** Returns the text without its byte order mark. Bytes that are no character become U+FFFD. */
export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}

/** Returns the same text as UTF-8, for readers of more bytes than a string can hold. UTF-8 is not copied. */
export function asUtf8(bytes: Buffer): Buffer {
  const marked = getBOMEncoding(bytes);
  if (marked === 'utf-8') return bytes.subarray(Buffer.byteLength('\ufeff'));
  return marked === null ? bytes : Buffer.from(decodeText(bytes));
}
