/** Faults that wait for an event, for a target or for a call. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { Clock } from '../../context/clock.ts';
import type { FaultEvent } from '../../model/fault_events.ts';
import { describeFaultRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { errorsOf, plan, setUp } from '../testing/scheduler.ts';
import type { Faults } from '../types.ts';

const SAFETY = { probed: true, isRapid: true } as const;
const LEADS: FaultEvent = { type: 'role', role: 'leader' };
const following = (fault: string, waitMs = 0) => ({ after: { fault, waitMs } });
const on = (event: FaultEvent, change: Partial<FaultPlan> = {}, waitMs = 0) =>
  plan({ name: 'next', kind: 'pause', target: 'same', healAfterMs: 100, when: { event, waitMs }, ...change });

// Node 1 leads, and is killed at 6000. Node 2 leads from 6600. Node 1 starts at 9000, and is ready at 9900.
describe('a fault with `when`', () => {
  test('strikes the next leader, `wait` after its election', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan(), on(LEADS, following('dies'), 50)]);
    await clock.drive(run());
    expect(cluster.nodes[2]!.log).toEqual(['6650 pause', '6750 resume']);
    expect(describeFaultRecord(scheduler.outcomes[1]!)).toBe('pause same (node 2), when node 2 took the role leader');
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test('strikes a node that is ready again, and does not hold up the heal that it waits for', async () => {
    const { clock, cluster, run } = setUp([plan(), on({ type: 'ready' }, following('dies'))]);
    await clock.drive(run());
    expect(cluster.nodes[1]!.log).toEqual(['6000 kill', '9000 start', '9900 pause', '10000 resume']);
  });

  test('takes the death of a leader for no change of role', async () => {
    const { clock, scheduler, run } = setUp([plan(), on({ type: 'role_change' }, { atMs: 4000, target: 'other' })]);
    await clock.drive(run());
    expect(scheduler.outcomes[1]).toMatchObject({ event: { at: 6600, node: 2 }, node: 0 });
  });

  test('sees a leader step down', async () => {
    const { clock, cluster, scheduler, run } = setUp([on({ type: 'role', role: 'follower' })]);
    await clock.drive(run(), { 7000: () => cluster.lost(1) });
    expect(scheduler.outcomes[0]).toMatchObject({ node: 1, event: { text: 'node 1 gave up the role leader' } });
  });

  test('is not injected if the event does not come, nor is the fault after it', async () => {
    const { clock, cluster, scheduler, run } = setUp([on(LEADS, { withinMs: 2000 }), plan(following('next'))]);
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual([
      'not injected: its event (a node takes the role leader) did not occur within 2s',
      'it follows "next", which was not injected',
    ]);
    expect(cluster.nodes.flatMap(({ log }) => log)).toEqual([]);
  });

  test('stops waiting with the load', async () => {
    const { clock, scheduler, run } = setUp([on(LEADS, { withinMs: 30_000 })]);
    await clock.drive(run({ loadEndsAt: 8000 }));
    expect(errorsOf(scheduler)).toEqual([expect.stringContaining('did not occur while enough of the load was left')]);
    expect(clock.now()).toBeLessThanOrEqual(8000);
  });

  test('stops waiting when the run is aborted', async () => {
    const { clock, abort, run } = setUp([on(LEADS)]);
    await expect(clock.drive(run(), { 7000: () => abort.abort(new Error('Ctrl-C')) })).rejects.toThrow('Ctrl-C');
  });

  test('waits for a whole new line, also of a sidecar', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'gameday-events-'));
    try {
      const write = (file: string, text: string) => appendFileSync(join(directory, file), text);
      const { clock, cluster, scheduler, run } = setUp([on({ type: 'log', pattern: '^snapshot \\d+ sent$' })]);
      for (const node of cluster.nodes)
        Object.assign(node, { pid: 1, logFile: join(directory, `node_${node.index}.log`) });
      write('node_0.log', 'snapshot 1 sent\n');
      write('node_2.agent.log', '');
      await clock.drive(run(), {
        6100: () => write('node_2.agent.log', 'other\nsnapshot 2'),
        6201: () => write('node_2.agent.log', ' \u001b[1msent\u001b[0m\n'),
      });
      expect(scheduler.outcomes[0]).toMatchObject({
        injectedAt: 6202,
        event: { text: 'node 2 logged "snapshot 2 sent"' },
      });
    } finally {
      rmSync(directory, { recursive: true });
    }
  });

  test('gives up an expression that would never finish', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'gameday-events-'));
    try {
      const logFile = join(directory, 'node_0.log');
      const { clock, cluster, scheduler, run } = setUp([on({ type: 'log', pattern: '(\\w+ ?)+ sent' })]);
      Object.assign(cluster.nodes[0]!, { pid: 1, logFile });
      await clock.drive(run(), { 6100: () => appendFileSync(logFile, `${'snapshot'.repeat(10)}\n`) });
      expect(errorsOf(scheduler)).toEqual([expect.stringMatching(/^not injected: .* without a repeated group$/)]);
    } finally {
      rmSync(directory, { recursive: true });
    }
  });

  test('says so if the logs are not on this machine', async () => {
    const { clock, scheduler, run } = setUp([on({ type: 'log', pattern: 'x' })]);
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual(['not injected: this backend cannot tell when a node logs /x/']);
  });
});

test.each([
  [300, undefined],
  [1000, 2],
])('with `within` %i ms, a leader is awaited during an election: %s', async (withinMs, node) => {
  const { clock, scheduler, run } = setUp([
    plan(),
    plan({ name: 'next', kind: 'pause', withinMs, ...following('dies') }),
  ]);
  await clock.drive(run());
  expect(scheduler.outcomes[1]!.node).toBe(node);
});

test('with `judge: safety`, a late fault is healed when the load ends', async () => {
  const { clock, scheduler, run } = setUp(
    [plan(), on(LEADS, { ...following('dies'), healAfterMs: 4000 })],
    undefined,
    SAFETY,
  );
  await clock.drive(run({ loadEndsAt: 10_000 }));
  expect(scheduler.outcomes[1]).toMatchObject({ injectedAt: 6600, healedAt: 10_000 });
});

test('faults that wait for the service share their probes', async () => {
  const cut = (): Partial<Faults> => ({
    partition: { kind: 'partition', available: () => true, inject: async () => async () => {} },
  });
  const probesWith = async (count: number) => {
    const cuts = Array.from({ length: count }, (_, place) =>
      plan({ name: `cut${place}`, kind: 'partition', target: 'node:0', atMs: 5001 + place }),
    );
    const { clock, cluster, run } = setUp([plan({ target: 'all' }), ...cuts], cut, SAFETY);
    let probes = 0;
    cluster.nodes[0]!.serves = async () => ++probes > 0 && cluster.serving;
    await clock.drive(run());
    return probes;
  };
  expect(await probesWith(20)).toBeLessThan(2 * (await probesWith(0)));
});

test('the watch lists the roles', async () => {
  const { clock, watch, run } = setUp([plan({ atMs: 5010 })]);
  await clock.drive(run({ isWatched: true }).then(() => clock.until(11_000)));
  const { roles } = watch.observations;
  expect(roles.slice(3).map(({ node, role }) => `${node} ${role}`)).toEqual(['1 down', '2 leader', '1 follower']);
});

describe('a fault that waits for a call', () => {
  const point = plan({ name: 'point', target: 'all', withinMs: 2000, parameters: { call: 'fsync', moment: 'after' } });
  /** Node 0 makes the call at that time. A plain kill is the real one. */
  const callAt = (at: number) => (faults: Faults, clock: Clock) => ({
    kill: {
      ...faults.kill,
      async inject(strike) {
        const { waiting } = strike;
        if (waiting === undefined) return faults.kill.inject(strike);
        await clock.until(at, waiting.until).catch(() => undefined);
        if (waiting.until.aborted) {
          strike.note({ noEffect: 'no call' });
          return async () => {};
        }
        const nodes = strike.nodes.slice(0, 1);
        waiting.narrow(nodes);
        return faults.kill.inject({ ...strike, nodes, parameters: {} });
      },
    } satisfies Faults['kill'],
  });

  test('lets others strike meanwhile, and is dated and healed from the call', async () => {
    const other = plan({ name: 'other', target: 'node:2', atMs: 5500, healAfterMs: 100 });
    const { clock, scheduler, run } = setUp([point, other], callAt(7500));
    await clock.drive(run());
    expect(scheduler.outcomes).toMatchObject([
      { node: 0, nodes: undefined, armedAt: 6000, injectedAt: 7500, healedAt: 10_500 },
      { injectedAt: 6500 },
    ]);
  });

  test('is not injected if the call comes after `within`', async () => {
    const { clock, scheduler, run } = setUp([point, plan(following('point'))], callAt(8500));
    await clock.drive(run());
    expect(scheduler.outcomes.map(({ injectedAt }) => injectedAt)).toEqual([undefined, undefined]);
    expect(clock.now()).toBe(8000);
  });
});

describe('faults with `calm`', () => {
  const calm = (name: string, change: Partial<FaultPlan> = {}) =>
    plan({ name, kind: 'pause', target: 'leader', atMs: 0, healAfterMs: 100, calmMs: 300, ...change });
  const times = ({ outcomes }: { outcomes: readonly { injectedAt?: number }[] }) =>
    outcomes.map(({ injectedAt }) => injectedAt!);

  test('wait for the recovery from the fault before them, and then for their time of calm', async () => {
    const { clock, scheduler, run } = setUp([plan({ calmMs: 0 }), calm('next')]);
    await clock.drive(run());
    expect(times(scheduler)[0]).toBe(6000);
    expect(times(scheduler)[1]).toBeGreaterThanOrEqual(9900 + 300);
    expect(times(scheduler)[1]).toBeLessThan(9900 + 400);
  });

  test.each([
    ['safety', 9000 + 1500 + 300],
    [undefined, 20_000 + 300],
  ] as const)('with judge %s, wait for a node that is slow to return until %d ms', async (judge, atMs) => {
    const { clock, cluster, scheduler, run } = setUp([plan({ calmMs: 0 }), calm('next')], undefined, {
      probed: true,
      isRapid: judge && true,
    });
    const slow = cluster.nodes[1]!;
    const start = slow.start.bind(slow);
    slow.start = () => start().then(() => void Object.assign(slow, { readyAt: 20_000 }));
    await clock.drive(run());
    expect(times(scheduler)[1]! - atMs).toBeGreaterThanOrEqual(0);
    expect(times(scheduler)[1]! - atMs).toBeLessThan(100);
  });

  test('are left out if their turn does not come by `until`', async () => {
    const { clock, scheduler, run } = setUp([plan({ calmMs: 0 }), calm('next', { untilMs: 5000 })]);
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual([expect.stringContaining('was not calm and free for this fault by 5s')]);
  });

  test('wait for the whole chain before them, and not for a fault that was left out', async () => {
    const late = plan({ name: 'late', kind: 'pause', target: 'any', healAfterMs: 100, ...following('first', 2000) });
    const { clock, scheduler, run } = setUp([
      calm('first'),
      late,
      calm('long', { healAfterMs: 600_000 }),
      calm('last'),
    ]);
    await clock.drive(run());
    expect(times(scheduler)[3]).toBeGreaterThanOrEqual(times(scheduler)[1]! + 400);
    expect(errorsOf(scheduler)).toEqual([expect.stringContaining('the cluster was not calm and free for this fault')]);
  });
});
