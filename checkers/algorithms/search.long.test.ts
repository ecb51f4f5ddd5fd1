import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { historyOf } from '../history/history.ts';
import type { Operation } from '../types/findings.ts';
import { Excerpts } from './excerpts.ts';
import { checkLinearizabilityAtOnce } from './linearizability.ts';
import { Search } from './search.ts';
import { exhaustedAt } from './supply.ts';
import { isLinearizable } from './testing/brute_force.ts';
import { operation as op } from './testing/operation.ts';
import { mutate, simulate, type Workload } from './testing/simulated_register.ts';
import { ANYTHING, between, NOTHING, Translator, tightened } from './transitions.ts';
import { Walk } from './walk.ts';
import { UNDECIDED, VIOLATED, Zones } from './zones.ts';

const MIXED: Workload = {
  processes: 5,
  operations: 2_000,
  keys: 1,
  reads: 0.33,
  deletes: 0,
  creates: 0,
  swaps: 0.33,
  unknown: 0,
  repeated: 0,
  durationMax: 200,
  pauseMax: 20,
};

/** Limits in steps, so that no answer depends on the machine. */
function searched(operations: readonly Operation[], stepsMax = 200_000) {
  const limits = { deadline: Number.POSITIVE_INFINITY, stepsMax };
  return new Search(historyOf(operations)).run([...operations.keys()], 'absent', limits);
}

const withoutRefusals = (operations: readonly Operation[]) => operations.filter(({ outcome }) => outcome !== 'refused');

function changed(prng: Prng, workload: Partial<Workload>): Operation[] {
  let operations = simulate(prng, {
    ...MIXED,
    processes: prng.integer(2, 6),
    operations: prng.integer(3, 16),
    deletes: prng.pick([0, 0, 0.1]),
    swaps: prng.pick([0.2, 0.4, 0.55]),
    unknown: prng.pick([0, 0.2, 0.4]),
    durationMax: prng.pick([3, 10, 20]),
    pauseMax: prng.pick([0, 3, 8]),
    ...workload,
  });
  for (let changes = prng.integer(0, 4); changes > 0; changes--) operations = mutate(prng, operations);
  return operations;
}

/** Early writes of unknown outcome, and later operations that compete for them. */
function scarce(prng: Prng): Operation[] {
  const value = () => prng.pick(['a', 'b', 'c']);
  const found = () => (prng.float() < 0.1 ? 'absent' : value());
  const swap = () => `${found()} ${value()}`;
  const open = Array.from({ length: prng.integer(2, 9) }, () => {
    const what = prng.pick([`create ${value()}`, `update ${value()}`, 'delete', `swap ${swap()}`, `swap ${swap()}`]);
    return `${what} ${prng.integer(0, 8)}-?`;
  });
  const ended = Array.from({ length: prng.integer(3, 9) }, () => {
    const start = prng.integer(0, 30);
    const write = prng.pick([`update ${value()}`, `create ${value()}`, `swap ${swap()}`, `refused ${swap()}`]);
    return `${prng.float() < 0.5 ? `read ${found()}` : write} ${start}-${start + prng.integer(0, 6)}`;
  });
  return [...open, ...ended].map(op);
}

describe.each<[string, (prng: Prng) => Operation[]]>([
  ['values that are written once', (prng) => changed(prng, {})],
  ['the same without refusals', (prng) => withoutRefusals(changed(prng, {}))],
  ['the same with creates only', (prng) => withoutRefusals(changed(prng, { creates: 1, deletes: 0 }))],
  ['entries that come and go', (prng) => changed(prng, { creates: 0.1, repeated: 0.3 })],
  ['three values', (prng) => changed(prng, { values: 3 })],
  ['scarce unknown writes', scarce],
])('beside the definition, with compare-and-set: %s', (_, make) => {
  const histories = Array.from({ length: 1_500 }, (_, seed) => make(new Prng(seed))).filter(({ length }) => length > 0);
  const right = histories.filter(isLinearizable);
  const wrong = histories.filter((operations) => !right.includes(operations));

  test('the search gives the same answers, and so do the zones where they give one', () => {
    expect(Math.min(right.length, wrong.length)).toBeGreaterThan(300);
    const differs = (expected: boolean) => (operations: Operation[]) => {
      const [verdict] = new Zones(historyOf(operations)).verdicts;
      return searched(operations) !== expected || (verdict !== UNDECIDED && (verdict !== VIOLATED) !== expected);
    };
    expect(right.filter(differs(true))).toEqual([]);
    expect(wrong.filter(differs(false))).toEqual([]);
  });

  test('counting the writes objects only to histories without an order', () => {
    const isExhausted = (operations: Operation[]) => {
      const transitions = new Translator(historyOf(operations)).translate([...operations.keys()]);
      return (exhaustedAt(tightened(transitions), NOTHING) ?? exhaustedAt(transitions, ANYTHING)) !== undefined;
    };
    expect(right.filter(isExhausted)).toEqual([]);
    expect(wrong.filter(isExhausted).length).toBeGreaterThan(wrong.length / 4);
  });

  test('a window has no order', () => {
    const windowOf = (operations: Operation[]) =>
      checkLinearizabilityAtOnce(historyOf(operations)).violations[0]!.window;
    expect(wrong.slice(0, 200).map(windowOf).filter(isLinearizable)).toEqual([]);
  });

  test('no part and no excerpt of a history that has an order proves anything', () => {
    const prng = new Prng(1);
    const limits = { deadline: Number.POSITIVE_INFINITY, stepsMax: Number.POSITIVE_INFINITY };
    const accused = right.filter((operations) => {
      const search = new Search(historyOf(operations));
      const transitions = search.translator.translate([...operations.keys()]);
      const from = prng.pick(operations).start;
      const part = between(tightened(transitions), from, from + prng.integer(0, 20));
      if (!new Walk(part, { state: ANYTHING, bytesMax: 1 << 20, isLenient: true }).advance(1e6)) return true;
      const excerpts = new Excerpts(transitions);
      const kept = [...operations.keys()].filter(() => prng.float() < 0.35);
      while (excerpts.of(kept).missing.length > 0) kept.push(...excerpts.of(kept).missing);
      return search.run(kept, excerpts.of(kept).before, limits) !== true;
    });
    expect(accused).toEqual([]);
  });
});

describe('within few steps', () => {
  test.each<[string, Partial<Workload>]>([
    ['200 clients on one key', { processes: 200, operations: 5_000, unknown: 0.01 }],
    [
      'a fifth of the outcomes unknown',
      { processes: 32, operations: 5_000, unknown: 0.2, durationMax: 2, pauseMax: 0 },
    ],
    ['five values and 30 clients', { values: 5, processes: 30, unknown: 0.02 }],
    ['five values and a third of the outcomes unknown', { values: 5, unknown: 0.33 }],
  ])('an order is found for %s', (_, workload) => {
    for (const seed of [0, 1]) {
      const operations = simulate(new Prng(seed), { ...MIXED, ...workload });
      expect([searched(operations), searched(withoutRefusals(operations))]).toEqual([true, true]);
    }
  });

  test('a read of a value that was replaced long ago is found among many orders', () => {
    const busy = simulate(new Prng(1), { ...MIXED, processes: 32, creates: 0.1 });
    const stale = { ...busy.slice(1_000).find(({ operation }) => operation === 'read')!, start: 1e6, end: 1e6 };
    expect(searched([...busy, stale])).toBe(false);
    const { window, impossible } = checkLinearizabilityAtOnce(historyOf([...busy, stale])).violations[0]!;
    expect(window[impossible]).toEqual(stale);
  });

  test('values that come back more often than unknown writes can bring them are found among 30 clients', () => {
    const busy = simulate(new Prng(0), { ...MIXED, values: 5, processes: 30, operations: 1_000, unknown: 0.04 });
    const read = busy.find(({ operation, outcome }) => operation === 'read' && outcome === 'ok')!;
    const flapping = Array.from({ length: 30 }, (_, at) => ({
      ...read,
      value: `${at % 2}`,
      start: 1e6 + at,
      end: 1e6 + at,
    }));
    expect(searched([...busy, ...flapping])).toBe(false);
  });

  test('a wrong refusal is found after a time with too many orders to try', () => {
    const busy = simulate(new Prng(1), { ...MIXED, processes: 100 }).map((operation) => ({ ...operation, key: 'k' }));
    const calm = Array.from({ length: 20 }, (_, index) => op(`update w${index} ${9_000 + index}-${9_000 + index}`));
    const operations = [...busy, ...calm, op('refused w19 x 9100-9101')];
    expect(searched(operations)).toBe(false);
    expect(checkLinearizabilityAtOnce(historyOf(operations)).violations[0]!.window).toEqual(operations.slice(-2));
  });
});
