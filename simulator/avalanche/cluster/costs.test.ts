import { expect, test } from '@jest/globals';
import { memoryBytes } from './costs.ts';

test('the memory of a process grows with its peers, whatever the number of nodes', () => {
  const forPeers = memoryBytes(1000, 1000, 0) - memoryBytes(1000, 1, 0);
  expect(Math.round(forPeers / 1e6)).toBe(350);
});
