import { expect, test } from '@jest/globals';
import { FINAL_READER } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import { append, take } from '../messages/testing/histories.ts';
import type { Operation } from '../types/findings.ts';
import { messageDelivery, messageOrder } from './messages.ts';

const backlog = Array.from({ length: 9 }, (_, at) => append(`m${at}`, 100 * (at + 1)));
const unknownTakes = (count: number) => Array.from({ length: count }, (_, at) => take(null, 950 + at));
const drained = (key: string) => take(null, 5000, { key, process: FINAL_READER, outcome: 'absent', end: 5001 });

async function judge(operations: readonly Operation[], checker = messageDelivery) {
  const marks: object[] = [];
  const keys = [...new Set(operations.map(({ key }) => key!))];
  const history = historyOf([...operations, ...keys.map(drained)]);
  const mark = (what: string, operation: Operation) => marks.push({ what, ...operation });
  const result = await checker.check({ model: 'queue', claims: {}, history, finalStates: [], mark });
  return { result, marks, finding: checker.finding(result) };
}

test('a lost backlog is counted, dated and marked as a whole, though unknown takes explain most of it', async () => {
  const { result, marks, finding } = await judge([...backlog, ...unknownTakes(7)]);
  expect(result).toMatchObject({ lost: { count: 2 }, excused: 7, missing: { count: 9 } });
  expect(finding).toMatchObject({
    text: '9 of 9 acknowledged messages are missing; at least 2 of them are lost, and takes with an unknown outcome may have removed 7',
    count: 2,
    dated: { occurrences: { from: 100, to: 901 }, lead: { count: 9 } },
  });
  expect(marks).toMatchObject(backlog.map(({ value }) => ({ what: 'missing message', value, isCertain: false })));
  expect(messageDelivery.examples!(result)).toMatchObject({ title: 'Missing messages', total: 9 });
  expect(messageDelivery.tally(result)).toMatchObject({ found: 2, isLowerBound: true });
});

test('a message is certainly lost only if its own queue had no unknown take', async () => {
  const { result, marks } = await judge([append('a', 1, { key: 'other' }), backlog[0]!, ...unknownTakes(3)]);
  expect(result).toMatchObject({ lost: { count: 1 }, excused: 1, missing: { count: 2 } });
  expect(marks).toMatchObject([
    { what: 'lost message', value: 'a', isCertain: true },
    { what: 'missing message', value: 'm0', isCertain: false },
  ]);
});

test('without unknown takes the loss is exact, and with enough of them nothing is marked', async () => {
  const exact = await judge(backlog);
  expect([exact.finding!.text, exact.result.missing]).toEqual(['9 of 9 acknowledged messages are lost', undefined]);
  expect(await judge([...backlog, ...unknownTakes(9)])).toMatchObject({ finding: null, marks: [] });
});

test('the other checkers do not speak of missing messages', async () => {
  expect((await judge([...backlog, ...unknownTakes(7)], messageOrder)).result.missing).toBeUndefined();
});
