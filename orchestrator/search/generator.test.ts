import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { allFaults, countRounds, type Design, periodMs, roundLengthMs } from './design.ts';
import { Generator } from './generator.ts';
import { Sampler } from './sampler.ts';
import { fakeManifest, learntCapabilities, METHODS } from './testing/fake_search.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

function drawn(count: number, seed = 1, capabilities = learntCapabilities()): Design[] {
  const generator = new Generator(seed);
  return Array.from({ length: count }, () => generator.next(capabilities.space())!);
}

const distinct = <T>(values: readonly T[]) => [...new Set(values)].sort();
const kindsOf = (designs: readonly Design[]) => distinct(designs.flatMap(allFaults).map(({ kind }) => kind));

test('a pool is drawn empty before it is filled again', () => {
  const sampler = new Sampler(new Prng(1));
  const draw = () =>
    sampler.draw('letter', [
      ['a', 3],
      ['b', 1],
      ['c', 2],
    ]);
  for (const _ of SEEDS) expect(Array.from({ length: 6 }, draw).sort().join('')).toBe('aaabcc');
});

test('a seed gives the same trials, and another seed others', () => {
  expect(drawn(20, 7)).toEqual(drawn(20, 7));
  expect(drawn(20, 7)).not.toEqual(drawn(20, 8));
});

test.each(SEEDS)('seed %d soon tries each workload, operation and fault', (seed) => {
  const designs = drawn(15, seed);
  expect(distinct(designs.slice(0, 2).map(({ load }) => load.workload))).toEqual(['register', 'set']);
  const operations = designs.flatMap(({ load }) => Object.keys(load.mix ?? {}));
  expect(distinct(operations)).toEqual(['batch', 'compare_and_set', 'read', 'scan', 'write']);
  expect(kindsOf(designs)).toHaveLength(10);
});

describe('over many trials', () => {
  const designs = drawn(300);
  const faults = designs.flatMap((design) => design.faults);

  test('every target, size and number of faults comes up', () => {
    const targets = designs.flatMap(allFaults).map(({ target }) => target);
    expect(distinct(targets)).toEqual(['all', 'any', 'follower', 'leader', 'majority', 'minority', 'same']);
    expect(distinct(designs.map(({ nodes }) => nodes))).toEqual([1, 3, 5]);
    expect(distinct(designs.map((design) => design.faults.length))).toEqual([0, 1, 2, 3]);
  });

  test('faults last from 100 ms to beyond a fail-over, and some end in a crash of their node', () => {
    expect(faults.map(({ lastsMs }) => lastsMs)).toEqual(expect.arrayContaining([100, 15_000]));
    expect(faults.some(({ followUp, lastsMs }) => followUp?.target === 'same' && followUp.waitMs < lastsMs)).toBe(true);
  });

  test('every round ends within the load, and every mix writes', () => {
    for (const { faults: own, durationMs, load } of designs) {
      for (const fault of own)
        expect(fault.atMs + (countRounds(fault, durationMs) - 1) * periodMs(fault) + roundLengthMs(fault)).toBeLessThan(
          durationMs,
        );
      expect(Object.keys(load.mix!).join()).toMatch(/write|batch|compare_and_set/);
    }
  });
});

describe('faults that a correct system need not survive', () => {
  test('are off', () => {
    expect(kindsOf(drawn(100)).join()).not.toMatch(/operate|corrupt_file/);
  });

  test('are on if the manifest names them, and --faults overrides that', () => {
    const manifest = fakeManifest({ search: { faults: ['kill', 'operate'] } });
    const designs = drawn(30, 1, learntCapabilities(manifest));
    expect(kindsOf(designs)).toEqual(['kill', 'operate']);
    expect(designs.flatMap(allFaults).find(({ kind }) => kind === 'operate')!.settings).toEqual({ as: 'promote' });
    expect(kindsOf(drawn(30, 1, learntCapabilities(manifest, { faults: ['corrupt_file'] })))).toEqual(['corrupt_file']);
  });
});

test('one node gets no fault of the network, and the machine none that it cannot inject', () => {
  const capabilities = learntCapabilities(fakeManifest(), { nodes: 1 });
  capabilities.exclude([{ kind: 'disk_full', reason: 'needs root' }]);
  expect(kindsOf(drawn(50, 1, capabilities))).toEqual(['disk_stall', 'kill', 'pause', 'power_failure', 'restart']);
  expect(capabilities.leftOut()).toContain('disk_full: needs root');
});

test('parameters take the declared values, unless --set fixes them', () => {
  const manifest = fakeManifest({
    parameters: { cache: 'off', quota: '1', mode: 'a', other: 'x' },
    search: { parameters: { cache: ['off', 'on'], quota: ['9'], mode: ['a', 'b'] } },
  });
  const capabilities = learntCapabilities(manifest, { set: { mode: 'c' } });
  const designs = [new Generator(1).plain(capabilities.space()), ...drawn(10, 1, capabilities)];
  expect(distinct(designs.map(({ parameters }) => Object.values(parameters).join()))).toEqual([
    'off,9,c,x',
    'on,9,c,x',
  ]);
});

test('transactions need a claim of isolation, and then come first', () => {
  const methods = { ...METHODS, calls: [...METHODS.calls, 'transaction'] };
  const first = (capabilities: ReturnType<typeof learntCapabilities>) =>
    new Generator(1).plain(capabilities.space()).load.workload;
  const unclaimed = learntCapabilities(fakeManifest(), {}, methods);
  expect(first(unclaimed)).toBe('set');
  expect(unclaimed.leftOut()).toContain('workload list-append: the manifest has no `claims.isolation`');
  expect(first(learntCapabilities(fakeManifest({ claims: { isolation: 'serializable' } }), {}, methods))).toBe(
    'list-append',
  );
});

test('transactions often run without a fault, and always both read and append', () => {
  const manifest = fakeManifest({ claims: { isolation: 'serializable' } });
  const designs = drawn(17, 1, learntCapabilities(manifest, {}, { ...METHODS, calls: ['transaction'] }));
  expect(designs.filter(({ faults }) => faults.length === 0)).toHaveLength(6);
  expect(designs.every(({ load }) => load.mix!.mixed! > 0 && load.clients! >= 4)).toBe(true);
});

test('a system of one or two nodes is not tried with more', () => {
  expect(learntCapabilities(fakeManifest({ nodes: 1 })).space().sizes).toEqual([1]);
  expect(learntCapabilities(fakeManifest({ nodes: 2 })).space().sizes).toEqual([2, 1]);
  expect(learntCapabilities(fakeManifest({ nodes: { default: 3, min: 3, max: 3 } })).space().sizes).toEqual([3]);
});
