import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { overBudget, readDurations } from './durations.ts';

const stored = { a: 100, b: 50, c: 20, 'a (guards)': 10 };
const late = (seconds: Record<string, number>) =>
  overBudget(
    Object.entries(seconds).map(([path, seconds]) => ({ path, seconds })),
    stored,
  );

test('a file fails that has grown past its budget', () => {
  expect(late({ a: 230, b: 50, c: 20 })).toEqual([]);
  expect(late({ a: 231, b: 50, c: 20 })).toEqual([
    '✗ a took 231 s, and its budget is 230 s. Make it quicker, or store its new duration: npm test -- --store-durations a',
  ]);
  expect(late({ a: 231 })).toHaveLength(1);
});

test('a slow machine fails no file, and hides none', () => {
  expect(late({ a: 400, b: 200, c: 80 })).toEqual([]);
  expect(late({ a: 400, b: 200, c: 400 })).toEqual([expect.stringContaining('✗ c took 400 s')]);
});

test('a new file needs an entry only if it is slow', () => {
  expect(late({ quick: 30, slow: 31 })).toEqual([expect.stringContaining('✗ slow took')]);
});

test('the guards of a file do not get the budget of the whole', () => {
  expect(overBudget([{ path: 'a', titles: ['loss'], seconds: 60 }], stored)).toHaveLength(1);
});

test('each entry is of a file that exists', () => {
  const paths = Object.keys(readDurations()).map((key) => key.replace(' (guards)', ''));
  expect(paths.filter((path) => !existsSync(join(import.meta.dirname, '../..', path)))).toEqual([]);
});
