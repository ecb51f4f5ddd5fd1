// @needs fast-machine

import { expect, test } from '@jest/globals';
import { Interruptible } from './testing/interruptible.ts';

test('a run that gets SIGTERM while a node is paused ends within 7.5 s', async () => {
  await using interruptible = new Interruptible();
  const { code, tookMs } = await interruptible.interrupt('while a node is paused', 'SIGTERM');
  expect(code).toBe(143);
  expect(tookMs).toBeLessThan(7500);
});
