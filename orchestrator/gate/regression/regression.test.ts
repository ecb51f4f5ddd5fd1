import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import type { Side, Trial } from '../record.ts';
import { outcomeOf, withDoubts } from './findings.ts';
import { addToHistory, cumulativeDrift, readHistory } from './history.ts';
import { decideOutcome, isUndisturbed } from './outcome.ts';
import { measureRounds, type SequenceOptions, suspects } from './sequence.ts';
import { chanceOfMoreErrors, compareFigures, estimateFromLogRatios } from './statistics.ts';

const USUAL = { throughput: 1000, p50: 1, control: 1, others: 0 };

/** @param head what differs in its trial of that number */
async function gate(head: (number: number) => Trial, options: Partial<SequenceOptions> = {}) {
  const order: Side[] = [];
  let number = 0;
  const measure = async (sides: readonly Side[]) =>
    sides.map((side) => ({ ...USUAL, ...(order.push(side) && side === 'head' && head(number++)) }));
  const rounds = await measureRounds({ measure, ...options });
  return { order, rounds, pairs: rounds.map((round) => round.head.length), ...decideOutcome(rounds, []) };
}

test('the interval is that of a paired t-test', () => {
  // Mean 0.25, standard error 0.06455, t = 2.353.
  const head = [0.1, 0.2, 0.3, 0.4].map((log, pair) => ({ throughput: (pair + 1) / Math.exp(log) }));
  const base = [1, 2, 3, 4].map((throughput) => ({ throughput }));
  const { change, lower, upper } = compareFigures({ isPaired: true, base, head })[0]!;
  const found = [change, lower, upper].map(Math.log1p);
  expect(found).toEqual([0.25, 0.0981, 0.4019].map((value) => expect.closeTo(value, 3)));
});

test.each([
  [1, 0.01, 31.821],
  [2, 0.05, 2.92],
  [3, 0.001, 10.215],
  [10, 0.01, 2.764],
  [120, 0.05, 1.658],
])("Student's t with %d degrees and the risk %d is %d", (degrees, risk, value) => {
  // The mean of these is 1 / (degrees + 1), and so is its standard error.
  const { upper } = estimateFromLogRatios([1, ...Array<number>(degrees).fill(0)], risk);
  expect(Math.log1p(upper) * (degrees + 1) - 1).toBeCloseTo(value, 2);
});

test("errors are compared by Fisher's exact test", () => {
  expect(chanceOfMoreErrors({ all: 4, failed: 1 }, { all: 4, failed: 3 })).toBeCloseTo(17 / 70, 9);
});

describe('the sequence', () => {
  const noisy = (number: number) => ({ p50: number % 2 === 0 ? 1.5 : 1 / 1.5 });

  test('alternates, and ends early when the answer is clear', async () => {
    const order = ['base', 'head', 'head', 'base', 'base', 'head', 'head', 'base'];
    expect(await gate(() => ({}))).toMatchObject({ order, result: 'pass' });
  });

  test('repeats what looks worse, which fails only if the rule fires', async () => {
    const { pairs, rounds, result } = await gate(() => ({ throughput: 800 }));
    expect([pairs, result]).toEqual([[4, 4], 'inconclusive']);
    expect(decideOutcome(rounds, ['throughput'])).toMatchObject({
      result: 'fail',
      reason: expect.stringContaining('throughput is 25.0% worse'),
    });
  });

  test('does not pass noise', async () => {
    expect(await gate(noisy)).toMatchObject({ pairs: [20], result: 'inconclusive' });
  });

  test('without pairs, does not trust a machine that has become slower', async () => {
    expect((await gate((number) => ({ control: number < 2 ? 1 : 3 }), { stored: [USUAL], pairs: 4 })).reason).toContain(
      'changed by 200.0% during the gate',
    );
  });

  test('ends in time with a slow system', async () => {
    let nowMs = 0;
    expect((await gate(noisy, { now: () => nowMs, onPair: () => (nowMs += 40_000) })).pairs).toEqual([14]);
  });

  test('has wider bounds against a stored run', async () => {
    const { order, figures } = await gate(() => ({}), { stored: [USUAL] });
    expect(order).not.toContain('base');
    expect(figures[0]!.upper).toBeGreaterThan(0.08);
  });
});

test.each([
  [{ others: 0.5, p50: 2 }, 'other programs used 50.0% of the CPU'],
  [{ control: 1.3, p50: 1.3 }, 'a fixed CPU benchmark took 30.0% more time for the head'],
  [{ control: 0.7 }, 'a fixed CPU benchmark took 30.0% less time for the head'],
  [{ isSaturated: true, p50: undefined }, 'the fixed rate saturated the head'],
  [{ isCutShort: true }, 'the head did not finish a load'],
])('against a stored base, a head with %j is inconclusive', async (trial, reason) => {
  expect(await gate(() => trial, { stored: [USUAL], pairs: 4 })).toMatchObject({
    pairs: [4],
    result: 'inconclusive',
    reason: expect.stringContaining(reason),
  });
});

test('on a busy machine the pairs decide, and the machine explains wide bounds', async () => {
  expect((await gate(() => ({ others: 0.5, p50: 1.03 }))).result).toBe('pass');
  const { rounds } = await gate(() => ({ others: 0.5, p50: 1.3 }));
  expect(decideOutcome(rounds, ['p50']).result).toBe('fail');
  const { reason } = await gate((pair) => ({ others: 0.5, p50: pair % 2 === 0 ? 2 : 0.5 }));
  expect(reason).toContain('(other programs used 50.0% of the CPU, which widens the bounds)');
});

describe('routes and thresholds', () => {
  async function decide(trialOf: (isHead: boolean, pair: number) => Trial, pairs?: number) {
    let pair = -1;
    const measure = async (sides: readonly Side[]) => {
      pair += 1;
      return sides.map((side) => ({ ...USUAL, ...trialOf(side === 'head', pair) }));
    };
    const rounds = await measureRounds({ measure, pairs });
    const [first, repeat = []] = rounds.map((round) => suspects(round));
    return decideOutcome(
      rounds,
      repeat.filter((key) => first!.includes(key)),
    );
  }
  const route = (seconds: number, count = 100) => ({ count, seconds });
  const wild = (isHead: boolean, pair: number) => (isHead === (pair % 2 === 0) ? 3 : 1);

  test.each([100, 2])('one slower route with %d answers fails, though no total moves', async (count) => {
    const { result, reason } = await decide((isHead) => ({
      routes: { a: route(1), b: route(isHead ? 2.1 : 1, count) },
    }));
    expect([result, reason]).toEqual(['fail', expect.stringContaining('b is 2.1 times slower')]);
  });

  test('new, gone and rare routes are listed, and a frequent one with wide bounds does not pass', async () => {
    const withCount = (count: number) =>
      decide((isHead, pair) => ({
        routes: { [isHead ? 'added' : 'dropped']: route(1), odd: route(wild(isHead, pair), count) },
      }));
    const { result, reason, routes } = await withCount(3);
    expect(routes!.map(({ name, status }) => `${name} ${status}`)).toEqual(['dropped gone', 'added new', 'odd rare']);
    expect([result, reason]).toEqual(['pass', expect.stringContaining('1 route is too rare to judge')]);
    expect(await withCount(100)).toMatchObject({
      result: 'inconclusive',
      reason: expect.stringContaining('odd may be'),
    });
  });

  test('a route that vanishes does not pass, nor does a rare one that is often many times slower', async () => {
    expect((await decide((isHead) => ({ routes: { a: route(1), ...(!isHead && { b: route(1) }) } }))).reason).toContain(
      'but b is never requested with the head',
    );
    const uneven = await decide((isHead, pair) => ({ routes: { a: route(isHead && pair % 2 === 1 ? 9 : 1, 4) } }), 4);
    expect(uneven.result).toBe('inconclusive');
  });

  test('thirty routes raise a false alarm as seldom as one', async () => {
    const random = new Prng(1);
    const noise = () => route(Math.exp(random.float() + random.float()));
    const trial = () => ({ routes: Object.fromEntries(Array.from({ length: 30 }, (_, index) => [index, noise()])) });
    const outcomes = await Promise.all(Array.from({ length: 100 }, () => decide(trial, 4)));
    // Without the correction, 7 of 100 are expected.
    expect(outcomes.filter(({ result }) => result === 'fail').length).toBeLessThanOrEqual(1);
  });

  test.each<[string, string, (isHead: boolean, pair: number) => boolean]>([
    ['only the head', 'fail', (isHead) => isHead],
    ['the head in every other pair', 'inconclusive', (isHead, pair) => isHead && pair % 2 === 0],
    ['both sides', 'pass', () => true],
  ])('a threshold crossed by %s: %s', async (_, expected, crosses) => {
    const { result, reason, notes } = await decide((...given) => ({ crossed: crosses(...given) ? ['p(95)<5'] : [] }));
    expect([result, reason + notes]).toEqual([expected, expect.stringContaining('"p(95)<5"')]);
  });
});

describe('without pairs, a gate on a busy machine says what it measured', () => {
  const BUSY = '; but other programs used 50.0% of the CPU: repeat it on a quiet machine';

  test.each([
    [
      [3, 4, 3.5, 3.5],
      'the head was slower in all 4 trials: throughput was 3.5 times worse on average, and 3.0 times worse at best',
    ],
    [[4, 1, 1, 1], 'the head was slower in 1 of 4 trials: throughput was 41.4% worse on average'],
    [[1.2, 0.8, 1, 1], 'averaged over 4 trials, no judged metric was 10% worse'],
  ])('with a head that takes %j times as long', async (factors, seen) => {
    const outcome = await gate((pair) => ({ others: 0.5, throughput: 1000 / factors[pair]! }), {
      pairs: 4,
      stored: [USUAL],
    });
    expect(outcome).toMatchObject({ result: 'inconclusive', reason: seen + BUSY });
  });

  test('one outlier does not hide a figure that was always worse', async () => {
    const head = (trial: number) => ({ others: 0.5, throughput: 800, p50: trial === 0 ? 100 : 1 });
    const { reason } = await gate(head, { pairs: 4, stored: [USUAL] });
    expect(reason).toMatch(/^the head was slower in all 4 trials: throughput was 25.0% worse/);
  });
});

test('missing evidence makes a pass inconclusive, leaves a failure standing, and keeps both out of the history', async () => {
  const passed = await gate(() => ({}));
  const measured = [passed, { ...passed, ...outcomeOf([{ kind: 'alert', result: 'fail', text: 'it is slower' }]) }];
  const results = measured.map((each) => withDoubts({ system: 'kv', ...each }, ['both sides ran the same']));
  expect(results.map(({ result }) => result)).toEqual(['inconclusive', 'fail']);
  expect(results[0]!.reason).toMatch(/; but both sides ran the same$/);
  expect(results.map(isUndisturbed)).toEqual([false, false]);
});

test('the history takes a result with wide bounds, but none of a busy machine', async () => {
  const wide = await gate(() => ({ p50: 1.16 }));
  const busy = await gate(() => ({ others: 0.5, p50: 1.16 }));
  expect([wide.result, busy.result]).toEqual(['inconclusive', 'inconclusive']);
  expect([wide, busy].map((each) => isUndisturbed({ system: 'kv', ...each }))).toEqual([true, false]);
});

test('the history multiplies changes, counts none twice, and survives a torn line', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gameday-history-'));
  const file = join(folder, 'history.ndjson');
  for (const [base, head, change] of [
    ['a', 'b', 0.05],
    ['c', 'd', 0.05],
    ['c', 'd', 0.05],
    ['d', 'd', 0.5],
    ['old', 'd', 0.1],
    ['a', 'e', 0.07],
  ]) {
    const systems = [{ system: 'kv', result: 'pass', figures: [{ figure: 'cpu', change }] }];
    await addToHistory(
      file,
      { sides: { base: { commit: base }, head: { commit: head } }, systems } as never,
      async () => base !== 'old',
    );
    appendFileSync(file, '\n{"version":1,"sys');
  }
  const drift = cumulativeDrift(readHistory(file), 'kv', 'cpu').map((point) => point.drift.toFixed(4));
  rmSync(folder, { recursive: true });
  expect(drift).toEqual(['0.0500', '0.1025', '0.1025', '0.0700']);
});
