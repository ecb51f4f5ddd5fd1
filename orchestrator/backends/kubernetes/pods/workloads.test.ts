import { expect, test } from '@jest/globals';
import type { Replacement } from '../../../members/workloads.ts';
import { GamedayError } from '../../../model/error.ts';
import type { PodCopy } from './pod_copy.ts';
import { workloadsIn } from './workloads.ts';

const labels = { app: 'api' };
const pod = (name: string, ready = 'True') => ({
  metadata: { name, uid: name, labels },
  spec: { containers: [] },
  status: { conditions: [{ type: 'Ready', status: ready }] },
});
const budget = (minAvailable: number, name = 'api') => ({
  metadata: { name },
  spec: { selector: { matchLabels: labels }, minAvailable },
  status: { desiredHealthy: minAvailable },
});

/** The API server refuses every eviction if there is a budget. */
function copyWith(all: ReturnType<typeof pod>[], { budgets = [] as object[], kind = 'Deployment', spec = {} } = {}) {
  const changed: string[] = [];
  const members = all.map((each, replica) => ({
    workload: 'api',
    replica,
    pod: each,
    expectReplacement: () => ({ [Symbol.dispose]() {} }),
  }));
  const ask = async (path: string) => {
    if (path === 'poddisruptionbudgets') return { items: budgets };
    if (budgets.length > 0) throw new GamedayError('KUBERNETES', 'Cannot evict pod', { reason: 'TooManyRequests' });
    return changed.push(path);
  };
  const order = { chart: { objects: [{ apiVersion: 'apps/v1', kind, metadata: { name: 'api' }, spec }] } };
  const copy = { api: { ask }, pods: { all }, events: { all: [] }, members, order } as unknown as PodCopy;
  const replace = (way: 'rollout' | 'evict') => workloadsIn(copy).replace(way, [...all.keys()]) as Replacement;
  return { replace, changed, members };
}

test('evicts the next pod when the last one is gone, and is done when the new ones are ready', async () => {
  const all = [pod('a'), pod('b')];
  const { replace, changed, members } = copyWith(all);
  const { advance } = replace('evict');
  const put = (place: number, next: ReturnType<typeof pod>) => {
    all[place] = next;
    members[place]!.pod = next;
    return advance();
  };
  await advance();
  await advance();
  expect(changed).toEqual(['pods/a/eviction']);
  await put(0, pod('c', 'False'));
  expect(changed).toEqual(['pods/a/eviction', 'pods/b/eviction']);
  expect(await put(1, pod('d'))).toMatchObject({ replaced: 2, isDone: false });
  expect(await put(0, pod('c'))).toMatchObject({ isDone: true, obstacle: undefined });
});

test('gives up on a budget only if no further pod could satisfy it', async () => {
  const obstacle = async (all: ReturnType<typeof pod>[], ...budgets: object[]) =>
    (await copyWith(all, { budgets }).replace('evict').advance()).obstacle!;
  expect(await obstacle([pod('a'), pod('b')], budget(2))).toEqual({
    text: 'the PodDisruptionBudget api needs 2 of 2 pods (`minAvailable: 2`), so it never allows an eviction',
    isFinal: true,
  });
  expect((await obstacle([pod('a'), pod('b')], budget(1), budget(1, 'all'))).isFinal).toBe(true);
  expect((await obstacle([pod('a'), pod('b', 'False')], budget(1))).isFinal).toBeUndefined();
  // The status of the budget lags behind the pods.
  expect((await obstacle([pod('a'), pod('b')], budget(1))).isFinal).toBeUndefined();
});

test('excuses the gap of one replica, unless the new pod could start first', () => {
  expect(copyWith([pod('a')]).replace('evict').isOnlyReplica).toBe(true);
  expect(copyWith([pod('a')]).replace('rollout').isOnlyReplica).toBe(false);
  expect(copyWith([pod('a')], { kind: 'StatefulSet' }).replace('rollout').isOnlyReplica).toBe(true);
});

test('changes the template once, and not if that would replace no pod', async () => {
  const { replace, changed } = copyWith([pod('a')]);
  const { advance } = replace('rollout');
  await Promise.all([advance(), advance()]);
  expect(changed).toEqual(['deployments/api']);
  const manual = copyWith([pod('a')], { kind: 'StatefulSet', spec: { updateStrategy: { type: 'OnDelete' } } });
  expect(manual.replace('rollout')).toMatch(/replaces no pod by itself/);
});
