import { afterEach, expect, jest, test } from '@jest/globals';
import { untilOutOfService } from './out_of_service.ts';

afterEach(() => void jest.restoreAllMocks());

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

/** A node whose probes take the given times on Gameday's clock, and give these answers. The last probe is repeated. */
function probed(...probes: [ms: number, answer: true | string][]) {
  let nowMs = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const readiness = async () => {
    const [ms, answer] = probes.length > 1 ? probes.shift()! : probes[0]!;
    nowMs += ms;
    return answer;
  };
  return untilOutOfService({ name: 'node 0', readiness }, 'a kill', new AbortController().signal);
}

test('a stall that lasts beyond the deadline does not make a living node count as stopped', async () => {
  await expect(probed([6000, 'timed out'], [1, true])).rejects.toThrow('node 0 still answers 5 s after a kill');
});

test('an answer from before a stall does not make a stopped node count as living', async () => {
  await expect(probed([6000, true], [1, 'refused'])).resolves.toBeUndefined();
});

test('if every probe stalls, the effect is unknown', async () => {
  await expect(probed([6000, 'timed out'])).rejects.toThrow('too busy to tell whether node 0 still answers');
});
