import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import { assemble } from '../cluster.ts';
import type { Member } from '../member.ts';
import { Lanes } from './lanes.ts';

beforeEach(() => void jest.useFakeTimers({ now: 0 }));
afterEach(() => void jest.useRealTimers());

function watched(own: Partial<Member> = { health: 'unknown' }) {
  const readiness = jest.fn(async (): Promise<true | string> => true);
  const member = { name: 'api', group: 'api', state: 'running', readiness, ...own };
  const cluster = assemble([member as never], { manifest: { name: 'shop', nodes: 1, ports: [] } } as never);
  const record = { faults: [] } as unknown as RunRecord;
  const journal = { record, directory: { path: '/' }, update: (change: object) => Object.assign(record, change) };
  const lanes = new Lanes(cluster as never, {}, journal as never);
  const node = cluster.all[0]!;
  return {
    member,
    node,
    readiness,
    journal,
    async pass(seconds: number) {
      for (let step = 0; step < 10 * seconds; step++) {
        lanes.see([{ node } as never]);
        await jest.advanceTimersByTimeAsync(100);
      }
    },
    seen: () =>
      record.members![0]!.states.map(({ at, state, isUnready }) => `${at / 1000} ${isUnready ? 'unready' : state}`),
  };
}

test('a calm minute has five checks, and a fault is seen at once without many more', async () => {
  const { readiness, journal, pass, seen } = watched();
  await pass(55);
  expect(readiness).toHaveBeenCalledTimes(5);
  readiness.mockClear().mockResolvedValue('503');
  journal.update({ faults: [{ injectedAt: 55_000 }] });
  await pass(8);
  expect(readiness.mock.calls.length).toBeLessThanOrEqual(7);
  readiness.mockResolvedValue(true);
  journal.update({ faults: [{ injectedAt: 55_000, healedAt: 63_000 }] });
  await pass(2);
  expect(seen()).toEqual(['0 running', '55.1 unready', expect.stringMatching(/^63\.\d running$/)]);
});

test('the answers that others get take the place of its own checks', async () => {
  const { node, readiness, pass, seen } = watched();
  for (let second = 0; second < 30; second += 0.5) {
    readiness.mockResolvedValue(second < 20 || '503');
    await node.isReady();
    await pass(0.5);
  }
  expect(readiness).toHaveBeenCalledTimes(60);
  expect(seen()).toEqual(['0 running', '20 unready']);
});

test('a member that hangs has one check at a time, and is unready when that times out', async () => {
  const { readiness, pass, seen } = watched();
  readiness.mockImplementation(() => new Promise((resolve) => setTimeout(resolve, 25_000, 'no answer')));
  await pass(34);
  expect(readiness).toHaveBeenCalledTimes(1);
  await pass(2);
  expect(seen()).toEqual(['0 running', '35 unready']);
});

test('a member that starts again is unready until it answers, and one that resumes is not', async () => {
  const { member, readiness, pass, seen } = watched();
  for (const state of ['running', 'paused', 'running', 'stopped', 'running']) {
    member.state = state;
    if (state === 'stopped') readiness.mockResolvedValueOnce('connection refused');
    await pass(2);
  }
  expect(seen()).toEqual(['0 running', '2 paused', '4 running', '6 stopped', '8 unready', '9.1 running']);
});

test("the backend's own health status costs no check while it is good", async () => {
  const { member, readiness, pass, seen } = watched({ health: 'healthy' });
  await pass(30);
  expect(readiness).not.toHaveBeenCalled();
  member.health = 'unhealthy';
  await pass(1);
  expect(seen()).toEqual(['0 running', '30 unready']);
});

test('a member without a check is never asked', async () => {
  const { member, readiness, pass, seen } = watched({});
  for (const state of ['stopped', 'running']) {
    member.state = state;
    await pass(20);
  }
  expect(readiness).not.toHaveBeenCalled();
  expect(seen()).toEqual(['0 stopped', '20 running']);
});
