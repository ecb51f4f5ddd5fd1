import { expect, test } from '@jest/globals';
import { describeStuck } from './describe.ts';
import { ReplicaWatch } from './watch.ts';

/** @param indicesAt each node's index at a time in seconds; null if it does not answer */
async function watch(indicesAt: (seconds: number) => (number | null)[], { lookMs = () => 0, excuse }: Options = {}) {
  let now = 0;
  const settled = await new ReplicaWatch({
    async see() {
      now += lookMs(now / 1000);
      return indicesAt(now / 1000).flatMap((index, node) => (index === null ? [] : [{ node, index, hash: 'h' }]));
    },
    required: [0, 1, 2],
    terms: { stuckAfterMs: 30_000, leaders: async () => [0], excuse: () => excuse },
    pollMs: 1000,
    signal: new AbortController().signal,
    clock: { now: () => now, wait: async (ms) => (now += ms) },
  }).settle();
  return `${settled.outcome} at ${now / 1000} s`;
}

interface Options {
  lookMs?(seconds: number): number;
  readonly excuse?: string;
}

test.each<[string, (seconds: number) => (number | null)[], string]>([
  ['equal replicas need one poll', () => [7, 7, 7], 'met at 0 s'],
  ['one stays behind', () => [7, 6, 7], 'stuck at 30 s'],
  ['one catches up at the last moment', (time) => [7, time < 30 ? 6 : 7, 7], 'met at 30 s'],
  ['the time counts from the last progress', (time) => [7, time < 20 ? 5 : 6, 7], 'stuck at 50 s'],
  ['one catches up slowly', (time) => [99, Math.floor(time / 25), 99], 'open at 50 s'],
  ['the others are not idle', (time) => [7 + time, 6, 7 + time], 'open at 30 s'],
  ['one does not answer', () => [7, null, 7], 'open at 30 s'],
  ['one that is behind does not always answer', (time) => [7, time % 20 === 19 ? null : 6, 7], 'open at 39 s'],
])('%s', async (_, indicesAt, expected) => {
  expect(await watch(indicesAt)).toBe(expected);
});

test('the time in which the machine stood still is no evidence', async () => {
  const lookMs = (time: number) => (time === 2 ? 60_000 : 0);
  expect(await watch((time) => [7, time < 70 ? 6 : 7, 7], { lookMs })).toBe('met at 70 s');
  expect(await watch(() => [7, 6, 7], { lookMs: () => 29_000 })).toBe('open at 149 s');
});

test('replicas with an excuse are not stuck', async () => {
  expect(await watch(() => [7, 6, null], { excuse: 'no node leads' })).toBe('excused at 30 s');
});

test('the odd replicas are those that differ from the leader, or else from the largest group', () => {
  const at = (...indices: number[]) => indices.map((index, node) => ({ node, index, hash: 'h' }));
  expect(describeStuck(at(8, 7, 7), [0], 30).odd).toEqual([1, 2]);
  expect(describeStuck(at(8, 7, 7), [], 30).odd).toEqual([0]);
  expect(describeStuck(at(8, 7), [0, 1], 30).odd).toEqual([0, 1]);
});
