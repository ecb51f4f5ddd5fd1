/** The coarse figures, from trials to the sentence that a user reads. */
import { expect, test } from '@jest/globals';
import type { Side, Trial } from '../record.ts';
import { pairText } from '../report/sentences.ts';
import { decideOutcome } from './outcome.ts';
import { measureRounds, suspects } from './sequence.ts';
import { toSeries } from './series.ts';

const MIB = 2 ** 20;
const USUAL = { p50: 0.05, p99: 0.085, bytes: 2000, memory: 100 * MIB, ready: 3 };

/** Each side gets what differs from the usual trial. */
async function gate(head: (pair: number) => Trial, base: Trial = {}, pairs?: number) {
  let pair = -1;
  const measure = async (sides: readonly Side[]) => {
    pair += 1;
    return sides.map((side) => ({ ...USUAL, ...base, ...(side === 'head' && head(pair)) }));
  };
  const rounds = await measureRounds({ measure, pairs });
  const [first, repeat = []] = rounds.map((round) => suspects(round));
  const firing = repeat.filter((key) => first!.includes(key));
  return { rounds, pairs: rounds.map((round) => round.head.length), ...decideOutcome(rounds, firing) };
}

const PLAIN_PASS = 'median latency is at most 0.0% worse';

test('the headline of a failure names each figure that is over its limit', async () => {
  const { result, findings, pairs } = await gate(() => ({ p99: 0.3, bytes: 30_720, memory: 392 * MIB, ready: 9 }));
  expect([result, pairs]).toEqual(['fail', [4, 4]]);
  expect(findings.map(({ text }) => text)).toEqual([
    'RegressionOverLimit: p99 of responses went from 85 ms to 300 ms, bytes per response went from 1.95 KiB to 30 KiB, memory went from 100 MiB to 392 MiB and time to be ready went from 3 s to 9 s, confirmed by a repeat',
  ]);
});

test.each<[Trial, Trial]>([
  [{ memory: 10 * MIB }, { memory: 22 * MIB }],
  [{ ready: 0.05 }, { ready: 0.3 }],
  [{ bytes: 120 }, { bytes: 350 }],
  [{ p99: 0.002 }, { p99: 0.006 }],
  [{ memory: 2000 * MIB }, { memory: 2200 * MIB }],
  [{ memory: 400 * MIB }, { memory: 10 * MIB }],
])('%j to %j passes without a word or a further pair', async (base, head) => {
  expect(await gate(() => head, base)).toMatchObject({ result: 'pass', reason: PLAIN_PASS, pairs: [4] });
});

test.each<[Trial, Trial, string]>([
  [{ memory: 10 * MIB }, { memory: 60 * MIB }, 'memory went from 10 MiB to 60 MiB'],
  [{ memory: 500 * MIB }, { memory: 700 * MIB }, 'memory went from 500 MiB to 700 MiB'],
  [{ ready: 20 }, { ready: 26 }, 'time to be ready went from 20 s to 26 s'],
])('%j to %j passes, and the line begins with it', async (base, head, text) => {
  expect(await gate(() => head, base)).toMatchObject({
    result: 'pass',
    findings: [{ text: `${text}, which is within its limit; ${PLAIN_PASS}` }],
    pairs: [4],
  });
});

const sometimesSlow = (pair: number) => ({ p99: pair % 4 === 0 ? 0.085 * 81 : 0.085 });

test('a large change that is not certain is named on the line of the pass', async () => {
  const text = `p99 of responses went from 85 ms to 255 ms, which is over its limit but not certain; ${PLAIN_PASS}`;
  expect(await gate(sometimesSlow)).toMatchObject({ result: 'pass', findings: [{ text }], pairs: [4] });
});

test('one that shows in most pairs gets more of them, and fails', async () => {
  const { result, pairs } = await gate((pair) => ({ p99: pair % 4 === 0 ? 0.085 : 0.3 }));
  expect([result, pairs]).toEqual(['fail', [8, 8]]);
});

test('it is also named beside a failure, which an announcement may excuse', async () => {
  const { reason } = await gate((pair) => ({ ...sometimesSlow(pair), p50: 0.1 }), {}, 4);
  expect(reason).toMatch(/^RegressionOver10Percent: .*; p99 of responses went from 85 ms to 255 ms/);
});

test('wide bounds of a coarse figure cost neither the pass nor time', async () => {
  const outcome = await gate((pair) => ({ p99: 0.085 * (pair % 2 === 0 ? 5 : 1 / 5) }));
  expect(outcome).toMatchObject({ result: 'pass', reason: PLAIN_PASS, pairs: [4] });
});

test('a large service does not hide the growth of a small one', async () => {
  const using = (api: number) => ({
    memory: (api + 2000) * MIB,
    parts: { memory: { api: api * MIB, db: 2000 * MIB } },
  });
  expect((await gate(() => using(392), using(10))).reason).toContain(
    'RegressionOverLimit: memory for api went from 10 MiB to 392 MiB,',
  );
});

test('coarse figures alone are no evidence for a pass', async () => {
  expect(await gate(() => ({}), { p50: undefined })).toMatchObject({ result: 'inconclusive' });
});

test('a stored base from before the coarse figures is compared by the others', async () => {
  const rounds = await measureRounds({ measure: async () => [USUAL], stored: [{ p50: 0.05 }], pairs: 10 });
  expect(decideOutcome(rounds, [])).toMatchObject({ result: 'pass', figures: [{ figure: 'p50' }] });
});

test('the metrics with a limit of 10 % have no coarse figure, and the progress shows one that is over its limit', async () => {
  const { rounds } = await gate(() => ({ memory: 392 * MIB }));
  const fine = toSeries({ system: 'kv', rounds }, 0).filter(({ labels }) => !labels.__name__!.includes('coarse'));
  expect(new Set(fine.map(({ labels }) => labels.figure))).toEqual(new Set(['p50']));
  expect(pairText(rounds[0]!)).toBe('pair 4: p50 50 ms → 50 ms, memory 100 MiB → 392 MiB');
});
