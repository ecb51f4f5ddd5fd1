import { expect, test } from '@jest/globals';
import { freeBytes } from './free_bytes.ts';

test('free space is counted in fragments, whose size may differ from that of a good transfer', async () => {
  // As on Docker Desktop.
  expect(await freeBytes('/', async () => ({ bavail: 1000, bsize: 1_048_576, frsize: 4096 }))).toBe(4_096_000);
  expect(await freeBytes('/')).toBeGreaterThan(0);
});
