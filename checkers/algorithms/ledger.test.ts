import { expect, test } from '@jest/globals';
import { historyOf } from '../history/history.ts';
import { checkLedger, withValue } from './ledger.ts';

const told = (...values: string[]) =>
  historyOf(
    values.map((value, i) => ({
      process: 1,
      node: i,
      operation: 'create',
      key: 'k',
      value,
      start: 2 * i,
      end: 2 * i + 1,
      outcome: 'ok',
    })),
  );

test.each([
  [['a', 'a'], 'a', []],
  [['a'], null, ['node 0 acknowledged "a" for k, but nothing is stored']],
  [['a', 'b'], 'b', ['node 0 acknowledged "a" for k, but "b" is stored']],
  [['a'], 'a and b', ['node 0 acknowledged "a" for k, but "a and b" is stored']],
])('clients were told %j, and %s is stored', (values, stored, reasons) => {
  const { durable, lost } = checkLedger(told(...values), new Map(stored === null ? [] : [['k', stored]]));
  expect([durable, lost.map(({ reason }) => reason)]).toEqual([reasons.length === 0, reasons]);
});

test('two stored values fail although no client was told of either', () => {
  const value = withValue(withValue('b', 'a'), 'b');
  const history = historyOf([
    { process: -1, node: 0, operation: 'read', key: 'k', value, start: 0, end: 1, outcome: 'ok' },
  ]);
  expect(checkLedger(history, new Map([['k', value]])).lost).toMatchObject([
    { reason: 'k was written twice: "a and b"' },
  ]);
});

test('two nodes with different values fail although no client was told of either', () => {
  const history = historyOf(
    ['a', 'b'].map((value, node) => ({
      process: -1,
      node,
      operation: 'read',
      key: 'k',
      value,
      start: 0,
      end: 1,
      outcome: 'ok',
    })),
  );
  expect(checkLedger(history, new Map([['k', 'a']])).lost).toMatchObject([
    { reason: 'k was written twice: "a and b"' },
  ]);
});
