import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { Design } from './design.ts';
import { type CrashPoint, inOrder } from './list/crash_points.ts';
import { lastCoverage } from './saved_coverage.ts';
import { type Behaviour, cleanResult, type FakeOptions, fakeManifest, fakeSearch } from './testing/fake_search.ts';

const parent = temporaryFolder();

const narrowed = (...faults: FaultKind[]) => ({ faults, nodes: 3, workloads: ['set'] });
const run = (behaviour: Behaviour = () => false, options: FakeOptions = {}) =>
  fakeSearch(parent, behaviour, { restrictions: narrowed('kill', 'pause'), searchMs: 400_000, ...options });
const listed = (designs: readonly Design[]) =>
  designs.filter(({ endsEarly, faults }) => endsEarly && faults.length < 6 && !faults.some(({ when }) => when));
const keyOf = ({ faults, load }: Design) => JSON.stringify([faults.map(({ lastsMs, ...fault }) => fault), load]);
const atCalls = (designs: readonly Design[]) =>
  designs.filter(({ faults }) => faults.some(({ name }) => name === 'at-the-call'));

test('single faults come before pairs, and pairs before triples', async () => {
  const counts = listed((await run()).designs).map(({ faults }) => faults.length);
  expect(counts.slice(0, 5)).toEqual([1, 1, 1, 1, 1]);
  expect(counts.indexOf(3)).toBeGreaterThan(counts.indexOf(2) + 5);
});

test('faults overlap early, at random times, and either may end first', async () => {
  const trials = (await run()).designs.filter(({ faults }) => faults.length === 8);
  const outlasts = trials.slice(0, 3).flatMap(({ faults }) =>
    [0, 2, 4, 6].map((place) => {
      const [first, second] = faults.slice(place);
      expect(second!.waitMs).toBeLessThan(first!.lastsMs);
      return second!.waitMs! + second!.lastsMs > first!.lastsMs;
    }),
  );
  expect(new Set(outlasts)).toEqual(new Set([true, false]));
});

test('the first fault measures the election, and the others outlast it', async () => {
  const slow: Behaviour = () => ({ roleChanges: [{ atMs: 6500, node: 1, role: 'leader' }] });
  const pauses = listed((await run(slow)).designs).flatMap(({ faults }) => (faults.length === 1 ? faults : []));
  const lengths = pauses.filter(({ kind, stays }) => kind === 'pause' && !stays).map(({ lastsMs }) => lastsMs);
  expect([...new Set(lengths)]).toEqual([4000, 15_000, 11_000]);
});

test('a system that elects no leader loses no node for good, and the search says so', async () => {
  const { result, designs } = await run(() => ({ roleChanges: [] }));
  expect(designs.flatMap(({ faults }) => faults).filter(({ stays }) => stays)).toEqual([]);
  expect(result.notCovered.leftOut.at(-1)).toMatch(/no node replaced the leader within 15 s/);
});

test.each([
  ['any node', /./, 0, /no client is served while a follower is down/],
  ['the leader', /leader/, 3, /the other nodes stopped serving after .*leader for good/],
])('a cluster that serves nobody once %s stays away', async (_, lost, exitCode, text) => {
  const isOut = ({ faults }: Design) => faults.some(({ stays, target }) => stays && lost.test(String(target)));
  const { result } = await run((design) => isOut(design) && { problem: 'no service' }, { searchMs: 900_000 });
  expect(result.exitCode).toBe(exitCode);
  expect(result.reason ?? result.notCovered.leftOut.at(-1)).toMatch(text);
});

test('an outage after a node is lost is inconclusive, even if the second try passes', async () => {
  let outages = 0;
  const isOut = ({ faults }: Design) => faults.some(({ stays, target }) => stays && target === 'leader');
  const outage = { problem: 'no service', nodeLosses: ['no service'] };
  const { result } = await run((design) => isOut(design) && outages++ === 0 && outage, { searchMs: 900_000 });
  expect(result).toMatchObject({ exitCode: 3, reason: expect.stringContaining('the other nodes stopped serving') });
});

test.each([1, 2])('shard %d of 2 learns that a system needs all its nodes', async (index) => {
  const behaviour: Behaviour = ({ faults }) => faults.some(({ stays }) => stays) && { problem: 'no service' };
  const { result } = await run(behaviour, { shard: { index, count: 2 }, searchMs: 600_000 });
  expect(result.exitCode).toBe(0);
  expect(result.notCovered.leftOut.at(-1)).toContain('while a follower is down');
});

test('a search in which no fault follows a write is inconclusive', async () => {
  const { result } = await run((design) => changed(design, { writesBefore: 0 }));
  expect(result.reason).toMatch(/^no single fault is covered: no write/);
});

test('a search that has time only to measure the election is inconclusive', async () => {
  const { result, designs } = await run(undefined, { searchMs: 15_000 });
  expect(designs.map(({ faults }) => faults.length)).toEqual([0, 1]);
  expect(result).toMatchObject({
    exitCode: 3,
    reason: expect.stringMatching(/^no single fault.*run longer \(--minutes\)/),
  });
});

test('experiments that differ only in a parameter have different names', async () => {
  const manifest = fakeManifest({ parameters: { cache: 'off' }, search: { parameters: { cache: ['off', 'on'] } } });
  const { result } = await run((design) => changed(design, { writesBefore: 0 }), { manifest });
  const names = result.experiments.missed.map(({ experiment }) => experiment);
  expect(names).toContain('kill leader; 3 nodes, set at 20/s');
  expect(names).toContain('kill leader; 3 nodes, set at 150/s, 16 clients, cache=on');
});

test('a seed repeats a search', async () => {
  const [first, again, other] = await Promise.all([1, 1, 2].map((seed) => run(undefined, { seed })));
  expect(again!.designs).toEqual(first!.designs);
  expect(other!.designs).not.toEqual(first!.designs);
});

test.each<[string, Behaviour, RegExp]>([
  [
    'its fault did not strike',
    (design) => changed(design, { hasStruck: false, whyNot: 'no leader' }),
    /did not take effect: no leader/,
  ],
  ['no write came before its fault', (design) => changed(design, { writesBefore: 0 }), /no write was acknowledged/],
  ['a checker did not decide', () => ({ undecided: { reads: 'too large' } }), /reads had no result: too large/],
])('an experiment is not covered if %s', async (_, behaviour, reason) => {
  const isHit = ({ faults }: Design) =>
    faults.length === 1 && faults[0]!.target === 'all' && faults[0]!.kind === 'kill';
  const { result } = await run((design, ...rest) => isHit(design) && behaviour(design, ...rest), { searchMs: 700_000 });
  const { stages, missed } = result.experiments;
  expect(stages.singles.total - stages.singles.covered).toBe(1);
  expect(missed[0]).toMatchObject({ experiment: expect.stringMatching(/^kill all;/), isGivenUp: true });
  expect(missed[0]!.reason).toMatch(reason);
});

function changed(design: Design, change: object) {
  return { injections: cleanResult(design).injections!.map((injection) => ({ ...injection, ...change })) };
}

describe('a call', () => {
  const RENAME = { call: 'rename', file: 'journal.next', count: 1, node: 2 } as const;
  const options = { restrictions: narrowed('kill', 'power_failure', 'partition'), searchMs: 600_000 };

  test('that was seen once is struck before and after, by both crashes, at one node and at all', async () => {
    const { designs, result } = await run(
      (_, __, number) => number === 1 && { nodeCalls: [{ ...RENAME, fromMs: 0 }] },
      options,
    );
    const strikes = atCalls(designs).map(
      ({ faults: [fault] }) => `${fault!.kind} ${fault!.target} ${Object.keys(fault!.settings)[0]}`,
    );
    expect(strikes.slice(0, 2)).toEqual(['kill follower after_call', 'power_failure follower before_call']);
    expect(new Set(strikes).size).toBe(8);
    expect(result.crashPoints).toEqual({ known: 1, struck: 1, neverStruck: [] });
  });

  test('that deletes a file without data comes after more frequent ones', () => {
    const point = (call: string, file: string, count: number) => ({ call, file, count, situation: 'running' });
    const points = [point('unlink', 'lock', 1), point('unlink', 'journal', 5), point('fsync', 'journal', 50)];
    expect(inOrder(points as CrashPoint[]).map(({ rank }) => rank)).toEqual([2, 0, 0]);
  });

  test('of a catch-up is struck after the same fault and load, on the node that returns', async () => {
    const catchesUp: Behaviour = ({ faults: [fault, ...others], load }) =>
      fault?.kind === 'partition' &&
      fault.target === 'follower' &&
      others.length === 0 &&
      load.rate === 150 && { nodeCalls: [{ ...RENAME, fromMs: fault.atMs + fault.lastsMs }] };
    expect(atCalls((await run(catchesUp, options)).designs)[0]).toMatchObject({
      load: { rate: 150 },
      faults: [
        { kind: 'partition', target: 'follower', lastsMs: 4000 },
        { target: 'same', follows: 'partition-1', waitMs: 3900, settings: { after_call: 'rename' } },
      ],
    });
  });
});

describe('what a trial shows', () => {
  const options = { restrictions: narrowed('kill', 'power_failure', 'partition'), searchMs: 900_000 };
  const logs = (pattern: string, fromMs: number) => ({ pattern, node: 2, fromMs });
  const strikesAt = (designs: readonly Design[], when: object) =>
    designs.filter(({ faults }) => faults.some((fault) => isDeepStrictEqual(fault.when, when)));

  test('a line that only a fault brings about is followed by a crash of its node, and a routine line is not', async () => {
    const installs: Behaviour = ({ faults: [fault] }) => ({
      logged: [
        logs('saved a snapshot', 0),
        ...(fault?.kind === 'partition' && fault.target === 'follower'
          ? ['saved a snapshot', 'installed a snapshot'].map((line) => logs(line, fault.atMs + fault.lastsMs))
          : []),
      ],
    });
    const { designs } = await run(installs, options);
    expect(strikesAt(designs, { log: 'installed a snapshot' })[0]!.faults).toMatchObject([
      { kind: 'partition', target: 'follower' },
      { kind: 'power_failure', target: 'same', follows: 'partition-1', lastsMs: 200 },
    ]);
    expect(strikesAt(designs, { log: 'saved a snapshot' })).toEqual([]);
  });

  test('a new leader is killed after its first writes, until the old one is back', async () => {
    const { designs } = await run(undefined, options);
    const {
      load,
      faults: [cut, kill],
    } = strikesAt(designs, { role: 'leader' }).find(({ faults }) => faults[0]!.kind === 'partition')!;
    expect(load.sendTo).toBe('leader');
    expect(kill).toMatchObject({ kind: 'kill', target: 'same', waitMs: 700, lastsMs: 2 * cut!.lastsMs });
  });

  test('pairs go on from a fault that showed something new, and not from one that repeated another', async () => {
    const startsWithCut = ({ faults: [first] }: Design) => first?.kind === 'partition' && first.target === 'follower';
    const pairsWith = async (line: (design: Design) => string) => {
      const { designs } = await run((design) => ({ roleChanges: [], logged: [logs(line(design), 0)] }), options);
      return listed(designs).filter((design) => design.faults.length === 2 && startsWithCut(design)).length;
    };
    const afterNew = await pairsWith((design) => (startsWithCut(design) ? 'new' : 'the same'));
    expect(await pairsWith(() => 'the same')).toBeLessThan(afterNew / 2);
  });
});

test('crashes and cuts come on a slow network, if it can be slowed', async () => {
  const isSlowed = ({ faults }: Design) =>
    faults.length === 8 && faults[0]!.settings.delay && faults[0]!.target === 'all';
  const [slow, strike] = (await run(undefined, { restrictions: narrowed('kill', 'latency') })).designs.find(
    isSlowed,
  )!.faults;
  expect(strike).toMatchObject({ kind: 'kill', follows: slow!.name });
  expect(strike!.waitMs! + strike!.lastsMs).toBeLessThan(slow!.lastsMs);
  expect((await run()).designs.filter(isSlowed)).toEqual([]);
});

test('after a change of the code, the single faults run again, and the pairs go on with those that never ran', async () => {
  const withCode =
    (code: string): Behaviour =>
    (_, __, number) =>
      number === 1 && { code };
  const first = await run(withCode('old'));
  const earlier = lastCoverage(first.base, 'fake');
  const before = new Set(listed(first.designs).map(keyOf));
  const repeatedBy = async (code: string) => {
    const { designs, result } = await run(withCode(code), { earlier });
    const repeated = listed(designs).filter((design) => before.has(keyOf(design)));
    const ran = listed(designs).filter(({ faults }) => faults.length === 2).length;
    return {
      lengths: new Set(repeated.map(({ faults }) => faults.length)),
      isOwn: result.experiments.stages.pairs.covered === ran,
    };
  };
  expect(await repeatedBy('old')).toEqual({ lengths: new Set(), isOwn: false });
  expect(await repeatedBy('new')).toEqual({ lengths: new Set([1]), isOwn: true });
});

test('a search that continues repeats nothing, and adds up', async () => {
  const first = await run();
  const second = await run(undefined, { earlier: lastCoverage(first.base, 'fake') });
  const before = new Set(listed(first.designs).map(keyOf));
  expect(listed(second.designs).filter((design) => before.has(keyOf(design)))).toEqual([]);
  expect(second.result.experiments.stages.pairs.covered).toBeGreaterThan(first.result.experiments.stages.pairs.covered);
  expect(second.result.experiments.secondsLeft).toBeGreaterThan(0);
  expect(lastCoverage(first.base, 'another system')).toBeUndefined();
  writeFileSync(join(first.base, 'search/coverage.json'), '{"version":');
  expect(() => lastCoverage(first.base, 'fake')).toThrow(/cannot read .*coverage.json/);
});

test('an experiment with a finding is tried again by the next search', async () => {
  const objections = [{ checker: 'durability', alert: 'Lost', text: 'lost' }];
  const behaviour: Behaviour = ({ faults }) => faults[0]?.target === 'all' && { objections };
  const first = await run(behaviour, { shrinkMs: 0 });
  const second = await run(behaviour, { shrinkMs: 0, earlier: lastCoverage(first.base, 'fake') });
  expect(keyOf(second.designs.at(-1)!)).toBe(keyOf(first.designs.at(-1)!));
});

test('shards split the list', async () => {
  const pairsOf = async (index: number, count: number) => {
    const { result, base } = await run(undefined, { shard: { index, count }, searchMs: 150_000 });
    const { covered } = JSON.parse(readFileSync(join(base, 'search/coverage.json'), 'utf8'));
    return { total: result.experiments.stages.pairs.total, covered: covered as string[] };
  };
  const [whole, one, two] = [await pairsOf(1, 1), await pairsOf(1, 2), await pairsOf(2, 2)];
  expect(one.total + two.total).toBe(whole.total);
  // Both run the trials without a fault, and the one that measures the election.
  expect(one.covered.filter((id) => two.covered.includes(id)).length).toBeLessThanOrEqual(5);
});

test('the random strategy only kills and cuts off nodes', async () => {
  const { designs } = await run(undefined, { restrictions: {}, strategy: 'random' });
  expect(new Set(designs.flatMap(({ faults }) => faults.map(({ kind }) => kind)))).toEqual(
    new Set(['kill', 'partition']),
  );
  expect(listed(designs)).toEqual([]);
});
