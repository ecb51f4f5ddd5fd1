import { expect, test } from '@jest/globals';
import { ageMsOf } from './request_start.ts';

const NOW_MS = 1_800_000_030_000;

test.each(['t=1800000000.250', '1800000000.25', 't=1800000000250', '1800000000250', 't=1800000000250000'])(
  '%s is read',
  (header) => expect(ageMsOf(header, NOW_MS)).toBeCloseTo(29_750),
);

test.each([undefined, '', 'yesterday', 't=1800000031', 't=1700000000', '18000000002'])('%s says nothing', (header) =>
  expect(ageMsOf(header, NOW_MS)).toBe(0),
);
