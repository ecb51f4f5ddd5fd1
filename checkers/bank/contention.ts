/** Counts the operations that put a bank to the test. Those that run one after the other pass at every level. */
import { FINAL_READER } from '../history/final_reads.ts';
import type { Operation } from '../types/findings.ts';
import type { Bank } from './recorded.ts';

/** Recorded ends are rounded up, and starts down, by at most this many milliseconds. */
const ROUNDING_MS = 1;

/** Counts the clients' reads that ran while a transfer did that committed. Only they can see a part of one. */
export function readsBesideTransfers({ reads, transfers }: Bank): number {
  const committed = transfers.map(({ operation }) => operation).filter(({ outcome }) => outcome === 'ok');
  committed.sort((one, other) => one.start - other.start);
  let next = 0;
  let busyUntil = Number.NEGATIVE_INFINITY;
  let count = 0;
  for (const { start, end } of ofClients(reads).sort((one, other) => one.end! - other.end!)) {
    for (; next < committed.length && committed[next]!.start + ROUNDING_MS < end!; next++)
      busyUntil = Math.max(busyUntil, committed[next]!.end!);
    if (busyUntil > start + ROUNDING_MS) count++;
  }
  return count;
}

/** Counts the answered transfers that began while another used one of their accounts. Only they can lose an update. */
export function contendedTransfers({ transfers }: Bank): number {
  const answered = transfers.filter(({ operation }) => operation.end !== null);
  const usedUntil = new Map<string, number>();
  let count = 0;
  for (const { from, to, operation } of answered.sort((one, other) => one.operation.start - other.operation.start)) {
    const { start, end } = operation;
    if ([from, to].some((account) => (usedUntil.get(account) ?? start) > start + ROUNDING_MS)) count++;
    for (const account of [from, to]) usedUntil.set(account, Math.max(end!, usedUntil.get(account) ?? end!));
  }
  return count;
}

/** Counts the different balances that clients read. Reads of one old snapshot always have the right total. */
export function statesRead({ reads }: Bank): number {
  return new Set(ofClients(reads).map(({ value }) => value)).size;
}

function ofClients(reads: readonly Operation[]): Operation[] {
  return reads.filter(({ process }) => process !== FINAL_READER);
}
