/** Counts the transactions that put isolation to the test. Those that run one after the other pass at every level. */
import { FINAL_READER } from '../history/final_reads.ts';
import type { ListItem, Transaction } from '../types/transactions.ts';

/** Recorded ends are rounded up, and starts down, by at most this many milliseconds. */
const ROUNDING_MS = 1;

/**
 * Counts the answered transactions that began while another was using one of their lists, if either appends to that
 * list.
 */
export function countContended(transactions: readonly Transaction[]): number {
  const answered = transactions.filter(({ end, process }) => end !== null && process !== FINAL_READER);
  const usedUntil = new Map<ListItem, number>();
  const appendedUntil = new Map<ListItem, number>();
  let contended = 0;
  for (const { start, end, steps } of answered.sort((one, other) => one.start - other.start)) {
    const meets = steps.some(
      ([kind, key]) => ((kind === 'append' ? usedUntil : appendedUntil).get(key) ?? start) > start + ROUNDING_MS,
    );
    if (meets) contended++;
    for (const [kind, key] of steps) {
      usedUntil.set(key, Math.max(end!, usedUntil.get(key) ?? end!));
      if (kind === 'append') appendedUntil.set(key, Math.max(end!, appendedUntil.get(key) ?? end!));
    }
  }
  return contended;
}
