import { expect, test } from '@jest/globals';
import { lackOf } from './in_run.ts';

const manifest = {};
const bare = { calls: [], state: false, role: false, operations: [] };
const full = { calls: [], state: false, role: true, operations: ['promote'] };
const kill = (target: string) => ({ name: 'x', kind: 'kill' as const, target, parameters: {} });
const operate = (as: string) => ({ name: 'x', kind: 'operate' as const, target: 'any', parameters: { as } });

test('a fault that targets a role needs `role`', () => {
  expect(lackOf(kill('followers'), manifest, [bare])).toMatch('targets followers, but the connection has no `role`');
  expect(lackOf(kill('leader'), manifest, [full])).toBeUndefined();
  expect(lackOf(kill('any'), manifest, [bare])).toBeUndefined();
});

test('an operation must be one of a connection, or of the manifest', () => {
  expect(lackOf(operate('promot'), manifest, [full])).toMatch('runs "promot", but the operations are promote');
  expect(lackOf(operate('promote'), manifest, [bare])).toMatch('the connection has no `operations`');
  expect(lackOf(operate('promote'), manifest, [bare, full])).toBeUndefined();
  expect(lackOf(operate('resync'), { operations: { resync: async () => {} } }, [bare])).toBeUndefined();
});
