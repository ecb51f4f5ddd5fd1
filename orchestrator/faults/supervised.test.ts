import { expect, jest, test } from '@jest/globals';
import type { ClusterNode } from '../members/types.ts';
import type { Progress } from '../members/workloads.ts';
import type { Supervised } from '../model/rollout.ts';
import { supervised } from './supervised.ts';
import type { Effect, Strike } from './types.ts';

const IDLE: Progress = { replaced: 0, isDone: false, isAnyStopping: false, isAnyReady: true };

/** Injects the fault at second 100, on a clock that jumps. */
async function injected(way: Supervised['way'], progressAt: (second: number) => Partial<Progress>, loadSeconds = 600) {
  let now = 100_000;
  const dispose = jest.fn();
  const clock = {
    now: () => now,
    until: async (at: number) => {
      now = at;
    },
  };
  const replacement = {
    service: 'api',
    flaws: {},
    isOnlyReplica: false,
    advance: async () => ({ ...IDLE, ...progressAt(now / 1000 - 100) }),
    [Symbol.dispose]: dispose,
  };
  const schedule = { loadStartedAt: 0, loadEndsAt: now + 1000 * loadSeconds, giveUpAt: 0 };
  const effect: Effect = {};
  const nodes = [{ index: 0, member: { container: { service: 'api' } } }] as unknown as ClusterNode[];
  const strike = { nodes, struck() {}, note: (change: Effect) => Object.assign(effect, change) } as unknown as Strike;
  await supervised(way, { replace: () => replacement }, { clock, schedule }).inject(strike);
  expect(dispose).toHaveBeenCalled();
  return { ...effect, ...effect.rollout!, seconds: now / 1000 - 100 };
}

test('notes when pods stop and when none is ready, and goes on for a moment after the last stop', async () => {
  const { phases, effect, stopped } = await injected('rollout', (second) => ({
    isAnyStopping: (second >= 3 && second < 4) || (second >= 10 && second < 12),
    isAnyReady: second < 10 || second >= 11,
    ...(second >= 12 && { isDone: true, replaced: 2 }),
  }));
  expect(phases.slice(1).map(({ kind, from }) => `${kind} ${Math.round(from / 1000 - 100)}`)).toEqual([
    'mixed 0',
    'stop 3',
    'mixed 6',
    'gap 10',
    'stop 11',
    'after 14',
  ]);
  expect([effect, stopped]).toEqual(['Kubernetes replaced 2 pods of api', undefined]);
});

test('fails at once if an eviction can never be allowed', async () => {
  const { stopped, seconds } = await injected('evict', () => ({ obstacle: { text: 'the budget', isFinal: true } }));
  expect(stopped).toEqual({ result: 'fail', text: 'no node that runs api can be drained', cause: 'the budget' });
  expect(seconds).toBe(0);
});

test('is stuck only if it makes no progress for a minute', async () => {
  const obstacle = { text: 'the pod is not ready' };
  const slow = await injected('rollout', (second) => ({
    obstacle,
    replaced: Math.floor(second / 50),
    isDone: second > 200,
  }));
  expect(slow.stopped).toBeUndefined();
  expect(await injected('rollout', () => ({ obstacle }))).toMatchObject({
    stopped: { result: 'fail', cause: obstacle.text },
    seconds: 60,
  });
});

test("is inconclusive if the test's cluster lacks room, or the load ends first", async () => {
  const full = await injected('rollout', () => ({ obstacle: { text: 'Insufficient cpu', isOfCluster: true } }));
  expect(full.stopped).toEqual({ result: 'inconclusive', text: expect.stringContaining('Insufficient cpu') });
  const late = await injected('rollout', () => ({}), 20);
  expect(late.stopped).toEqual({
    result: 'inconclusive',
    text: 'the load ended before the rollout of api was complete',
  });
});
