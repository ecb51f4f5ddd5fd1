import { expect, test } from '@jest/globals';
import type { Claims } from '../../../api/system.ts';
import { checkPromises, claimsOf, searchSpaceOf, upgradesOf } from './claims.ts';
import { manifestProblems } from './schema.ts';

const SYSTEM = { version: 1, name: 'db', parameters: { level: 'serializable', sync: 'on' } };
const byLevel = { ...SYSTEM, claims: ({ level }: Record<string, string>) => ({ isolation: level }) as Claims };
const problems = (fields: object) => manifestProblems({ ...SYSTEM, ...fields }, import.meta.dirname);

test('claims and search may be objects or functions of the parameters', () => {
  const search = { workloads: ['set'], faults: ['kill', 'power_failure'], parameters: { sync: ['on', 'off'] } };
  expect(problems({ ...byLevel, search })).toEqual([]);
  expect(claimsOf(byLevel)).toEqual({ isolation: 'serializable' });
  expect(claimsOf(byLevel, { level: 'read-committed' })).toEqual({ isolation: 'read-committed' });
  expect(searchSpaceOf({ ...SYSTEM, search })).toEqual(search);
  expect([claimsOf(SYSTEM), searchSpaceOf(SYSTEM)]).toEqual([{}, {}]);
});

test.each<[object, string]>([
  [{ claims: { isolation: 'serialisable' } }, 'did you mean "serializable"?'],
  [{ claims: { orderd: true } }, 'unknown field "orderd" in `claims` — did you mean "ordered"?'],
  [{ claims: 'serializable' }, '`claims` is "serializable": expected a function (parameters) => claims, or an object'],
  [{ claims: () => ({ ordered: 'yes' }) }, '`claims.ordered` is "yes": expected true or false'],
  [{ claims: () => {} }, '`claims` returns nothing: expected an object'],
  [{ claims: async () => ({}) }, '`claims` returns a promise: expected an object'],
  [{ search: () => JSON.parse('') }, '`search` failed: Unexpected end of JSON input'],
  [{ search: { workloads: [] } }, '`search.workloads` has 0 entries: expected at least 1'],
  [{ search: { workloads: ['sett'] } }, 'did you mean "set"?'],
  [{ search: { faults: ['power-failure'] } }, 'did you mean "power_failure"?'],
  [{ search: { parameters: { sync: [1] } } }, '`search.parameters.sync[0]` is 1: expected a quoted string'],
  [{ search: { parameters: { synk: ['on'] } } }, '`search.parameters`: unknown parameter "synk": db has level, sync'],
  [{ search: { mix: { sett: ['write'] } } }, '`search.mix`: unknown workload "sett"'],
  [{ search: { mix: { queue: ['tak'] } } }, 'did you mean "take"?'],
  [{ search: { upgrades: [{ from: {} }] } }, '`from` is empty'],
  [{ search: { upgrades: [{ from: { synk: 'on' } }] } }, '`search.upgrades.0.from`: unknown parameter "synk"'],
  [{ search: { upgrades: [{ from: { sync: 'on' }, to: { sync: 'on' } }] } }, '`to` changes nothing'],
])('refuses %j', (fields, message) => {
  expect(problems(fields)).toEqual([expect.stringContaining(message)]);
});

test('a claim that is wrong only for the values of a run names them', async () => {
  await checkPromises(byLevel, { level: 'read-committed' });
  await expect(checkPromises(byLevel, { level: 'high' })).rejects.toThrow(
    'the manifest of db, with level=high: `claims.isolation` is "high": expected read-uncommitted or',
  );
});

test('an upgrade without `to` leads to the values of the search, unless it starts from them', () => {
  const system = { ...SYSTEM, search: { upgrades: [{ from: { sync: 'off' } }] } };
  expect(upgradesOf(system)).toEqual([{ from: { sync: 'off' }, to: { sync: 'on' }, reversible: false }]);
  expect(upgradesOf(system, { sync: 'off' })).toEqual([]);
});
