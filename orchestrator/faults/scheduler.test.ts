import { describe, expect, test } from '@jest/globals';
import type { Clock } from '../context/clock.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';
import type { Faults } from './types.ts';

describe('the schedule of faults', () => {
  test('kills the leader on the clock of the load, starts it again, and measures both recoveries', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    await clock.drive(run());
    expect(cluster.nodes[1]!.log).toEqual(['6000 kill', '9000 start']);
    expect(scheduler.outcomes).toEqual([
      {
        name: 'dies',
        kind: 'kill',
        target: 'leader',
        node: 1,
        injectedAt: 6000,
        serviceRecoveredAt: 6600,
        healedAt: 9000,
        recoveredAt: 9900,
        healthAskedAt: 6000,
        healthBefore: '3/3',
        healthAfter: '3/3',
        effect: 'the node stopped answering',
      },
    ]);
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test.each([
    [2000, []],
    [43_000, [expect.stringContaining('the load covered less than half of it')]],
  ])('a fault that takes %i ms to strike all nodes is whole for as long as planned', async (takesMs, broken) => {
    const { clock, scheduler, run } = setUp([plan({ kind: 'partition' })], (_, clock) => ({
      partition: {
        kind: 'partition',
        isGradual: true,
        available: () => true,
        inject: () => clock.until(clock.now() + takesMs).then(() => async () => {}),
      },
    }));
    await clock.drive(run());
    expect(scheduler.outcomes).toMatchObject([{ injectedAt: 6000, healedAt: 9000 + takesMs }]);
    expect(errorsOf(scheduler)).toEqual(broken);
  });

  test('pauses and wakes', async () => {
    const { clock, cluster, run } = setUp([plan({ kind: 'pause', target: 'node:2' })]);
    await clock.drive(run());
    expect(cluster.nodes[2]!.log).toEqual(['6000 pause', '9000 resume']);
  });

  test('restarts by SIGTERM', async () => {
    const { clock, cluster, run } = setUp([plan({ kind: 'restart', target: 'node:0' })]);
    await clock.drive(run());
    expect(cluster.nodes[0]!.log).toEqual(['6000 terminate', '9000 start']);
  });

  test('a follower is a node that does not lead, and the seed chooses it', async () => {
    const chosen = [];
    for (let repetition = 0; repetition < 2; repetition += 1) {
      const { clock, scheduler, run } = setUp([plan({ target: 'follower' })]);
      await clock.drive(run());
      chosen.push(scheduler.outcomes[0]!.node);
    }
    expect(chosen[0]).toBe(chosen[1]);
    expect([0, 2]).toContain(chosen[0]);
  });

  test('waits for a leader to kill while there is none', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    cluster.leaderlessUntil = 7000;
    await clock.drive(run());
    expect(scheduler.outcomes[0]).toMatchObject({ injectedAt: 7000, healedAt: 10_000 });
  });

  test('a target that does not exist is a broken promise, and the run goes on', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    cluster.leaderlessUntil = 50_000;
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual(['no running node matched the target "leader"']);
  });

  test('a node that does not start again is a broken promise', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    cluster.nodes[1]!.failsToStart = true;
    await clock.drive(run());
    expect(errorsOf(scheduler)[0]).toContain('could not be healed: no space left');
    expect(scheduler.outcomes[0]).toMatchObject({ healthAfter: '2/3' });
  });

  test('a system that has not recovered when the run ends is a broken promise', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    await clock.drive(run(), { 9500: () => void cluster.nodes[2]!.kill() });
    expect(errorsOf(scheduler)).toEqual(['it was healed, but the system had not recovered when the run ended']);
  });

  test('a fault into a cluster that had not recovered from nothing known is a broken promise', async () => {
    const { clock, cluster, scheduler, run } = setUp([plan()]);
    cluster.nodes[0]!.state = 'stopped';
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual(['it was injected when only 2/3 nodes were ready']);
  });

  test('faults may overlap', async () => {
    const second = plan({ name: 'sleeps', kind: 'pause', target: 'node:0', atMs: 6000, healAfterMs: 1000 });
    const { clock, scheduler, run } = setUp([plan(), second]);
    await clock.drive(run());
    expect(scheduler.outcomes.map(({ injectedAt, healedAt }) => [injectedAt, healedAt])).toEqual([
      [6000, 9000],
      [7000, 8000],
    ]);
    // With two of three gone nobody is served until one is back.
    expect(scheduler.outcomes[1]!.serviceRecoveredAt).toBe(8000);
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test('an abort leaves what is in force to be healed, and plans nothing more', async () => {
    const later = plan({ name: 'later', target: 'node:0', atMs: 20_000 });
    const { clock, cluster, scheduler, abort, run } = setUp([plan({ kind: 'pause' }), later]);
    await expect(clock.drive(run(), { 7000: () => abort.abort(new Error('interrupted')) })).rejects.toThrow(
      'interrupted',
    );
    expect(cluster.nodes[1]!.state).toBe('paused');
    await scheduler.healAll();
    expect(cluster.nodes[1]!.log).toEqual(['6000 pause', '7000 resume']);
    expect(cluster.nodes[0]!.log).toEqual([]);
    expect(scheduler.outcomes.map(({ healedAt, recoveredAt }) => [healedAt, recoveredAt])).toEqual([
      [7000, undefined],
      [undefined, undefined],
    ]);
  });

  describe('more than once', () => {
    const repeated = { name: 'dies', target: 'any', healAfterMs: 1000, repeat: { everyMs: 4000, count: 3 } };

    test('each injection has an outcome of its own under the common name', async () => {
      const { clock, scheduler, run } = setUp([plan(repeated)]);
      await clock.drive(run());
      expect(scheduler.outcomes.map(({ name, injection, injectedAt }) => [name, injection, injectedAt])).toEqual([
        ['dies', 1, 6000],
        ['dies', 2, 10_000],
        ['dies', 3, 14_000],
      ]);
      expect(errorsOf(scheduler)).toEqual([]);
    });

    test('the next one waits for the recovery from the one before, and is late', async () => {
      const { clock, cluster, scheduler, run } = setUp([plan(repeated)]);
      const other = cluster.nodes.find((node) => node.index !== 1)!;
      other.readyAt = 12_000;
      const health = { healthBefore: '2/3' };
      await clock.drive(run());
      expect(scheduler.outcomes.map(({ injectedAt, lateMs }) => [injectedAt, lateMs])).toEqual([
        [6000, undefined],
        [12_000, 2000],
        [14_000, undefined],
      ]);
      expect(scheduler.outcomes[0]).toMatchObject(health);
    });

    test('one that the load would not cover is not injected', async () => {
      const { clock, cluster, scheduler, run } = setUp([plan({ ...repeated, target: 'node:0' })]);
      cluster.nodes[2]!.readyAt = 49_500;
      await clock.drive(run());
      expect(scheduler.outcomes.filter(({ injectedAt }) => injectedAt !== undefined)).toHaveLength(1);
    });
  });

  test('all and followers are struck at once, and healed together', async () => {
    const { clock, cluster, scheduler, run } = setUp([
      plan({ name: 'all-die', target: 'all' }),
      plan({ name: 'two-sleep', kind: 'pause', target: 'followers', atMs: 20_000 }),
    ]);
    await clock.drive(run());
    expect(scheduler.outcomes.map(({ nodes }) => nodes)).toEqual([[0, 1, 2], expect.any(Array)]);
    expect(scheduler.outcomes[1]!.nodes).toHaveLength(2);
    expect(cluster.nodes.every(({ log }) => log[0] === '6000 kill' && log[1] === '9000 start')).toBe(true);
    expect(errorsOf(scheduler)).toEqual([]);
  });

  test('the recovery counts from the blow, not from when the fault was sure of it', async () => {
    const thorough = (faults: Faults, clock: Clock): Partial<Faults> => ({
      kill: {
        ...faults.kill,
        async inject(strike) {
          const heal = await faults.kill.inject(strike);
          strike.struck();
          await clock.until(clock.now() + 2000);
          return heal;
        },
      },
    });
    const { clock, scheduler, run } = setUp([plan()], thorough);
    await clock.drive(run());
    expect(scheduler.outcomes[0]).toMatchObject({ injectedAt: 6000, serviceRecoveredAt: 6600, healedAt: 9000 });
  });

  test('a fault that is not available here is a broken promise that says why', async () => {
    const { clock, scheduler, run } = setUp([plan({ kind: 'slow_fsync', target: 'node:0' })]);
    await clock.drive(run());
    expect(errorsOf(scheduler)).toEqual([
      expect.stringMatching(/^not available: kv does not support it: its manifest has no "\w+" in `nodeFaults.kinds`/),
    ]);
  });
});
