import { hkdfSync } from 'node:crypto';

/** Derives key material for one purpose with HKDF. It reveals nothing about the secret or the keys of other purposes. */
export function derive(secret: string, purpose: string, bytes = 32): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', `gameday ${purpose}`, bytes));
}
