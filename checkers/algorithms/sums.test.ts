import { describe, expect, test } from '@jest/globals';
import { FINAL_READER } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import type { Operation } from '../types/findings.ts';
import { checkCounted, checkSums } from './sums.ts';

const common = { process: 1, key: 'c', outcome: 'ok' } as const;
const add = (amount: number, start: number, end: number | null, node = 0): Operation => ({
  ...common,
  operation: 'add',
  value: String(amount),
  start,
  end,
  node,
  outcome: end === null ? 'unknown' : 'ok',
});
const read = (value: number, start: number, node = 0, process = 1): Operation => ({
  ...common,
  operation: 'read',
  value: String(value),
  start,
  end: start + 1,
  node,
  process,
});
const impossible = (...operations: Operation[]) =>
  checkSums(historyOf(operations)).impossible.map(({ reason }) => {
    const [, lowest, highest = lowest] = /only (-?\d+)(?: to (-?\d+))? w/.exec(reason)!;
    return `${lowest}..${highest}`;
  });

describe('a read of a counter', () => {
  test('shows what its own node has acknowledged, and may miss what others have', () => {
    const before = [add(5, 0, 10, 0), add(7, 0, 10, 1)];
    for (const value of [5, 12]) expect(impossible(...before, read(value, 20, 0))).toEqual([]);
    for (const value of [0, 4, 7, 13]) {
      // 7 lies between the bounds of the sums: only the last reads are compared with each single operation.
      expect(impossible(...before, read(value, 20, 0))).toEqual(value === 7 ? [] : ['5..12']);
    }
    expect(impossible(...before, read(0, 20, 2))).toEqual([]);
  });

  test('does not show what begins after it, and may show what has no answer yet', () => {
    expect(impossible(add(5, 0, 10), read(8, 20), add(3, 30, 40))).toEqual(['5..5']);
    expect(impossible(add(5, 0, 10), add(3, 20, null), read(8, 20))).toEqual([]);
    expect(impossible(add(5, 0, 10), add(3, 5, 30), read(8, 20))).toEqual([]);
  });

  test('subtractions widen the range to the other side', () => {
    const operations = [add(10, 0, 5, 0), add(-4, 0, 5, 1)];
    for (const value of [6, 10]) expect(impossible(...operations, read(value, 20, 0))).toEqual([]);
    expect(impossible(...operations, read(5, 20, 0))).toEqual(['6..10']);
    for (const value of [-4, 6]) expect(impossible(...operations, read(value, 20, 1))).toEqual([]);
    expect(impossible(...operations, read(10, 20, 1))).toEqual(['-4..6']);
  });

  test('at the end shows everything, wherever it was acknowledged', () => {
    const operations = [add(10, 0, 5, 0), add(20, 0, 5, 1)];
    expect(impossible(...operations, read(30, 20, 2, FINAL_READER))).toEqual([]);
    expect(impossible(...operations, read(10, 20, 2, FINAL_READER))).toEqual(['30..30']);
  });
});

test('the final value tells lost operations and those that counted twice, beyond what a double holds, too', () => {
  const history = historyOf([add(100, 0, 5, 0), add(200, 0, 5, 1), add(3, 6, null, 1)]);
  const found = (value: string | undefined) => {
    const { durable, writes, lost } = checkCounted(history, new Map(value === undefined ? [] : [['c', value]]));
    expect(writes).toBe(2);
    return durable === true ? 'all' : lost[0]!.reason;
  };
  expect(found('300')).toBe('all');
  expect(found('303')).toBe('all');
  expect(found('299')).toContain('ends with 299, 1 less than expected after 2 acknowledged operations');
  expect(found('403')).toContain('100 more than');
  expect(found(undefined)).toContain('300 less than');
  expect(found('9007199254740993')).toContain('9007199254740690 more than');
});
