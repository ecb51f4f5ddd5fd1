import { expect, test } from '@jest/globals';
import { HISTORY_CHECKERS } from '../../../checkers/index.ts';
import { CHECKER_NAMES, CHECKERS } from './list.ts';

test('a run has every checker of the library, under the same name', () => {
  expect(CHECKER_NAMES).toEqual(expect.arrayContaining(Object.keys(HISTORY_CHECKERS)));
});

test.each([
  ['durability', { lost: [], lostWrites: 3, isExact: true }, '3 more, in lost-writes.ndjson'],
  ['durability', { lost: [], lostWrites: 3 }, 'at least 3 more'],
  ['message_delivery', { lost: { count: 3, examples: [] } }, '3 more, in lost-messages.ndjson'],
])('the examples of %s name a file only if it has every case', (name, result, text) => {
  const checker = CHECKERS.find((each) => each.name === name)!;
  expect(checker.examples!(result).more!(3)).toBe(text);
});
