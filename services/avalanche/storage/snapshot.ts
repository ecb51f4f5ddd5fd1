import { hash } from 'node:crypto';
import type { ChainSnapshot } from '../core/types.ts';
import type { Reader } from './database.ts';
import { ArchiveDamagedError } from './errors.ts';
import { memoryKey } from './keys.ts';

const DIGEST_BYTES = 32;

/** JSON after its SHA-256: nothing else in a snapshot shows that a bit is wrong. */
export function encodeSnapshot(chain: ChainSnapshot): Uint8Array {
  const text = Buffer.from(JSON.stringify(chain));
  return Buffer.concat([hash('sha256', text, 'buffer'), text]);
}

/** The last one, or null. @throws ArchiveDamagedError */
export async function readSnapshot(reader: Reader): Promise<ChainSnapshot | null> {
  const [value] = await reader.get([memoryKey('snapshot')]);
  if (value == null) return null;
  const text = value.subarray(DIGEST_BYTES);
  if (!hash('sha256', text, 'buffer').equals(value.subarray(0, DIGEST_BYTES)))
    throw new ArchiveDamagedError(reader.directory, 'the snapshot digest does not match');
  return JSON.parse(Buffer.from(text).toString()) as ChainSnapshot;
}
