// @needs time

import { expect, test } from '@jest/globals';
import { allCases } from './testing/cases.ts';
import { refusals } from './testing/mutations.ts';

const ROUNDS = 5000;

test.each(allCases())('$name: hostile bytes end in MalformedError or in a value', ({ decode, bytes }) => {
  expect(refusals(decode, bytes, ROUNDS)).toBeGreaterThan(ROUNDS / 3);
});
