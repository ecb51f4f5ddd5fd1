/** Faults that follow each other, and faults that are never healed. */
import { describe, expect, test } from '@jest/globals';
import { describeFaultRecord } from '../model/record.ts';
import type { FaultPlan } from '../model/scenario.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';
import type { Fault, Strike } from './types.ts';

const NEVER = { isPermanent: true, healAfterMs: 40_000 } as const;
const following = (fault: string, waitMs: number, atMs = 5000 + waitMs) => ({ after: { fault, waitMs }, atMs });

/** A partition that only notes its strikes. */
const partition = (strikes: Strike[] = []): Fault => ({
  kind: 'partition',
  available: () => true,
  async inject(strike) {
    strikes.push(strike);
    return async () => strike.note({ effect: 'cut' });
  },
});

describe('a fault that is never healed', () => {
  test('leaves its node dead, counts the recovery of the others, and is undone at the end', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan(NEVER)]);
    await clock.drive(run());
    expect(cluster.nodes[1]!.log).toEqual(['6000 kill']);
    expect(scheduler.outcomes).toMatchObject([{ lost: [1], recoveredAt: 6600, healthAfter: '2/2' }]);
    await scheduler.healAll();
    expect(cluster.nodes[1]!.state).toBe('running');
    expect(scheduler.outcomes[0]).toMatchObject({ undoneAt: 6600 });
    expect(scheduler.outcomes[0]).not.toHaveProperty('healedAt');
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test('proves nothing if another node does not get ready', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan(NEVER)]);
    const hang = () => Object.assign(cluster.nodes[0]!, { readyAt: Number.POSITIVE_INFINITY });
    await clock.drive(run(), { 6100: hang });
    expect(errorsOf(scheduler)).toEqual([expect.stringContaining('the rest of the system had not recovered')]);
  });

  test('is not recovered from by the answers of the node that it cut off', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan({ ...NEVER, kind: 'partition' })], () => ({
      partition: partition(),
    }));
    for (const index of [0, 2]) cluster.nodes[index]!.serves = async () => clock.now() >= 9000;
    await clock.drive(run());
    expect(scheduler.outcomes[0]).toMatchObject({ lost: [1], serviceRecoveredAt: 9000 });
  });

  test('lets a later fault strike the others, but only while they are all ready', async () => {
    const plans = [plan(NEVER), plan({ name: 'rest', kind: 'pause', target: 'all', atMs: 20_000 })];
    const healthy = setUp(plans);
    await healthy.clock.drive(healthy.run());
    expect(healthy.scheduler.outcomes[1]).toMatchObject({ nodes: [0, 2], healthBefore: '2/2', recoveredAt: 24_000 });
    expect(errorsOf(healthy.scheduler)).toEqual([]);
    const sick = setUp(plans);
    await sick.clock.drive(sick.run(), { 10000: () => Object.assign(sick.cluster.nodes[0]!, { readyAt: 22_000 }) });
    expect(errorsOf(sick.scheduler)).toEqual(['it was injected when only 1/2 nodes were ready']);
  });
});

describe('a fault with `after`', () => {
  const failover: FaultPlan[] = [
    plan({ ...NEVER, name: 'cut', kind: 'partition' }),
    plan({ ...NEVER, ...following('cut', 4000), target: 'same' }),
    plan({
      ...following('dies', 0, 9000),
      name: 'promote',
      kind: 'operate',
      target: 'any',
      healAfterMs: 0,
      parameters: { as: 'promote' },
    }),
  ];

  test.each(['same', 'leader'])('cuts the leader off, kills it as `%s`, and promotes a survivor', async (target) => {
    const plans = failover.with(1, { ...failover[1]!, target });
    const { clock, cluster, scheduler, run } = setUp(plans, () => ({ partition: partition() }));
    const isPromoted = () => cluster.nodes.some(({ log }) => log.includes('promote'));
    for (const index of [0, 2]) cluster.nodes[index]!.serves = async () => isPromoted();
    await clock.drive(run());
    expect(cluster.nodes[1]!.log).toEqual(['10000 kill']);
    expect(isPromoted()).toBe(true);
    expect(scheduler.outcomes.map(({ recoveredAt }) => recoveredAt! >= 10_000)).toEqual([true, true, true]);
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test('proves nothing if the promotion does nothing', async () => {
    const { clock, cluster, scheduler, run } = setUp(failover, () => ({ partition: partition() }));
    for (const index of [0, 2]) cluster.nodes[index]!.serves = async () => false;
    await clock.drive(run());
    expect(errorsOf(scheduler)).toHaveLength(3);
    expect(errorsOf(scheduler)[2]).toBe('it was accepted, but the system had not recovered when the run ended');
  });

  test('counts from the moment at which the other one is in force', async () => {
    const { clock, scheduler, run } = setUp(failover.slice(0, 2), (_, time) => ({
      partition: { ...partition(), inject: (strike) => time.until(7500).then(() => partition().inject(strike)) },
    }));
    await clock.drive(run());
    expect(scheduler.outcomes[1]!.injectedAt).toBe(11_500);
  });

  test('is not injected if the other one was not', async () => {
    const { clock, cluster, scheduler, run } = setUp(failover);
    await clock.drive(run());
    expect(errorsOf(scheduler).slice(1)).toEqual([
      'it follows "cut", which was not injected',
      'it follows "dies", which was not injected',
    ]);
    expect(cluster.nodes.flatMap(({ log }) => log)).toEqual([]);
  });

  test('is not injected into a cluster in which a node has died by itself', async () => {
    const { clock, cluster, scheduler, run } = setUp(failover.slice(0, 2), () => ({ partition: partition() }));
    await clock.drive(run(), { 8000: () => Object.assign(cluster.nodes[2]!, { name: 'node 2', state: 'stopped' }) });
    expect(errorsOf(scheduler)).toEqual(['node 2 was stopped, and no fault had targeted it']);
  });

  test('stops waiting when the run is aborted', async () => {
    const { clock, scheduler, abort, run } = setUp(failover, () => ({ partition: partition() }));
    await expect(clock.drive(run(), { 8000: () => abort.abort(new Error('Ctrl-C')) })).rejects.toThrow('Ctrl-C');
    await scheduler.healAll();
    expect(scheduler.outcomes.map(({ undoneAt, injectedAt }) => [injectedAt, undoneAt])).toEqual([
      [6000, 8000],
      [undefined, undefined],
      [undefined, undefined],
    ]);
  });
});

test.each([0, 1, 2])('a partition of the majority has two sides, and tells where leader %d is', async (leader) => {
  const strikes: Strike[] = [];
  const cut = plan({ ...NEVER, kind: 'partition', target: 'majority' });
  const { clock, cluster, scheduler, run } = setUp([cut], () => ({ partition: partition(strikes) }));
  cluster.leader = leader;
  await clock.drive(run());
  const [outcome] = scheduler.outcomes;
  expect(outcome!.nodes).toHaveLength(2);
  expect(strikes[0]!.groups).toEqual([outcome!.nodes, outcome!.lost]);
  const where = outcome!.nodes!.includes(leader) ? 'with' : 'without';
  expect(describeFaultRecord(outcome!)).toContain(`, ${where} the leader), never healed`);
});

test.each(['same', 'minority', 'majority'])("the manifest's role `%s` is struck as any role is", async (target) => {
  const strikes: Strike[] = [];
  const cut = plan({ kind: 'partition', target, isOwnTarget: true });
  const { clock, cluster, scheduler, run } = setUp([cut], () => ({ partition: partition(strikes) }));
  for (const node of cluster.nodes) node.hasRole = async (role) => role === target && node.index === 2;
  await clock.drive(run());
  expect(strikes[0]!.groups).toBeUndefined();
  expect(describeFaultRecord(scheduler.outcomes[0]!)).toBe(`partition ${target} (node 2)`);
});

test('a backing server that is left alone is no system that has recovered', async () => {
  const plans = [0, 1].map((index) => plan({ ...NEVER, name: `dies-${index}`, target: `node:${index}` }));
  const { clock, cluster, scheduler, run } = setUp(plans, undefined, { probed: false });
  Object.assign(cluster.nodes[2]!, { service: 'nats' });
  await clock.drive(run());
  expect(errorsOf(scheduler)).toContainEqual(expect.stringContaining('had not recovered'));
});
