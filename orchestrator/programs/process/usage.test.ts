import { expect, test } from '@jest/globals';
import { fromPs } from './usage.ts';

test('reads the memory and the times of ps', () => {
  expect(fromPs('  412   1:02.35\n 7 1:00:00\n')).toEqual([
    { cpuSeconds: 62.35, memoryBytes: 412 * 1024 },
    { cpuSeconds: 3600, memoryBytes: 7 * 1024 },
  ]);
});
