import { describe, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { Prng } from '../../../basics/prng.ts';
import type { Restrictions } from '../capabilities.ts';
import { fakeManifest, learntCapabilities, METHODS } from '../testing/fake_search.ts';
import { designOf, holdMsFor, type Stage, stepsText } from './experiment.ts';
import { listExperiments } from './experiments.ts';
import { drawRace } from './races.ts';
import { setupsOf } from './setups.ts';

const spaceOf = (fields: Partial<System> = {}, restrictions: Restrictions = {}, methods = METHODS) =>
  learntCapabilities(fakeManifest(fields), restrictions, methods).space();
const USUAL = listExperiments(spaceOf(), true);
const textsOf = (stage: Stage, list = USUAL) =>
  list.filter((experiment) => experiment.stage === stage).map(({ steps }) => stepsText(steps));
const kindsOf = (list = USUAL) => [...new Set(list.flatMap(({ steps }) => steps.map(({ kind }) => kind)))].sort();

test('every kind of fault strikes the leader and a follower by itself', () => {
  const singles = textsOf('singles').map((text) => text.replace(/ \(.*/, ''));
  expect(kindsOf()).toHaveLength(11);
  for (const kind of kindsOf()) expect(singles).toEqual(expect.arrayContaining([`${kind} leader`, `${kind} follower`]));
});

test('a single server of a group is struck, and so is the whole group', () => {
  const group = { ports: ['client'], start: () => ['false'] };
  const groups = {
    controller: { ...group, nodes: 3 },
    broker: { ...group, nodes: 1, connect: fakeManifest().connect! },
  };
  const fields = { groups, start: undefined, connect: undefined, ports: undefined } as unknown as System;
  const singles = textsOf('singles', listExperiments(spaceOf(fields, { faults: ['kill'] }), false));
  expect(singles).toEqual(['kill any', 'kill controller:any', 'kill controller']);
});

test('a node stays away only in a system that replaces its leader, and never two', () => {
  expect(textsOf('singles')).toContain('kill leader for good');
  expect(textsOf('triples')).toContain('pause follower, meanwhile partition other, then kill leader for good');
  expect(USUAL.filter(({ steps }) => steps.filter(({ stays }) => stays).length > 1)).toEqual([]);
  expect(listExperiments(spaceOf(), false).some(({ steps }) => steps.some(({ stays }) => stays))).toBe(false);
});

test('after a fault on a follower, that node crashes alone before all do', () => {
  const rankOf = (text: string) => USUAL.find(({ steps }) => stepsText(steps) === text)!.rank;
  expect(rankOf('pause follower, then kill same')).toBeLessThan(rankOf('pause follower, then kill all'));
  expect(rankOf('pause leader, then kill all')).toBeLessThan(rankOf('pause leader, then kill same'));
});

test('a fault outlasts an election, and the next waits for the recovery', () => {
  const pair = USUAL.find(({ steps }) => stepsText(steps) === 'partition leader, then kill all')!;
  expect([holdMsFor(500), holdMsFor(6000)]).toEqual([4000, 11_000]);
  expect(designOf(pair, 11_000)).toMatchObject({
    endsEarly: true,
    faults: [
      { name: 'partition-1', lastsMs: 11_000, calmMs: 500 },
      { follows: 'partition-1', lastsMs: 200, calmMs: 500 },
    ],
  });
});

describe('faults that a correct system need not survive', () => {
  test('are off', () => expect(kindsOf().join()).not.toMatch(/operate|corrupt_file/));

  test('are on if the manifest names them, and --faults overrides that', () => {
    const fields: Partial<System> = { search: { faults: ['kill', 'operate'] } };
    expect(textsOf('singles', listExperiments(spaceOf(fields), true))).toContain('operate leader (as promote)');
    expect(kindsOf(listExperiments(spaceOf(fields, { faults: ['corrupt_file'] }), true))).toEqual(['corrupt_file']);
  });
});

test('one node gets no fault of the network, and the machine none that it cannot inject', () => {
  const capabilities = learntCapabilities(fakeManifest(), { nodes: 1 });
  capabilities.exclude([{ kind: 'disk_full', reason: 'needs root' }]);
  capabilities.excludeCrashPoints('needs Linux');
  const kinds = kindsOf(listExperiments(capabilities.space(), false));
  expect(kinds).toEqual(['disk_stall', 'kill', 'pause', 'power_failure', 'restart']);
});

test('parameters take the declared values, unless --set fixes them', () => {
  const fields = {
    parameters: { cache: 'off', quota: '1', mode: 'a' },
    search: { parameters: { cache: ['off', 'on', 'half'], quota: ['9'], mode: ['a', 'b'] } },
  };
  const values = setupsOf(spaceOf(fields, { set: { mode: 'c' } })).map(({ parameters }) =>
    Object.values(parameters).join(),
  );
  expect([...new Set(values)]).toEqual(['off,9,c', 'on,9,c', 'half,9,c']);
});

test('a system of one or two nodes is not tried with more', () => {
  expect([spaceOf({ nodes: 1 }).sizes, spaceOf({ nodes: 2 }).sizes]).toEqual([[1], [2, 1]]);
});

test('an experiment that begins with an earlier release has only the faults that this claims to survive', () => {
  const space = spaceOf({
    parameters: { version: '2' },
    search: ({ version }) => ({
      faults: version === '2' ? ['kill', 'pause', 'upgrade'] : ['kill'],
      upgrades: [{ from: { version: '1' } }],
    }),
  });
  const earlier = listExperiments(space, true).filter(({ setup }) => setup.parameters.version === '1');
  expect(kindsOf(earlier)).toEqual(['kill', 'upgrade']);
});

test('a race has no fault that the system does not claim to survive with its parameters', () => {
  const space = spaceOf({
    parameters: { sync: 'on' },
    search: ({ sync }) => ({
      parameters: { sync: ['on', 'off'] },
      faults: sync === 'on' ? ['power_failure'] : ['kill'],
    }),
  });
  const races = Array.from({ length: 12 }, (_, number) => drawRace(space, number, 1000, new Prng(number)).design);
  expect(races.filter(({ parameters }) => parameters.sync === 'off')).toEqual([]);
});

describe('transactions', () => {
  const calls = [...METHODS.calls, 'transaction', 'openAccount', 'transfer', 'readBalances'];
  const claimed = spaceOf({ claims: { isolation: 'serializable' } }, {}, { ...METHODS, calls });

  test('need a claim of isolation, and then come first', () => {
    expect(setupsOf(spaceOf({}, {}, { ...METHODS, calls }))[0]!.load.workload).toBe('set');
    expect(setupsOf(claimed)[0]!.load.workload).toBe('list-append');
  });

  test('of a bank go to the leader, with many accounts and few clients', () => {
    const { load } = setupsOf(claimed).find((setup) => setup.load.workload === 'bank')!;
    expect(load).toMatchObject({ sendTo: 'leader', keys: 20, clients: 4 });
  });

  test('race without a fault and without a limit', () => {
    const { load, faults } = drawRace(claimed, 0, 1000, new Prng(1)).design;
    expect([load.workload, load.rate, faults]).toEqual(['list-append', undefined, []]);
  });
});
