import { expect, test } from '@jest/globals';
import { untilOutOfService } from './out_of_service.ts';

test('a probe that fails while Gameday itself stands still is made again', async () => {
  const answers = ['timed out', true, 'refused'] as const;
  let probes = 0;
  const readiness = async () => {
    if (probes === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
    return answers[probes++] ?? 'refused';
  };
  await untilOutOfService({ name: 'node 0', readiness }, 'a kill', new AbortController().signal);
  expect(probes).toBeGreaterThanOrEqual(3);
});
