import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { callOf, chainsOf, type Design, TAIL_MS } from './design.ts';
import { Forecast } from './draw/forecast.ts';
import { Observations } from './draw/observations.ts';
import { Sampler } from './draw/sampler.ts';
import { Generator, type Strategy } from './generator.ts';
import { fakeManifest, learntCapabilities, METHODS } from './testing/fake_search.ts';
import { HEALTHY } from './testing/healthy_trial.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

function drawn(
  count: number,
  seed = 1,
  capabilities = learntCapabilities(),
  shown = {},
  strategy?: Strategy,
): Design[] {
  const generator = new Generator(seed, strategy);
  generator.learn(generator.plain(capabilities.space()), { ...HEALTHY, ...shown });
  return Array.from({ length: count }, () => generator.next(capabilities.space())!);
}

const distinct = <T>(values: readonly T[]) => [...new Set(values)].sort();
const kindsOf = (designs: readonly Design[]) =>
  distinct(designs.flatMap(({ faults }) => faults).map(({ kind }) => kind));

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
  expect(kindsOf(designs)).toHaveLength(11);
});

test('transfers go to the leader, and other writes also to any node', () => {
  const calls = [...METHODS.calls, 'openAccount', 'transfer', 'readBalances'];
  const designs = drawn(30, 1, learntCapabilities(fakeManifest(), {}, { ...METHODS, calls }));
  const routes = (name: string) => distinct(designs.flatMap(({ load }) => (load.workload === name ? load.sendTo : [])));
  expect([routes('bank'), routes('set')]).toEqual([['leader'], ['any', 'leader']]);
});

test('a bank has few accounts for races, and many accounts and few clients under faults', () => {
  const calls = [...METHODS.calls, 'openAccount', 'transfer', 'readBalances'];
  const designs = drawn(60, 1, learntCapabilities(fakeManifest(), {}, { ...METHODS, calls }));
  const loads = (hasFaults: boolean) =>
    designs.flatMap(({ load, faults }) => (load.workload === 'bank' && faults.length > 0 === hasFaults ? load : []));
  expect(distinct(loads(false).map(({ keys }) => keys))).toEqual([3, undefined]);
  expect(distinct(loads(true).map(({ keys, clients }) => [keys, clients].join()))).toEqual(['20,4']);
  const calm = drawn(20, 1, learntCapabilities(fakeManifest(), { faults: [] }, { ...METHODS, calls }));
  expect(calm.map(({ load }) => load.keys)).not.toContain(20);
});

test('a bank under faults has only the operations that the manifest lets a search use', () => {
  const calls = [...METHODS.calls, 'openAccount', 'transfer', 'readBalances'];
  const mixes = (search = {}) =>
    drawn(30, 1, learntCapabilities(fakeManifest({ search }), {}, { ...METHODS, calls }))
      .filter(({ load, faults }) => load.workload === 'bank' && faults.length > 0)
      .map(({ load }) => JSON.stringify(load.mix));
  expect(distinct(mixes())).toEqual(['{"transfer":4,"read":1}']);
  expect(distinct(mixes({ mix: { bank: ['transfer'] } }))).toEqual(['{"transfer":4}']);
});

describe('over many trials', () => {
  const designs = drawn(200);
  const faults = designs.flatMap(({ faults }) => faults);

  test('every target, size, event and pace comes up', () => {
    const targets = faults.map(({ target }) => (typeof target === 'string' ? target : `${target.length} groups`));
    const words = distinct(targets.map((target) => target.replace(/:\d$/, '')));
    expect(words.join()).toBe('2 groups,5 groups,all,any,follower,leader,majority,node,other,same');
    expect(distinct(designs.map(({ nodes }) => nodes))).toEqual([1, 3, 5]);
    const events = faults.flatMap(({ when }) => (when === undefined ? [] : JSON.stringify(when)));
    expect(distinct(events)).toEqual(['"ready"', '{"log":"took a snapshot"}', '{"role":"leader"}']);
    expect(designs.map(({ load }) => load.rate)).toEqual(expect.arrayContaining([40, 150, undefined]));
    expect(designs.some(({ load }) => load.idle !== undefined)).toBe(true);
  });

  test('faults overlap at one node and at several, and follow a heal before the recovery', () => {
    const pairs = designs
      .flatMap((design) => chainsOf(design.faults))
      .flatMap(([first, next]) => (next && !next.when ? `${next.waitMs! < first!.lastsMs} ${next.target}` : []));
    expect(pairs).toEqual(expect.arrayContaining(['true same', 'true other', 'false same', 'false leader']));
  });

  test('only a fault that waits for something rare, or ends the trial, has a fixed time', () => {
    for (const { faults: own } of designs) {
      const lastTurnMs = own[0]!.untilMs!;
      const fixed = own.filter((fault) => !fault.follows && !fault.calmMs && !fault.when && !callOf(fault));
      expect(fixed.filter(({ atMs }) => atMs <= lastTurnMs)).toEqual([]);
    }
  });

  test('a bad disk is followed by a crash of its node, before a later sync can mend it', () => {
    const chains = designs
      .filter((design) => design.faults.some(({ kind }) => kind === 'kill'))
      .flatMap((design) => chainsOf(design.faults))
      .filter(([first]) => first!.kind === 'io_error' && first!.calmMs && first!.atMs < 20_000);
    const sequels = chains.map(([first, next]) => `${next!.kind} ${next!.target} ${next!.waitMs! < first!.lastsMs}`);
    expect(distinct(sequels)).toEqual(['kill same true', 'power_failure same true']);
  });

  test('a node that catches up crashes at each rare call, and at none that it makes all the time', () => {
    const catchUps = designs.map((design) => design.faults.filter(({ target }) => String(target).startsWith('node:')));
    const files = catchUps
      .filter((own) => own.length > 0)
      .map((own) => distinct(own.flatMap((fault) => (fault.settings.file ? callOf(fault)! : []))).join());
    expect(distinct(files)).toEqual(['rename,truncate,unlink']);
  });

  test('a cluster is planned more than 40 faults a minute', () => {
    const clusters = designs.filter(({ nodes }) => nodes > 1);
    const minutes = clusters.reduce((sum, { durationMs }) => sum + durationMs, 0) / 60_000;
    expect(clusters.flatMap(({ faults }) => faults).length / minutes).toBeGreaterThan(40);
  });

  test('every fault is planned to end within the load, and every mix writes', () => {
    for (const { faults: own, durationMs, load } of designs) {
      expect(Math.max(0, ...own.map(({ atMs, lastsMs }) => atMs + lastsMs))).toBeLessThanOrEqual(durationMs - TAIL_MS);
      expect(Object.keys(load.mix!).join()).toMatch(/write|batch|compare_and_set/);
    }
  });
});

test('no target has the first kill of most seeds', () => {
  const capabilities = learntCapabilities(fakeManifest(), { faults: ['kill'], nodes: 3 });
  const firsts = Array.from({ length: 100 }, (_, seed) => drawn(1, seed, capabilities)[0]!.faults[0]!.target);
  for (const target of distinct(firsts)) expect(firsts.filter((each) => each === target).length).toBeLessThan(50);
});

test('each call has a turn before any has a second, and the rarest has the first', () => {
  const observations = new Observations();
  observations.add(new Generator(1).plain(learntCapabilities().space()), HEALTHY);
  const next = () => observations.calls.next(({ place }) => place.during === undefined)!.place.call;
  expect(Array.from({ length: 4 }, next)).toEqual(['unlink', 'rename', 'fsync', 'unlink']);
});

test('a call belongs to a start only if most starts make it', () => {
  const observations = new Observations();
  const restart = { name: 'dies', kind: 'kill', hasStruck: true, nodes: [0, 1, 2], roles: [] } as const;
  const calls = [
    { call: 'truncate', file: 'log', during: 'start', count: 3 },
    { call: 'rename', file: 'snapshot', during: 'start', count: 1 },
  ] as const;
  observations.add(new Generator(1).plain(learntCapabilities().space()), { ...HEALTHY, calls, injections: [restart] });
  expect(calls.map((place) => observations.isOfStart(place))).toEqual([true, false]);
});

test('a change of the members is followed by a crash, and a node that has joined may leave again', () => {
  const membership = { isMember: async () => true, join: async () => {}, leave: async () => {} };
  const chains = drawn(
    30,
    1,
    learntCapabilities(fakeManifest({ membership }), { nodes: 3, faults: ['kill', 'add', 'remove'] }),
  )
    .flatMap(({ faults }) => chainsOf(faults))
    .filter(([first]) => first!.kind !== 'kill');
  expect(distinct(chains.map((chain) => chain.find(({ kind }) => kind === 'kill')?.target))).toEqual(['all', 'any']);
  expect(chains.flat().map(({ kind, target }) => `${kind} ${target}`)).toContain('remove node:3');
});

test('each call is struck on both sides', () => {
  const capabilities = learntCapabilities(fakeManifest(), { faults: ['kill'] });
  const points = drawn(6, 1, capabilities)
    .flatMap(({ faults }) => faults)
    .filter(callOf);
  expect(distinct(points.map(({ settings }) => `${settings.before_call} ${settings.after_call}`))).toHaveLength(8);
  expect(distinct(points.map(({ settings }) => settings.file ?? settings.nth)).join()).toBe(
    '2,4,log,snapshot-*,snapshot.tmp',
  );
});

test('no fault waits for a call where that cannot work', () => {
  const capabilities = learntCapabilities();
  capabilities.excludeCrashPoints('they need Linux');
  expect(
    drawn(20, 1, capabilities)
      .flatMap(({ faults }) => faults)
      .filter(callOf),
  ).toEqual([]);
  expect(capabilities.leftOut()).toContain('crash points: they need Linux');
});

test('the lengths of faults follow the time that an election takes', () => {
  const longest = (electionMs: number) => {
    const shown = { seconds: 18, timings: { startMs: [300], electionMs: [electionMs] } };
    return Math.max(
      ...drawn(10, 1, learntCapabilities(), shown)
        .flatMap(({ faults }) => faults)
        .filter(({ calmMs }) => calmMs !== undefined)
        .map(({ lastsMs }) => lastsMs),
    );
  };
  expect(longest(600)).toBeLessThan(5000);
  expect(longest(9000)).toBeGreaterThan(14_000);
});

test('a trial is long enough for the load to have 80 % of its time', () => {
  expect(drawn(1, 1, learntCapabilities(), { seconds: 18 })[0]!.durationMs).toBeGreaterThanOrEqual(40_000);
});

test('the random strategy only kills and cuts off any node', () => {
  const faults = drawn(10, 1, learntCapabilities(), {}, 'random').flatMap(({ faults }) => faults);
  expect(distinct(faults.map(({ kind, target }) => `${kind} ${target}`))).toEqual(['kill any', 'partition any']);
});

test('the forecast counts the nodes that are away, and the time of an election', () => {
  const forecast = new Forecast(3, { startMs: 500, electionMs: 2000, recoveryMs: 2000 });
  const kill = { lastsMs: 1000, nodes: 1, isStopped: true, restarts: true, hasLeader: false };
  forecast.add({ ...kill, fromMs: 1000 });
  expect([forecast.running(2000), forecast.running(2600), forecast.wholeFrom(1000)]).toEqual([2, 3, 2500]);
  forecast.add({ ...kill, fromMs: 2000, hasLeader: true });
  expect([1900, 2000, 3900, 4000].map((atMs) => forecast.isServing(atMs))).toEqual([true, false, false, true]);
  expect(forecast.wholeFrom(2000)).toBe(4000);
});

describe('faults that a correct system need not survive', () => {
  test('are off', () => {
    expect(kindsOf(drawn(100)).join()).not.toMatch(/operate|corrupt_file/);
  });

  test('are on if the manifest names them, and --faults overrides that', () => {
    const manifest = fakeManifest({ search: { faults: ['kill', 'operate'] } });
    const designs = drawn(30, 1, learntCapabilities(manifest));
    expect(kindsOf(designs)).toEqual(['kill', 'operate']);
    expect(designs.flatMap(({ faults }) => faults).find(({ kind }) => kind === 'operate')!.settings).toEqual({
      as: 'promote',
    });
    expect(kindsOf(drawn(30, 1, learntCapabilities(manifest, { faults: ['corrupt_file'] })))).toEqual(['corrupt_file']);
  });
});

test('one node gets no fault of the network, and the machine none that it cannot inject', () => {
  const capabilities = learntCapabilities(fakeManifest(), { nodes: 1 });
  capabilities.exclude([{ kind: 'disk_full', reason: 'needs root' }]);
  expect(kindsOf(drawn(50, 1, capabilities))).toEqual([
    'disk_stall',
    'io_error',
    'kill',
    'pause',
    'power_failure',
    'restart',
  ]);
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
  const designs = drawn(18, 1, learntCapabilities(manifest, {}, { ...METHODS, calls: ['transaction'] }));
  expect(designs.filter(({ faults }) => faults.length === 0)).toHaveLength(9);
  expect(designs.every(({ load }) => load.mix!.mixed! > 0 && load.clients! >= 4)).toBe(true);
});

test('a system of one or two nodes is not tried with more', () => {
  expect(learntCapabilities(fakeManifest({ nodes: 1 })).space().sizes).toEqual([1]);
  expect(learntCapabilities(fakeManifest({ nodes: 2 })).space().sizes).toEqual([2, 1]);
  expect(learntCapabilities(fakeManifest({ nodes: { default: 3, min: 3, max: 3 } })).space().sizes).toEqual([3]);
});

test('a trial that begins with an earlier release has only the faults that this claims to survive', () => {
  const manifest = fakeManifest({
    parameters: { version: '2' },
    search: ({ version }) => ({
      faults: version === '2' ? ['kill', 'pause', 'upgrade'] : ['kill'],
      upgrades: [{ from: { version: '1' } }],
    }),
  });
  const upgraded = drawn(20, 1, learntCapabilities(manifest)).filter(({ parameters }) => parameters.version === '1');
  expect(kindsOf(upgraded)).toEqual(['kill', 'upgrade']);
});
