import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { identitiesOf } from '../../members/addresses.ts';
import { atTargets } from './targets.ts';

const ports = [
  { name: 'http', first: 1 },
  { name: 'metrics', first: 2 },
];
const at = async (change: Partial<SystemManifest>, targets: string[]) =>
  atTargets({ name: 'x', ports, start: () => ({ command: 'x' }), ...change } as SystemManifest, targets);

test('targets take the place of `start`, and the hooks stay', async () => {
  const pause = async () => {};
  const moved = await at({ elsewhere: { targets: ['http://old:1'], pause } }, ['http://a:1']);
  expect(moved.start).toBeUndefined();
  expect(moved.elsewhere).toEqual({ targets: ['http://a:1'], pause });
});

test('an address that is none is refused, and one whose metrics nobody can find', async () => {
  await expect(at({}, ['a:1', 'http://b:1/?key'])).rejects.toThrow(
    '--targets: "a:1", "http://b:1/?XXX": expected base URLs such as http://10.0.0.1:2379, without `?` or `#`, and with a user and a password percent-encoded, separated by commas',
  );
  // What is refused because of a password does not show it; addresses are kept in run.json and in reports.
  await expect(at({}, ['http://me:s3cret%@a:1'])).rejects.toThrow(
    '--targets: "http://REDACTEDXX@a:1": expected base URLs',
  );
  await expect(at({}, ['http://a:1', 'http://b:1', 'http://a:1/'])).rejects.toThrow(
    '--targets: http://a:1 appears twice: list each node once',
  );
  await expect(at({ metrics: { path: '/m', port: 'metrics' } }, ['http://a:1'])).rejects.toThrow(
    '--targets: the metrics of http://a:1 are on its port "metrics", whose number is missing',
  );
});

test('with groups, the targets are the one that takes load', async () => {
  const group = (takesLoad: boolean) => ({ takesLoad, ports, nodes: { default: 3, min: 3, max: 3 } });
  const moved = await at({ groups: { controller: group(false), broker: group(true) } }, ['http://a:1']);
  expect(moved.groups).toEqual({ broker: { ...group(true), nodes: { default: 1, min: 1, max: 1 } } });
  expect(identitiesOf(moved, moved.elsewhere!)[0]!.address.place).toMatchObject({ group: 'broker', id: 0 });
  await expect(at({ groups: { a: group(true), b: group(true) } }, ['http://a:1'])).rejects.toThrow('a and b take load');
});
