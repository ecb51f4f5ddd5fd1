import { expect, test } from '@jest/globals';
import { FINAL_READER } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import { durability } from '../kinds/durability.ts';
import { reads } from '../kinds/reads.ts';
import type { NodeEntries, Operation } from '../types/findings.ts';
import { checkSet, checkSetValues } from './set.ts';
import { operation } from './testing/operation.ts';

const write = (key: string, times: string): Operation => ({ ...operation(`create ${key}1 ${times}`), key });
const WRITES = [write('a', '1-2'), write('c', '5-6'), write('b', '3-4'), write('x', '7-?'), write('y', '8-?')];
const history = historyOf(WRITES);
const holding = (node: number, keys: string): NodeEntries => ({
  node,
  entries: new Map([...keys].map((key) => [key, `${key}1`])),
});

test('counts each acknowledged write that is absent, and no write with an unknown outcome', () => {
  const result = checkSet(history, [holding(1, 'ax')]);
  expect(result).toMatchObject({ durable: false, isExact: true, occurrences: { from: 3, to: 6 } });
  expect(result.lost.map((lost) => lost.operation.key)).toEqual(['b', 'c']);
  expect(durability.summary(result)).toMatchObject({
    result: 'fail',
    line: '2 of 3 acknowledged writes are lost; 1 of 2 with an unknown outcome is stored',
  });
  expect(durability.finding(result)?.text).toBe('2 of 3 acknowledged writes are lost');
});

test('nodes that differ only in writes with an unknown outcome have lost nothing', () => {
  expect(checkSet(history, [holding(0, 'abcx'), holding(1, 'abc')])).toMatchObject({ durable: true, isExact: true });
});

test('of nodes that lack different writes, the smallest loss is a lower bound', () => {
  for (const other of ['a', 'ac']) {
    const result = checkSet(history, [holding(0, other), holding(1, 'ab')]);
    expect(durability.finding(result)?.text).toBe('at least 1 of 3 acknowledged writes is lost');
  }
});

test('nothing is concluded if one of several nodes has everything, and another has not', () => {
  expect(checkSet(history, [holding(0, 'a'), holding(1, 'abc')])).toMatchObject({
    durable: 'unknown',
    reason:
      'node 1 is missing none and node 0 is missing 2 of the acknowledged writes, and it is unknown whose data will survive',
  });
});

test('finds wrong values and entries that nobody wrote, and leaves absent entries to durability', () => {
  const found = { a: 'a1', b: 'c1', c: 'absent', x: 'x1', y: 'y2', z: 'z1' };
  const finalReads = Object.entries(found).map(([key, value]) => ({
    ...operation(`read ${value} 20-21`),
    key,
    process: FINAL_READER,
  }));
  const result = checkSetValues(historyOf([...WRITES, ...finalReads]));
  expect(result.impossible.map(({ reason }) => reason)).toEqual([
    'the read of b at node 0 gave "c1", but "b1" was written',
    'the read of y at node 0 gave "y2", but "y1" was written',
    'the read of z at node 0 gave "z1", but nobody wrote this entry',
  ]);
  expect(reads.finding(result)?.text).toBe('1 stored entry was never written, and 2 stored entries have a wrong value');
});

test('large counts have their digits in groups', () => {
  const counts = { lostWrites: 1200, writes: 1744, unknownStored: 1000, unknownWrites: 2000 };
  const result = { ...counts, durable: false, reason: null, keys: 0, seconds: 0, isExact: true, lost: [] };
  expect(durability.summary(result).line).toBe(
    '1,200 of 1,744 acknowledged writes are lost; 1,000 of 2,000 with an unknown outcome are stored',
  );
});
