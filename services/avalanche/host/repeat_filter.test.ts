import { expect, test } from '@jest/globals';
import { type RepeatableStatement, RepeatFilter } from './repeat_filter.ts';

const ballot = (height: number, signature = 1, view = 0): RepeatableStatement => ({
  type: 'ballot',
  ballot: {
    ...{ id: `ballot ${height} ${view}`, voter: 0, kind: 'skip', height, view, checkpoint: '' },
    signature: Uint8Array.of(signature),
  },
});

test('a repeat reaches those only who could not use the statement when it came', () => {
  const heights = [4, 3, 2, 5];
  const repeatFilter = new RepeatFilter((place) => ({ height: heights[place]!, view: 0 }));
  const everybody = [0, 1, 2, 3];
  // The node at height 4 takes it, the one at 3 keeps it if it has room.
  expect(repeatFilter.lacking(ballot(5), everybody)).toEqual([0, 1]);
  expect(repeatFilter.lacking(ballot(5), everybody)).toEqual([1]);
  heights[1] = 4;
  heights[2] = 4;
  expect(repeatFilter.lacking(ballot(5), everybody)).toEqual([1, 2]);
  expect(repeatFilter.lacking(ballot(5), everybody)).toEqual([]);
  // Nobody has use for what is far ahead, and nothing of it is kept.
  expect(repeatFilter.lacking(ballot(9), everybody)).toEqual([]);
  expect(repeatFilter.recall(ballot(9))).toBeUndefined();
});

test('what is passed on is the statement that was found valid, not the repeat', () => {
  const repeatFilter = new RepeatFilter(() => ({ height: 4, view: 0 }));
  repeatFilter.lacking(ballot(5), [0]);
  expect(repeatFilter.recall(ballot(5, 2))).toEqual(ballot(5));
  repeatFilter.forget(5);
  expect(repeatFilter.recall(ballot(5))).toBeUndefined();
});

test('of one who signs without end no more is kept than of an honest node', () => {
  const standing = { height: 4, view: 0 };
  const repeatFilter = new RepeatFilter(() => standing);
  const taken = () =>
    Array.from({ length: 1000 }, (_, view) => repeatFilter.lacking(ballot(5, 1, view), [0])).filter(
      (it) => it.length > 0,
    );
  expect(taken()).toHaveLength(256);
  expect(repeatFilter.recall(ballot(5, 1, 999))).toBeUndefined();
  // Who is in a later view hears more.
  standing.view = 100;
  expect(taken()).toHaveLength(400);
});
