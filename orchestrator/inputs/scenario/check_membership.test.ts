import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { completeManifest } from '../manifest/complete.ts';
import { load, manifest, mistakes, surroundings } from './testing/scenario.ts';

const membership = { isMember: async () => true };
const changing = { manifest: async () => ({ ...manifest, membership }) };
const group = { nodes: 2, ports: ['http'], start: () => ['server'] };
const system: System = {
  version: 1,
  name: 'kv',
  groups: { clerk: { ...group, membership }, cache: group, store: { ...group, membership } },
};
const grouped = { manifest: async () => completeManifest(system, surroundings.home) };

function scenario(faults: readonly string[], lines = '', script = 'kv/steady.ts'): string {
  const listed = faults.map((fault, place) => `{ name: f${place}, ${fault} }`).join(', ');
  return `version: 2\nid: kv-x\ntitle: X\nsystem: kv\nload: { script: ${script}, rate: 5/s, duration: 60s }\nfaults: [${listed}]\n${lines}`;
}

describe('the places of added nodes', () => {
  test('follow the first nodes, one for each injection', async () => {
    const faults = [
      'at: 9s, every: 9s, count: 2, add: node',
      'after: f0, add: node',
      'at: 40s, kill: node:6, heal_after: 1s',
    ];
    const { nodes, faults: plans } = (await load(scenario(faults), {}, changing)).scenario;
    expect([nodes, plans.map(({ added }) => added)]).toEqual([7, [[3, 4], [5, 6], undefined]]);
  });

  test('lie within their groups', async () => {
    const { nodes, groups, faults } = (await load(scenario(['at: 1s, add: clerk', 'at: 9s, add: node']), {}, grouped))
      .scenario;
    expect([nodes, groups, faults.map(({ added }) => added)]).toEqual([3, { clerk: 3, store: 3 }, [[5], [2]]]);
  });
});

test.each([
  [['at: 1s, remove: any'], 'nodes: 1', 'fault "f0" would remove the last member'],
  [['at: 1s, replace: leader'], 'nodes: 1', 'fault "f0" would replace the last member'],
  [['at: 1s, every: 5s, count: 3, remove: any'], '', 'would remove the last member'],
  [['at: 1s, remove: node:0', 'at: 9s, add: node'], 'nodes: 1', 'would remove the last member'],
  [['at: 1s, add: node', 'after: f0, remove: node:0'], 'nodes: 1', 'no mistake'],
  [['at: 1s, every: 5s, count: 5, replace: any'], 'nodes: 2', 'no mistake'],
  [['at: 1s, remove: all'], '', 'remove needs a single node'],
  [['at: 1s, add: leader'], '', 'add takes the group that grows, not "leader": expected node'],
  [['at: 1s, add: node'], 'nodes: 7', '8 nodes: kv can have 1 to 7'],
  [['at: 1s, replace: any, heal_after: 2s'], '', 'replace is over when the change is complete'],
  [['at: 1s, remove: any, as: ded'], '', 'expected planned, dead'],
  [['at: 1s, kill: any, heal_after: never', 'after: f0, replace: same'], '', '`as: dead` kills and removes a node'],
])('%j with "%s": %s', async (faults, lines, message) => {
  expect(await mistakes(scenario(faults, lines), {}, changing)).toContain(message);
});

test.each([
  ['at: 1s, every: 5s, count: 2, remove: clerk:any', 'would remove the last member'],
  ['at: 1s, replace: cache:0', 'the group cache has no `membership`'],
  ['at: 1s, add: clerks', 'expected node, clerk, cache, store'],
  ['at: 1s, replace: clerk:1', 'no mistake'],
])('in groups, %s: %s', async (fault, message) => {
  expect(await mistakes(scenario([fault]), {}, grouped)).toContain(message);
});

test('`membership.faults` limits the changes', async () => {
  const membership = { isMember: async () => true, faults: ['replace' as const] };
  const limited = { manifest: async () => ({ ...manifest, membership }) };
  expect(await mistakes(scenario(['at: 1s, replace: any']), {}, limited)).toBe('no mistake');
  expect(await mistakes(scenario(['at: 1s, add: node']), {}, limited)).toContain('needs "add" in `membership.faults`');
});

test('a script that cannot follow the members is refused', async () => {
  const bare = {
    ...changing,
    home: join(surroundings.home, 'orchestrator/testing/bare'),
    loadScripts: () => ['steady.ts'],
  };
  const said = (fault: string) => mistakes(scenario([fault], '', 'steady.ts'), {}, bare);
  expect(await said('at: 1s, remove: any')).toContain('steady.ts would send to nodes that are not members');
  expect(await said('at: 1s, replace: any')).toBe('no mistake');
});
