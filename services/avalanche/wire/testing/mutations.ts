import { MalformedError } from '../../../../basics/binary.ts';
import { Prng } from '../../../../basics/prng.ts';

/**
 * Reads changed, cut, lengthened and random bytes. Throws whatever is not a `MalformedError`.
 * @param valid what is changed
 * @returns how many were refused
 */
export function refusals(read: (bytes: Uint8Array) => unknown, valid: Uint8Array, rounds: number): number {
  const random = new Prng(20261217);
  let refused = 0;
  for (let round = 0; round < rounds; round++) {
    try {
      read(mutate(random, valid));
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      refused += 1;
    }
  }
  return refused;
}

function mutate(random: Prng, valid: Uint8Array): Uint8Array {
  const kind = random.integer(0, 5);
  if (kind === 0) return randomBytes(random, random.integer(0, 80));
  if (kind === 1) return valid.slice(0, random.integer(0, valid.length));
  if (kind === 2) return Buffer.concat([valid, randomBytes(random, random.integer(1, 5))]);
  const bytes = Uint8Array.from(valid);
  // Counts, tags and lengths are mostly near the beginning; signatures and keys, in which any byte is right, fill the rest.
  const end = kind === 3 ? Math.min(80, bytes.length) : bytes.length;
  for (let n = random.integer(1, 4); n > 0; n--) bytes[random.integer(0, end)] = random.integer(0, 256);
  return bytes;
}

function randomBytes(random: Prng, length: number): Uint8Array {
  return Uint8Array.from({ length }, () => random.integer(0, 256));
}
