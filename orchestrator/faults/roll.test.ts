import { expect, test } from '@jest/globals';
import type { ParameterValues } from '../../api/system.ts';
import type { Clock } from '../context/clock.ts';
import type { NodeUpgrades } from '../members/running_version.ts';
import type { FaultPlan } from '../model/scenario.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';
import type { Fault, Faults } from './types.ts';

const roll = (change: Partial<FaultPlan> = {}) =>
  plan({
    name: 'up',
    kind: 'upgrade',
    target: 'all',
    healAfterMs: 0,
    parameters: { to: { version: '2' } },
    roll: { isOneByOne: true, everyMs: 1, count: 3 },
    ...change,
  });

/** A node is out at once, and takes 4 s to join. */
function slowChanges(clock: Clock): Partial<Faults> {
  const change = (kind: 'add' | 'remove' | 'replace'): Fault => ({
    kind,
    available: () => true,
    async inject({ nodes: [node], struck, note }) {
      struck();
      await Object.assign(node!, { isOutside: true }).kill();
      if (kind !== 'remove') {
        await node!.start();
        await clock.until(clock.now() + 4000);
        Object.assign(node!, { isOutside: false });
      }
      note({ effect: 'changed' });
      return async () => {};
    },
  });
  return { add: change('add'), remove: change('remove'), replace: change('replace') };
}

/** The load starts at 1,000 and ends at 50,000. Node 1 leads, and a node is ready 900 ms after its start. */
function withVersions(...plans: FaultPlan[]) {
  return addVersions(setUp(plans, (_, clock) => slowChanges(clock)));
}

function addVersions(test: ReturnType<typeof setUp>) {
  for (const node of test.cluster.nodes) {
    let parameters: ParameterValues = { version: '1' };
    const upgrades: NodeUpgrades = {
      get parameters() {
        return parameters;
      },
      isAffectedBy: () => true,
      moveTo(to) {
        parameters = to!;
      },
      running: async () => ({
        parameters,
        commands: [{ command: `store-${parameters.version}`, arguments: [], environment: {} }],
        programs: [],
        namedFolders: [],
      }),
    };
    Object.assign(node, { name: `node ${node.index}`, place: {}, upgrades });
  }
  const stops = () =>
    test.cluster.nodes.map(({ log }) => log.filter((line) => line.endsWith('terminate')).map(parseFloat));
  return { ...test, stops };
}

test('each node waits until the last is ready and clients had a second, and the leader goes last', async () => {
  const { clock, scheduler, run, stops } = withVersions(roll());
  await clock.drive(run());
  expect(stops()).toEqual([[6000], [9800], [7900]]);
  expect(errorsOf(scheduler)).toEqual([]);
});

test('a node that is ready and does not serve stops the roll', async () => {
  const { clock, cluster, scheduler, run, stops } = withVersions(roll());
  await clock.drive(run(), { 6100: () => Object.assign(cluster.nodes[0]!, { serves: async () => false }) });
  expect(stops()).toEqual([[6000], [], []]);
  expect(errorsOf(scheduler)).toEqual([
    expect.stringContaining('the roll stopped before node 1 and node 2: node 0 was ready, but no probe succeeded'),
  ]);
});

test('with shards, a node that leads none any more does not stop the roll', async () => {
  const sharded = setUp([roll()], undefined, { probed: true, hasShards: true });
  const { clock, cluster, scheduler, run, stops } = addVersions(sharded);
  await clock.drive(run(), { 6100: () => Object.assign(cluster.nodes[0]!, { serves: async () => false }) });
  expect([stops().flat().length, errorsOf(scheduler)]).toEqual([3, []]);
});

test('a step waits for a node that another fault has killed', async () => {
  const { clock, scheduler, run, stops } = withVersions(roll(), plan({ target: 'node:2', atMs: 6500 }));
  await clock.drive(run());
  expect(stops()[2]![0]).toBeGreaterThanOrEqual(7500 + 3000 + 900);
  expect(errorsOf(scheduler)).toEqual([]);
});

test('a second upgrade waits for the first, although it is due', async () => {
  const back = roll({ name: 'back', atMs: 5500, target: 'node:0', parameters: { to: { version: '1' } } });
  const { clock, run, stops } = withVersions(back, roll());
  await clock.drive(run());
  expect(stops()[0]![1]).toBeGreaterThanOrEqual(9800 + 900);
});

test('a roll that the load does not outlast says which nodes are left', async () => {
  const { clock, scheduler, run } = withVersions(roll({ atMs: 47_500 }));
  await clock.drive(run());
  expect(errorsOf(scheduler)).toEqual([expect.stringContaining('before node 1 and node 2: the load ended first')]);
});

const change = (fields: Partial<FaultPlan>) => plan({ name: 'change', target: 'node:2', healAfterMs: 0, ...fields });

test('no node stops while another is being replaced', async () => {
  const { clock, scheduler, run, stops } = withVersions(roll(), change({ kind: 'replace', atMs: 6500 }));
  await clock.drive(run());
  expect(errorsOf(scheduler)).toEqual([]);
  expect(Math.min(stops()[1]![0]!, stops()[2]![0]!)).toBeGreaterThanOrEqual(7500 + 4000);
});

test('a node that was removed meanwhile is left out', async () => {
  const removal = change({ kind: 'remove', target: 'node:1', atMs: 6500 });
  const { clock, cluster, scheduler, run, stops } = withVersions(roll({ healAfterMs: 100 }), removal);
  await clock.drive(run());
  expect(errorsOf(scheduler)).toEqual([]);
  expect([stops().map(({ length }) => length), cluster.nodes[1]!.state]).toEqual([[1, 0, 1], 'stopped']);
});

test.each([
  ['between two steps', 6500],
  ['in the last step', 7000],
])('`all` includes a node that begins to join %s', async (_, atMs) => {
  const { clock, cluster, scheduler, run, stops } = withVersions(roll(), change({ kind: 'add', added: [2], atMs }));
  Object.assign(cluster.nodes[2]!, { isOutside: true });
  await clock.drive(run());
  expect(errorsOf(scheduler)).toEqual([]);
  expect(stops()[2]).toHaveLength(1);
});

test('other settings do not hide that no node of `all` uses the new programs', async () => {
  const { clock, cluster, scheduler, run } = withVersions(roll());
  for (const { upgrades } of cluster.nodes as unknown as { upgrades: NodeUpgrades }[]) {
    const { running } = upgrades;
    upgrades.running = async () => ({ ...(await running()), namedFolders: [`/cache/${upgrades.parameters.version}`] });
  }
  await clock.drive(run());
  expect(scheduler.outcomes[0]!.effect).toBe(
    'node 0 has a different command line, but uses no program that has changed',
  );
  expect(errorsOf(scheduler)).toEqual([expect.stringContaining('no node uses a program that has changed')]);
});

test('a node that has not joined yet gets the new values without being started', async () => {
  const { clock, cluster, run } = withVersions(roll());
  const spare = Object.assign(cluster.nodes[2]!, { isOutside: true }) as unknown as { upgrades: NodeUpgrades; log: [] };
  await clock.drive(run());
  expect([spare.upgrades.parameters, spare.log]).toEqual([{ version: '2' }, []]);
});

test('a rolling restart takes the same steps, and needs no versions', async () => {
  const { clock, scheduler, run } = setUp([roll({ kind: 'restart', parameters: {} })]);
  await clock.drive(run());
  expect(
    scheduler.outcomes.map(({ node, injectedAt, error, upgraded }) => error ?? upgraded ?? [node, injectedAt]),
  ).toEqual([
    [0, 6000],
    [2, 7900],
    [1, 9800],
  ]);
});
