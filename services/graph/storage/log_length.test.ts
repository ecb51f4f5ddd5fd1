import { expect, test } from '@jest/globals';
import { logPagesFor } from './log_length.ts';

test.each([
  ['a small database', 2000, 2 ** 32, 16_000],
  ['a large one, whose checkpoints would get long', 5000, 2 ** 32, 1000],
  ['little room on the disk', 2000, 2 ** 28, 1000],
])('the length of the log with %s', (_, databasePages, freeBytes, pages) => {
  expect(logPagesFor(databasePages, freeBytes)).toBe(pages);
});
