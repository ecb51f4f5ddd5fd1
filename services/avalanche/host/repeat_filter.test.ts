import { expect, test } from '@jest/globals';
import { type RepeatableStatement, RepeatFilter } from './repeat_filter.ts';

const ballot = (height: number, signature = 1, view = 0): RepeatableStatement => ({
  type: 'ballot',
  ballot: {
    id: `ballot ${height} ${view}`,
    voter: 0,
    kind: 'skip',
    height,
    view,
    checkpoint: '',
    signature: Uint8Array.of(signature),
  },
});

test('a repeat reaches the core only if that could not use the statement when it came', () => {
  const standing = { height: 3, view: 0 };
  const repeatFilter = new RepeatFilter(standing);
  const twice = (height: number) => [repeatFilter.isLacking(ballot(height)), repeatFilter.isLacking(ballot(height))];
  // The core keeps it only if it has room.
  expect(twice(5)).toEqual([true, true]);
  standing.height = 4;
  expect(twice(5)).toEqual([true, false]);
  // It has no use for what is past or far ahead, and nothing of that is kept.
  expect([...twice(4), ...twice(9)]).toEqual([false, false, false, false]);
  expect(repeatFilter.recall(ballot(9))).toBeUndefined();
});

test('what is passed on is the statement that was found valid, not the repeat', () => {
  const repeatFilter = new RepeatFilter({ height: 4, view: 0 });
  repeatFilter.isLacking(ballot(5));
  expect(repeatFilter.recall(ballot(5, 2))).toEqual(ballot(5));
  repeatFilter.forget(5);
  expect(repeatFilter.recall(ballot(5))).toBeUndefined();
});

test('of one who signs without end no more is kept than of an honest node', () => {
  const standing = { height: 4, view: 0 };
  const repeatFilter = new RepeatFilter(standing);
  const taken = () =>
    Array.from({ length: 1000 }, (_, view) => repeatFilter.isLacking(ballot(5, 1, view))).filter(Boolean);
  expect(taken()).toHaveLength(256);
  expect(repeatFilter.recall(ballot(5, 1, 999))).toBeUndefined();
  // Who is in a later view hears more.
  standing.view = 100;
  // With those of views 17 and later again, which the core had not kept.
  expect(taken()).toHaveLength(400 + 256 - 17);
});
