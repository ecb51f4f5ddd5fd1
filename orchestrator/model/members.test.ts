import { expect, test } from '@jest/globals';
import { memberLabels } from './members.ts';
import { describeFaultRecord } from './record.ts';

const container = (name: string, service: string) => ({ name, log: `logs/container-${service}.log` });

test('a container has the name of its service, and a number only among replicas', () => {
  const members = [container('node 0', 'api'), container('node 1', 'api-replica-2'), container('db', 'db')];
  expect(memberLabels({ nodes: [{}, {}], members })).toEqual(['api:0', 'api:1', 'db']);
  expect(memberLabels({ nodes: [{ log: 'logs/container-api.log' }] })).toEqual(['api']);
});

test('a member has the name of its group, and a plain node its number', () => {
  const members = ['node 0', 'node 1', 'node 2', 'db 0', 'nats 0', 'nats 1'].map((name) => ({ name }));
  const servers = ['db', 'nats 0', 'nats 1'];
  const nodes = [{ group: 'writer' }, { group: 'reader' }, { group: 'reader' }];
  expect(memberLabels({ nodes, members })).toEqual(['writer', 'reader 0', 'reader 1', ...servers]);
  expect(memberLabels({ nodes: [{}, {}, {}], members })).toEqual(['node 0', 'node 1', 'node 2', ...servers]);
  expect(memberLabels({ nodes: [{}] })).toEqual(['node 0']);
});

test('a fault names the members that it struck, unless its target does', () => {
  const kill = { name: 'dies', kind: 'kill', target: 'any' } as const;
  const labels = ['api:0', 'api:1'];
  expect(describeFaultRecord({ ...kill, node: 1 }, labels)).toBe('kill any (api:1)');
  expect(describeFaultRecord({ ...kill, target: 'api:1', node: 1 }, labels)).toBe('kill api:1');
  expect(describeFaultRecord({ ...kill, groups: [[0], [1]] }, labels)).toBe('kill any (api:0 | api:1)');
  expect(describeFaultRecord({ ...kill, nodes: [0, 1] }, ['node 0', 'node 1'])).toBe('kill any (nodes 0, 1)');
});
