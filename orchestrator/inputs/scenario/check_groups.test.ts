import { expect, test } from '@jest/globals';
import tiers from '../../testing/tiers/system.ts';
import { completeManifest } from '../manifest/complete.ts';
import { withConnection } from '../manifest/connected.ts';
import { load, mistakes } from './testing/scenario.ts';

/** Three controllers that take no load, a primary and two routers. */
const manifest = withConnection(completeManifest({ ...tiers, name: 'kv' }, import.meta.dirname), '');
const own = { manifest: async () => manifest };
const scenario = (more: string) => `version: 2
id: x
title: X
system: kv
load: { script: kv/steady.ts, profile: steady, rate: 1/s, duration: 60s }
criteria: [{ alert: others, not_judged: not here }, { alert: KvNoLeader, expect: silent }]
${more}
`;
const fault = (text: string) => `faults: [{ name: f, at: 1s, heal_after: 1s, ${text} }]`;

test('the sizes of the groups give the number of nodes, and the positions in a partition', async () => {
  const text = scenario(
    `groups: { router: 3 }\n${fault('partition: [[router, controller:0], [primary, controller]]')}`,
  );
  const { nodes, faults } = (await load(text, {}, own)).scenario;
  expect(nodes).toBe(4);
  expect(faults[0]!.groups).toEqual([{ nodes: [1, 2, 3, 4] }, { nodes: [0, 4, 5, 6] }]);
});

test.each(['controller', 'controller:2', 'controller:leader', 'controller:majority', 'router:any', 'primary:0'])(
  '%s is a target',
  async (target) => expect(await mistakes(scenario(fault(`kill: ${target}`)), {}, own)).toBe('no mistake'),
);

test.each([
  ['groups: { router: 0 }', 'router'],
  ['groups: { ruoter: 1 }', 'kv has no group "ruoter": expected controller, primary, router'],
  ['groups: { controller: 50 }', '50 servers of controller: kv can have 1 to 9'],
  ['nodes: 1', '0 nodes of router: kv can have 1 to 9'],
  ['nodes: 3\ngroups: { router: 3 }', 'router should have 3 nodes, but `nodes` gives it 2'],
  [fault('kill: controller:3'), 'controller:3 does not exist: controller has controller:0 to controller:2'],
  [fault('kill: controller:laeder'), 'did you mean "leader"?'],
  [fault('kill: primary:minority'), 'primary has too few nodes for primary:minority'],
  [fault('partition: [[router], [primary]]'), 'controller:0, controller:1, controller:2 missing'],
  [fault('partition: [[routers], [primary, controller]]'), 'unknown member "routers"'],
])('%s is refused', async (more, message) => {
  expect(await mistakes(scenario(more), {}, own)).toContain(message);
});

test('two groups make a pair', async () => {
  const { faults } = (await load(scenario(fault('partition: [router, controller:1]')), {}, own)).scenario;
  expect(faults[0]).toMatchObject({ containers: [1, 2], peers: [4] });
});

test('a sidecar is named as a group is, and takes only the faults of a process', async () => {
  const router = { ...manifest.groups!.router!, sidecars: { exporter: manifest.start! } };
  const withSidecar = { manifest: async () => ({ ...manifest, groups: { ...manifest.groups, router } }) };
  const { faults } = (await load(scenario(fault('kill: exporter:any')), {}, withSidecar)).scenario;
  expect(faults[0]).toMatchObject({ sidecar: 'exporter', candidates: [1, 2] });
  expect(await mistakes(scenario(fault('kill: exporter:2')), {}, withSidecar)).toContain(
    'exporter has exporter:0 to exporter:1',
  );
  expect(await mistakes(scenario(fault('partition: exporter')), {}, withSidecar)).toContain('exporter is a sidecar');
});

test('a restart needs `heal_after` unless it rolls', async () => {
  const restart = (rolls: boolean) =>
    scenario(`faults: [{ name: f, at: 1s, restart: router, one_at_a_time: ${rolls} }]`);
  expect((await load(restart(true), {}, own)).scenario.faults[0]!.roll).toMatchObject({ isOneByOne: true, count: 2 });
  expect(await mistakes(restart(false), {}, own)).toContain('the fault lasts 0s');
});
