import { describe, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { defaultNodes, groupCounts, membersOf } from '../../model/groups.ts';
import { completeManifest } from './complete.ts';
import { manifestProblems } from './schema.ts';

const HOME = import.meta.dirname;
const group = (more: object = {}) => ({ nodes: 2, ports: ['http'], start: () => ['server'], ...more });
const connect = () => ({});
const system = (groups: object, top: object = {}) => ({ version: 1, name: 'x', groups, ...top }) as System;

function names(groups: object, top?: object): string[] {
  expect(manifestProblems(system(groups, top), HOME)).toEqual([]);
  const manifest = completeManifest(system(groups, top), HOME);
  return membersOf(manifest, { count: manifest.nodes.default }).map(({ name, group }) => `${name} (${group.name})`);
}

describe('the nodes are', () => {
  test('the groups with `connect`, wherever they stand', () => {
    expect(names({ a: group({ connect }), b: group({ nodes: 1 }), c: group({ connect, nodes: 1 }) })).toEqual([
      'node 0 (a)',
      'node 1 (a)',
      'node 2 (c)',
      'b 0 (b)',
    ]);
  });

  test('the last group if none has it, or those of the `start` at the top', () => {
    const one = group({ nodes: 1 });
    expect(names({ a: one, b: one })).toEqual(['node 0 (b)', 'a 0 (a)']);
    expect(names({ a: one }, one)).toEqual(['node 0 (node)', 'a 0 (a)']);
  });
});

test('a group may be named `constructor`, and has its default size if a scenario gives only that of another', () => {
  const manifest = completeManifest(system({ constructor: group({ connect }), b: group({ connect }) }), HOME);
  expect(defaultNodes(manifest, { b: 3 })).toBe(5);
  expect([...groupCounts(manifest, { count: 5, groups: { b: 3 } }).values()]).toEqual([2, 3]);
  expect(manifest.groups!['toString' as string]).toBeUndefined();
});

test('each number of nodes that the manifest allows leaves the last group within its range', () => {
  const last = group({ connect, nodes: { default: 2, min: 1, max: 4 } });
  const { nodes } = completeManifest(system({ a: group({ connect, nodes: 3 }), last }), HOME);
  expect(nodes).toEqual({ default: 5, min: 4, max: 7 });
});

test('a group gets its own user and ports, and all places by group', () => {
  const start: NonNullable<System['groups']>[string]['start'] = (node, { groups }) => ['b', node.id, groups.a![0].host];
  const { groups } = completeManifest(system({ a: group(), b: group({ start, user: 'own' }) }, { user: 'all' }), HOME);
  const place = (group: string, id: number) => ({ index: 0, id, group, host: group, ports: {}, dataDirectory: '' });
  const plan = { nodes: [place('b', 0)], backing: [place('a', 1)], sharedDirectory: '', tools: {} };
  expect(groups!.b!.start!(plan.nodes[0]!, plan)).toMatchObject({ arguments: ['0', 'a'], user: 'own' });
  expect(groups!.a!.start!(plan.backing[0]!, plan).user).toBe('all');
  expect(groups!.a!.ports[0]!.first).not.toBe(groups!.b!.ports[0]!.first);
});

test.each<[object, object, string]>([
  [{}, {}, '`groups` is empty'],
  [{ a: group({ nodes: 0 }) }, {}, '`groups.a.nodes` is 0: expected a whole number from 1 to 99'],
  [{ a: group({ nodes: undefined }) }, {}, '`groups.a` has no field "nodes"'],
  [{ a: group({ nodes: { default: 1, min: 2, max: 3 } }) }, {}, '`groups.a.nodes` is min 2, default 1, max 3'],
  [{ a: group(), b: group({ start: undefined }) }, {}, 'either all groups have `start`, or none'],
  [{ a: group({ start: undefined, user: 'x' }) }, {}, '`groups.a.user`, which needs `start`'],
  [{ a: group({ start: undefined }) }, { elsewhere: { targets: ['http://a:1'] } }, 'expected 2 of a'],
  [{ leader: group() }, {}, 'that no other target uses'],
  [{ a: group({ takesLoad: false }) }, {}, 'no group takes load'],
  [{ a: group() }, { nodes: 3 }, 'it has `nodes` as well as `groups`: move it into the group'],
  [{ a: group() }, { links: { port: 'http' } }, 'it has both `groups` that take load and `links`'],
  [{ a: group({ links: { nodes: 'http' } }) }, {}, '`groups.a.links`, which needs a group that takes no load'],
  [{ a: group({ links: { nodes: 'htp' } }), b: group() }, {}, '`groups.a.links.nodes` is "htp"'],
  [{ a: group({ connect }), b: group({ takesLoad: true }) }, {}, 'every group that takes load needs it: add it to b'],
  [{ a: group({ metrics: { path: '/m', port: 'htp' } }) }, {}, 'did you mean "http"?'],
])('a mistake in groups is named: %j %j', (groups, top, message) => {
  expect(manifestProblems(system(groups, top), HOME).join('\n')).toContain(message);
});
