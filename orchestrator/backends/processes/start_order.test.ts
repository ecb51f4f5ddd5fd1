import { expect, test } from '@jest/globals';
import { STEP_FAILED } from '../../members/cluster_set_up.ts';
import { GamedayError } from '../../model/error.ts';
import type { ProcessNode } from './node.ts';
import { startInOrder } from './start_order.ts';

interface Behaviour {
  readonly isReady: (events: readonly string[]) => boolean;
  /** How often the set-up of each node fails. */
  readonly failures?: readonly number[];
  readonly paths?: { readonly ready?: string };
  readonly readyTimeoutMs?: number;
}

/** Starts three nodes that only note what happens to them. */
async function eventsOf({ isReady, failures = [], paths = { ready: '/' }, readyTimeoutMs = 0 }: Behaviour) {
  const events: string[] = [];
  const showsService = paths.ready !== undefined;
  const nodes = [0, 1, 2].map((index) => {
    let tries = 0;
    const setUp = async () => {
      events.push(`set up ${index}`);
      if (++tries <= (failures[index] ?? 0)) throw new GamedayError('CLUSTER_START', 'failed', { reason: STEP_FAILED });
    };
    const start = async () => events.push(`start ${index}`);
    return {
      state: 'running',
      member: { needsSetUp: true, setUp },
      sidecars: [],
      showsService,
      isReady: async () => isReady(events),
      start,
    };
  });
  const options = { readyTimeoutMs, signal: new AbortController().signal };
  await startInOrder(nodes as unknown as ProcessNode[], options).catch(({ message }: Error) => events.push(message));
  return events.join(', ');
}

test('a set-up waits until the earlier nodes are ready', async () => {
  const seen: string[] = [];
  await eventsOf({ isReady: (events) => seen.push(events.join()) >= 3, readyTimeoutMs: 600_000 });
  expect(seen.slice(0, 3)).toEqual(Array(3).fill('set up 0,start 0'));
});

test('nodes that are ready only when all run are started all the same', async () => {
  expect(await eventsOf({ isReady: (events) => events.includes('start 2') })).toBe(
    'set up 0, start 0, set up 1, start 1, set up 2, start 2',
  );
});

test.each<[string, Behaviour]>([
  ['were not ready', { isReady: () => false }],
  ['only accepted connections', { isReady: () => true, paths: {} }],
])('a set-up that failed is tried again if the earlier nodes %s', async (_, behaviour) => {
  expect(await eventsOf({ ...behaviour, failures: [0, 1] })).toBe(
    'set up 0, start 0, set up 1, set up 1, start 1, set up 2, start 2',
  );
});

test('it is not tried again for the first node, or if the earlier nodes served', async () => {
  expect(await eventsOf({ isReady: () => false, failures: [1] })).toBe('set up 0, failed');
  expect(await eventsOf({ isReady: () => true, failures: [0, 1] })).toBe('set up 0, start 0, set up 1, failed');
});
