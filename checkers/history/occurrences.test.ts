import { describe, expect, test } from '@jest/globals';
import { checkDurability } from '../algorithms/durability.ts';
import { checkLedger } from '../algorithms/ledger.ts';
import { checkLinearizabilityAtOnce } from '../algorithms/linearizability.ts';
import { checkReplicated } from '../algorithms/replicated.ts';
import { operation } from '../algorithms/testing/operation.ts';
import type { Operation } from '../types/findings.ts';
import { FINAL_READER } from './final_reads.ts';
import { historyOf } from './history.ts';
import { occurrencesOf } from './occurrences.ts';

test('any number of operations become at most 100 moments, cut at the longest pauses', () => {
  const burst = (from: number) => Array.from({ length: 500 }, (_, place) => from + place + (place % 7) / 10);
  const starts = [...burst(60_000), ...burst(1000)];
  const { moments, ...whole } = occurrencesOf(
    starts.map((start) => ({ start, end: null, node: start > 9000 ? 0 : 2 })),
  )!;
  expect(whole).toEqual({ from: 1000, to: Math.max(...starts), nodes: [0, 2] });
  expect(moments.length).toBeLessThanOrEqual(100);
  expect(moments.filter(({ to }) => to < 2000).reduce((sum, { count }) => sum + count, 0)).toBe(500);
  expect(moments.filter(({ from }) => from >= 60_000).reduce((sum, { count }) => sum + count, 0)).toBe(500);
});

describe('a checker dates more findings than it describes', () => {
  const KEYS = 50;
  /** The same operation on each entry, one every 10 ms, the last entry first. */
  const each = (what: string, from: number, change: Partial<Operation> = {}) =>
    Array.from({ length: KEYS }, (_, key) => {
      const start = from + 10 * (KEYS - 1 - key);
      return { ...operation(`${what} ${start}-${start + 5}`), key: `k${key}`, ...change };
    });
  const creates = each('create a', 1000);
  const finalReads = each('read absent', 9000, { process: FINAL_READER });
  const counted = (result: { occurrences?: { moments: readonly { count: number }[] } }) =>
    result.occurrences!.moments.reduce((sum, { count }) => sum + count, 0);

  test.each([checkDurability, checkLedger])('%p: the lost writes', (check) => {
    const result = check(historyOf(creates), new Map());
    expect(result).toMatchObject({ lostWrites: KEYS, occurrences: { from: 1000, to: 1495 } });
    expect([result.lost.length, counted(result)]).toEqual([20, KEYS]);
  });

  test("the clients' impossible reads, of which it describes the earliest", () => {
    const result = checkReplicated(historyOf([...creates, ...each('read absent', 3000), ...finalReads]));
    expect(result).toMatchObject({ impossibleReads: 2 * KEYS, occurrences: { from: 3000, to: 3495 } });
    expect(result.impossible.map((read) => read.operation.start)).toEqual(
      Array.from({ length: 20 }, (_, place) => 3000 + 10 * place),
    );
  });

  test('the reads by which clients saw that entries are not linearizable', () => {
    const seen = each('read absent', 3000).slice(0, 30);
    const result = checkLinearizabilityAtOnce(historyOf([...creates, ...seen, ...finalReads]));
    expect(result).toMatchObject({ violatingKeys: KEYS, occurrences: { from: 3200, to: 3495 } });
    expect([counted(result), result.isSeenOnlyAfterLoad]).toEqual([30, undefined]);
  });

  test('a stale read, although the final read shows the same old value later', () => {
    const [stale, final] = [each('read a', 3000), each('read a', 9000, { process: FINAL_READER })];
    const result = checkLinearizabilityAtOnce(historyOf([...creates, ...each('update b', 2000), ...stale, ...final]));
    expect(result.occurrences).toMatchObject({ from: 3000, to: 3495 });
  });

  test('the last writes of entries that only the final reads contradict', () => {
    const result = checkLinearizabilityAtOnce(historyOf([...creates, ...each('update b', 2000), ...finalReads]));
    expect(result).toMatchObject({ isSeenOnlyAfterLoad: true, occurrences: { from: 2000, to: 2495 } });
  });
});
