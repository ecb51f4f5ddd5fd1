import { expect, test } from '@jest/globals';
import type { Model } from '../../../api/checkers.ts';
import { operation } from '../../../checkers/algorithms/testing/operation.ts';
import { historyOf } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/index.ts';
import { findDifferingWrites } from './differing_writes.ts';

/** @param values the entry `k` at each node */
function find(model: Model, operations: readonly Operation[], ...values: string[]) {
  const replicas = values.map((value, node) => ({ node, entries: new Map([['k', value]]) }));
  return findDifferingWrites(model, historyOf(operations), replicas, [values.length - 1], () => {});
}

test('a replica with an older value lacks the later write', () => {
  const found = find('register', ['create a 1-2', 'update b 8-9'].map(operation), 'b', 'b', 'a');
  expect(found).toMatchObject({ count: 1, lacking: [2], isLowerBound: true, occurrences: { from: 8, to: 9 } });
});

test('of two concurrent writes, neither is lacking', () => {
  const found = find('replicated', ['create a 1-5', 'create b 2-6'].map(operation), 'a', 'b');
  expect(found).toMatchObject({ count: 2, lacking: [] });
});

test('a list lacks the append of a transaction', () => {
  const appends = ['a', 'b'].map(
    (value, at): Operation => ({ ...operation(`transaction ${at}-${at}`), key: null, steps: [['append', 'k', value]] }),
  );
  expect(find('list-append', appends, '["a","b"]', '["a"]')).toMatchObject({
    count: 1,
    lacking: [1],
    occurrences: { from: 1 },
  });
});

test('sums, and values that nobody wrote, get no date', () => {
  expect(find('counter', ['add 1 1-2', 'add 2 3-4'].map(operation), '3', '1')).toBeUndefined();
  expect(find('register', [operation('create a 1-2')], 'x', 'y')).toBeUndefined();
});
