import { expect, test } from '@jest/globals';
import type { RecordedStep } from '../../lib/history.ts';
import { Random } from '../../lib/random.ts';
import { runBlocking, waitFor } from '../../lib/steps.ts';
import type { Store } from '../workload.ts';
import { listAppend } from './list_append.ts';

/** The steps of 1,000 operations by two clients in turns. Each operation has two attempts. */
function attempts(kind: string, keys: number, name = 'run-1'): (readonly RecordedStep[])[] {
  const made: (readonly RecordedStep[])[] = [];
  const random = new Random(1, 1);
  const storeOf = (client: number, operationNumber: number): Store => ({
    ...{ random, keys, client, operationNumber },
    newName: () => name,
    performMany: () => waitFor([]),
    perform(next) {
      made.push(next().unanswered!.steps!, next().unanswered!.steps!);
      return waitFor(null);
    },
  });
  const shared = runBlocking(listAppend.setUp(storeOf(0, 0)));
  const copies = [{ ...shared }, { ...shared }];
  for (let number = 0; number < 1000; number++)
    runBlocking(
      listAppend.operate(storeOf(1 + (number % 2), number), copies[number % 2]!, { kind, method: 'transaction' }),
    );
  return made;
}

test.each([
  ['mixed', ['append', 'read'], 2],
  ['read_only', ['read'], 1],
  ['append_only', ['append'], 1],
])('%s has the steps %j, and no element twice', (kind, operations, shortest) => {
  const made = attempts(kind, 8);
  expect(new Set(made.flat().map(([operation]) => operation))).toEqual(new Set(operations));
  const lengths = made.map(({ length }) => length);
  expect([Math.min(...lengths), Math.max(...lengths)]).toEqual([shortest, 12]);
  expect(lengths.filter((length) => length <= 5).length / lengths.length).toBeCloseTo(7 / 8, 1);
  const elements = made.flat().flatMap(([operation, , element]) => (operation === 'append' ? [element] : []));
  expect(new Set(elements).size).toBe(elements.length);
});

test.each([1, 8])('%i lists are in use at a time, and each is soon retired', (keys) => {
  const used = attempts('mixed', keys).map((steps) => steps.map(([, key]) => key));
  const all = [...new Set(used.flat())];
  const spans = all.map((key) => [
    used.findIndex((each) => each.includes(key)),
    used.findLastIndex((each) => each.includes(key)),
  ]);
  const inUse = used.map((_, moment) => spans.filter(([from, to]) => from! <= moment && moment <= to!).length);
  expect(Math.max(...inUse)).toBe(keys);
  expect(all.length).toBeGreaterThan(100);
});

test('two runs have different lists', () => {
  expect(attempts('mixed', 1, 'run-1')[0]![0]![1]).not.toBe(attempts('mixed', 1, 'run-2')[0]![0]![1]);
});
