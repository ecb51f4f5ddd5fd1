import { expect, test } from '@jest/globals';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { ANYWHERE, type Place } from '../model/capabilities.ts';
import type { Dependencies } from '../model/dependencies.ts';
import { type Choice, deriveRows } from './experiments.ts';
import { rowName } from './row_kinds.ts';

const FOUND: Dependencies = {
  tested: ['api'],
  names: ['db'],
  others: [{ name: 'worker', reason: 'nothing calls it' }],
  budgeted: ['api', 'worker'],
  livenessMs: () => 34_000,
  targetOf: (name) => name,
};
const WITHOUT_ROLLOUTS = { ...ANYWHERE, abilities: { ...ANYWHERE.abilities, rollouts: 'it has no pods' } };

function derived(choice: Partial<Choice>, place: Place = ANYWHERE) {
  const manifest = { name: 'shop', faults: ['kill', 'pause', 'restart'], ports: [], dependencies: () => FOUND };
  const base = { manifest, scenario: { nodes: 2, load: {} } } as unknown as LoadedScenario;
  return deriveRows({ base, place, deployment: { from: 'main' } }, { isOfDependencies: false, ...choice });
}

test('rolls out the tested service, and evicts it and all that has a budget', () => {
  expect(derived({ only: ['rollout', 'evict'] }).rows.map(rowName)).toEqual([
    'api-rollout',
    'api-evict',
    'worker-evict',
  ]);
});

test('mentions these rows without Kubernetes only if they are asked for', () => {
  expect(JSON.stringify(derived({}, WITHOUT_ROLLOUTS))).not.toMatch(/rollout|evict/);
  expect(derived({ only: ['load', 'rollout'] }, WITHOUT_ROLLOUTS).leftOut).toEqual([
    { name: 'api-rollout', reason: 'it has no pods' },
  ]);
});

test('names the permission that a row lacks, and plans the others', () => {
  const { rows, leftOut } = derived({}, { ...ANYWHERE, withheld: [{ faults: ['evict'], reason: 'you may not' }] });
  expect(leftOut).toContainEqual({ name: 'api-evict', reason: 'you may not' });
  expect(rows.map(rowName)).toContain('api-rollout');
});

test('looks for no leaks in members that it cannot measure', () => {
  const remote = { ...ANYWHERE, abilities: { ...ANYWHERE.abilities, local: 'the load runs in a pod' } };
  expect(derived({}, remote).leftOut.map(({ name }) => name)).toContain('growth');
  expect(derived({}).rows.map(rowName)).toContain('growth');
});

test('keeps a dependency down for longer than the liveness probes wait, unless the user says how long', () => {
  const only = ['db-pause', 'db-kill'];
  expect(derived({ only }).rows.map(({ faultMs }) => faultMs)).toEqual([undefined, 34_000]);
  expect(derived({ only, faultFor: 5000 }).rows.map(({ faultMs }) => faultMs)).toEqual([undefined, undefined]);
});
