import { expect, test } from '@jest/globals';
import { fromPs } from './machine.ts';

test('times of ps are read with and without hours', () => {
  expect(fromPs('    1  61:02.50\n  412 01:00:03\n')).toEqual([
    [1, 3662.5],
    [412, 3603],
  ]);
});
