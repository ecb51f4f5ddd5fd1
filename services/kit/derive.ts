import { hkdfSync } from 'node:crypto';

/** Secret bytes for one purpose. Those of one purpose tell nothing about the secret, or about those of another. */
export function derive(secret: string, purpose: string, bytes = 32): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', `gameday ${purpose}`, bytes));
}
