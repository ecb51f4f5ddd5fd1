/** Faults that meet on one node, and rounds of faults that follow each other. */
import { expect, test } from '@jest/globals';
import type { FaultPlan } from '../model/scenario.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';
import type { Fault, Faults } from './types.ts';

const SAFETY = { probed: true, isRapid: true } as const;
const repeat = { everyMs: 2000, count: 3 };
const NAP = plan({ name: 'nap', kind: 'pause', target: 'node:0', healAfterMs: 500, repeat });
const BLOW = plan({
  name: 'blow',
  target: 'same',
  atMs: 5100,
  healAfterMs: 200,
  repeat,
  after: { fault: 'nap', waitMs: 100, isEachTime: true },
});

async function performed(
  plans: readonly FaultPlan[],
  ...rest: [Parameters<typeof setUp>[1]?, Parameters<typeof setUp>[2]?]
) {
  const { clock, cluster, scheduler, run } = setUp(plans, ...rest);
  await clock.drive(run());
  return { logs: cluster.nodes.map(({ log }) => log), scheduler, clock };
}

test('each pause ends in a kill, and is not healed on the new process', async () => {
  const { logs, scheduler } = await performed([NAP, BLOW]);
  const round = (at: number) => [`${at} pause`, `${at + 100} kill`, `${at + 300} start`];
  expect(logs[0]).toEqual([6000, 8000, 10_000].flatMap(round));
  expect(errorsOf(scheduler)).toEqual([]);
  expect(scheduler.outcomes.every(({ effect, recoveredAt }) => effect && recoveredAt)).toBe(true);
});

test('the next round waits for the whole round before it', async () => {
  const slow = { ...BLOW, kind: 'partition', healAfterMs: 3000 } as const;
  const partition: Fault = { kind: 'partition', available: () => true, inject: async () => async () => {} };
  const { logs } = await performed([NAP, slow], () => ({ partition }));
  expect(logs[0]!.filter((line) => line.endsWith('pause'))).toEqual(['6000 pause', '9100 pause', '12200 pause']);
});

test('a fault is not healed before the one that is planned to meet it has struck', async () => {
  const slowKill: Parameters<typeof setUp>[1] = (faults, clock) => ({
    kill: { ...faults.kill, inject: (strike) => clock.until(7000).then(() => faults.kill.inject(strike)) },
  });
  const once = { repeat: undefined };
  const blow = { ...BLOW, ...once, after: { fault: 'nap', waitMs: 100 } };
  const { logs, scheduler } = await performed([{ ...NAP, ...once }, blow], slowKill);
  expect(logs[0]).toEqual(['6000 pause', '7000 kill', '7000 start']);
  expect(scheduler.outcomes[0]!.healedAt).toBe(7000);
});

test('a silent node does not delay a fault that follows', async () => {
  const { clock, cluster, run } = setUp([NAP, BLOW]);
  const silent = cluster.nodes[2]!;
  const hang = () => Object.assign(silent, { isReady: () => clock.until(7000).then(() => true) });
  await clock.drive(run(), { 6050: hang });
  expect(cluster.nodes[0]!.log[1]).toBe('6120 kill');
});

test('before a single fault of an ordinary scenario, a node that answers slowly counts as ready', async () => {
  const nap = plan({ name: 'nap', kind: 'pause', target: 'node:0', healAfterMs: 2000 });
  const { clock, cluster, scheduler, run } = setUp([nap, plan({ target: 'node:1', atMs: 5100 })]);
  const slow = () => Object.assign(cluster.nodes[2]!, { isReady: () => clock.until(6200).then(() => true) });
  await clock.drive(run(), { 6050: slow });
  expect(scheduler.outcomes[1]!.healthBefore).toBe('2/3');
});

test('a round without a target is left out with what follows it, and the next one happens', async () => {
  const { clock, cluster, scheduler, run } = setUp([{ ...NAP, target: 'leader' }, BLOW], undefined, SAFETY);
  cluster.leaderlessUntil = 9200;
  await clock.drive(run());
  expect(errorsOf(scheduler)).toEqual(['no running node matched the target "leader"']);
  const injected = scheduler.outcomes.filter(({ injectedAt }) => injectedAt !== undefined);
  expect(injected.map(({ name, injection }) => `${name} ${injection}`)).toEqual(['nap 2', 'nap 3', 'blow 2', 'blow 3']);
});

test('two kills that aim at one node at once strike it one after the other', async () => {
  const kills = ['a', 'b'].map((name) => plan({ name, target: 'node:0', healAfterMs: 500 }));
  const { logs, scheduler } = await performed(kills);
  expect(logs[0]!.map((line) => line.split(' ')[1])).toEqual(['kill', 'start', 'kill', 'start']);
  expect(errorsOf(scheduler)).toEqual([]);
});

test('the end of a pause does not end a later pause of the same node', async () => {
  const first = plan({ name: 'first', kind: 'pause', target: 'node:0', healAfterMs: 2000 });
  const kill = plan({ target: 'node:0', atMs: 5100, healAfterMs: 100 });
  const { logs } = await performed([first, kill, { ...first, name: 'second', atMs: 6000 }]);
  expect(logs[0]).toEqual(['6000 pause', '6100 kill', '6200 start', '7000 pause', '9000 resume']);
});

test('a fault of the network strikes a node that is down', async () => {
  const partition: Faults['partition'] = {
    kind: 'partition',
    available: () => true,
    inject: async () => async () => {},
  };
  const cut = plan({ name: 'cut', kind: 'partition', target: 'node:0', atMs: 5500 });
  const { scheduler } = await performed([plan({ target: 'node:0' }), cut], () => ({ partition }));
  expect(scheduler.outcomes[1]).toMatchObject({ node: 0, injectedAt: 6500, healthBefore: '2/3' });
});

test('rounds that are always overdue do not keep another fault from recovering', async () => {
  const rapid = { healAfterMs: 130, repeat: { everyMs: 200, count: 20 } };
  const plans = [0, 2].map((index) =>
    plan({ ...rapid, name: `n${index}`, target: `node:${index}`, atMs: 5000 + 7 * index }),
  );
  const { logs } = await performed(plans);
  const lastKills = [logs[0]!, logs[2]!].map((log) => Number.parseInt(log.at(-2)!, 10));
  expect(Math.abs(lastKills[0]! - lastKills[1]!)).toBeLessThan(1000);
});

test('for safety, clients get some time before a round that is overdue', async () => {
  const kills = plan({ target: 'node:0', healAfterMs: 200, repeat: { everyMs: 1000, count: 2 } });
  const { logs } = await performed([kills], undefined, SAFETY);
  expect(logs[0]).toEqual(['6000 kill', '6200 start', '7500 kill', '7700 start']);
});

test.each([
  ['safety', 50_000],
  [undefined, 60_000],
] as const)('with the judge %s, the wait for a node that has died ends at %d', async (judge, endsAt) => {
  const { clock, cluster, run } = setUp([plan()], undefined, { probed: true, isRapid: judge && true });
  await clock.drive(run(), { 9100: () => Object.assign(cluster.nodes[1]!, { state: 'stopped' }) });
  expect(clock.now()).toBe(endsAt);
});
