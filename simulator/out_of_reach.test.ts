import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { beginsIn, OUT_OF_REACH } from './out_of_reach.ts';

const pieces = OUT_OF_REACH.flatMap(({ lines }) =>
  Object.entries(lines).flatMap(([file, some]) => some.map((piece) => ({ file, piece }))),
);

test.each(pieces)('$piece exempts exactly one line of $file', ({ file, piece }) => {
  const lines = readFileSync(new URL(`../services/${file}`, import.meta.url), 'utf8').split('\n');
  expect(lines.filter((_, index) => beginsIn(lines, index, piece))).toHaveLength(1);
});
