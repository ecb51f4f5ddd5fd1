/** Reads the final transactions back from the archive alone. */
import { inputsOf } from '../core/inputs.ts';
import { type Height, type Id, VERTEX_HEIGHTS_MAX } from '../core/types.ts';
import type { Archive } from './archive.ts';

export interface Spend {
  /** `<account>/<sequence>` */
  readonly input: string;
  readonly transaction: Id;
}

export const PAGE_HEIGHTS = 16;
/** A transaction is decided before its vertex is void. A process that catches up stores the decisions of several heights under the last one. */
const DECIDED_WITHIN = 4 * VERTEX_HEIGHTS_MAX;

/**
 * The inputs spent by the final transactions in the vertices of `PAGE_HEIGHTS` heights. A transaction that was issued
 * again may appear on more than one page.
 */
export async function readLedger(archive: Archive, from: Height): Promise<Spend[]> {
  const final = new Set<Id>();
  for await (const decisions of archive.decisions(from, from + PAGE_HEIGHTS + DECIDED_WITHIN))
    for (const id of decisions.final) final.add(id);
  const spends: Spend[] = [];
  for (let height = from; height < from + PAGE_HEIGHTS; height++)
    for (const transaction of (await archive.vertices(height)).flatMap(({ transactions }) => transactions))
      if (final.delete(transaction.id))
        for (const input of inputsOf(transaction)) spends.push({ input, transaction: transaction.id });
  return spends;
}
