import type { Height, Id } from '../core/types.ts';
import { decoder, encoder, readIds } from '../wire/codec.ts';
import { writeIds } from '../wire/contents.ts';

/** The transactions that a checkpoint decided, stored for clients that ask later. */
export interface Decisions {
  readonly height: Height;
  /** When this process learned of the checkpoint, in milliseconds since 1970. */
  readonly atMs: number;
  readonly final: readonly Id[];
  readonly rejected: readonly Id[];
}

/** The height is in the key. */
export const encodeDecisions = encoder<Omit<Decisions, 'height'>>((w, { atMs, final, rejected }) => {
  w.u64(atMs);
  writeIds(w, final);
  writeIds(w, rejected);
}, 4096);
export const decodeDecisions = decoder((r) => ({ atMs: r.u64(), final: readIds(r), rejected: readIds(r) }));
