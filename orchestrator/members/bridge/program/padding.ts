/**
 * Pads values to a scenario's `value_size`, and takes the padding off what is read. So only the driver and the system
 * carry large values, and the history has their short names. Pure.
 */
import { createHash } from 'node:crypto';

/** This mark follows the name in a padded value: `NAME_pad_SIZE_FILLER`. */
const MARK = '_pad_';
const PADDED = /^(.{0,255}?)_pad_(\d{1,8})_/;
/**
 * A compressor with a smaller window than this cannot shorten the filler. The length is a prime, so that the blocks into which a
 * system cuts a longer value differ.
 */
const FILLER_LENGTH = 131_071;
const FILLER = createHash('shake256', { outputLength: FILLER_LENGTH }).digest('base64url').slice(0, FILLER_LENGTH);
const DIGEST_LENGTH = 8;

/** Pads a name to `size`. A name that leaves no room for the mark stays as it is. */
export function padded(name: string, size: number): string {
  const head = `${name}${MARK}${size}_`;
  if (head.length > size || PADDED.exec(head)?.[1] !== name) return name;
  const length = size - head.length;
  // Each name has another filler, so parts of two values never make a whole one.
  const start = fillerOffset(name);
  return head + FILLER.slice(start, start + length).padEnd(length, FILLER);
}

/**
 * Returns the name in a padded value. A damaged value becomes a short text that nobody has written, and an unpadded one stays as
 * it is.
 */
export function unpadded(value: string): string {
  const [, name, size] = PADDED.exec(value) ?? [];
  if (name === undefined) return value;
  if (value.length === Number(size) && value === padded(name, value.length)) return name;
  const digest = createHash('sha256').update(value).digest('hex').slice(0, DIGEST_LENGTH);
  return `${name} (damaged: ${value.length} of ${size} bytes, SHA-256 ${digest})`;
}

function fillerOffset(name: string): number {
  let hash = 0;
  for (let at = 0; at < name.length; at++) hash = (hash * 7919 + name.charCodeAt(at)) % FILLER.length;
  return hash;
}
