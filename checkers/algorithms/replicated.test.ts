import { expect, test } from '@jest/globals';
import { FINAL_READER } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import type { Operation } from '../types/findings.ts';
import { checkReplicated } from './replicated.ts';

const common = { process: 1, key: 'e', outcome: 'ok' } as const;
const write = (value: string, start: number, end: number | null, node = 0): Operation => ({
  ...common,
  operation: value === 'first' ? 'create' : 'update',
  value,
  start,
  end,
  node,
  outcome: end === null ? 'unknown' : 'ok',
});
const remove = (start: number, end: number, node = 0): Operation => ({
  ...common,
  operation: 'delete',
  value: null,
  start,
  end,
  node,
});
const read = (value: string | null, start: number, node = 0, process = 1): Operation => ({
  ...common,
  operation: 'read',
  value,
  start,
  end: start + 1,
  node,
  process,
  outcome: value === null ? 'absent' : 'ok',
});

const FIRST = write('first', 0, 10);
const SECOND = write('second', 20, 30);

test.each<[string, Operation[], RegExp | null]>([
  ['what was written here', [FIRST, read('first', 15)], null],
  ['nothing, where it has not arrived yet', [FIRST, read(null, 15, 1)], null],
  ['nothing, where it was acknowledged', [FIRST, read(null, 15)], /gave nothing, after .* the create of "first"/],
  ['the value before, elsewhere', [FIRST, SECOND, read('first', 40, 1)], null],
  [
    'the value before, at the same node',
    [FIRST, SECOND, read('first', 40)],
    /gave "first", after .* the update of "second"/,
  ],
  ['a value that is being written', [FIRST, write('second', 20, null), read('second', 40), read('first', 50)], null],
  [
    'a value that nobody has written yet',
    [FIRST, read('second', 15), SECOND],
    /"second", which nobody had written yet/,
  ],
  ['what was removed, elsewhere', [FIRST, remove(20, 30), read('first', 40, 1)], null],
  ['what was removed, at the same node', [FIRST, remove(20, 30), read('first', 40)], /acknowledged the delete, which/],
  ['nothing, after the removal', [FIRST, remove(20, 30), read(null, 40)], null],
  ['at the end, what was replaced anywhere', [FIRST, SECOND, read('first', 40, 1, FINAL_READER)], /"second"/],
  [
    'one of two that were written at once',
    [FIRST, write('a', 20, 30), write('b', 25, 35), read('a', 40), read('b', 50)],
    null,
  ],
])('a read that shows %s', (_, operations, problem) => {
  const { possible, impossible, reads } = checkReplicated(historyOf(operations));
  expect(reads).toBeGreaterThan(0);
  expect(possible).toBe(problem === null);
  if (problem !== null) expect(impossible[0]!.reason).toMatch(problem);
});
