import { expect, test } from '@jest/globals';
import { validate, version } from 'uuid';
import { EntryIds } from './entry_ids.ts';

test('ids ascend, also within a millisecond and when the clock goes back', () => {
  const source = new EntryIds();
  const ids = [5000, 5001, 4000].flatMap((ms) => Array.from({ length: 300 }, () => source.next(ms)));
  expect(ids).toEqual(ids.toSorted());
  expect(ids.every((id) => validate(id) && version(id) === 7)).toBe(true);
  expect(ids[0]).toMatch(/^00000000-1388-/);
});

test('each id has random bytes of its own', () => {
  const source = new EntryIds();
  const ends = Array.from({ length: 600 }, () => source.next(5000).slice(-12));
  expect(new Set(ends).size).toBe(600);
});
