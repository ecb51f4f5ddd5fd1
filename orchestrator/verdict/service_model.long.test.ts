/** Judges thousands of modelled runs. `SEED=123` tries one, and `SEEDS=20000` more. */
import { beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { resultOf } from '../model/findings.ts';
import { type Case, drawCase } from './testing/service_model/cases.ts';
import { judgeCase } from './testing/service_model/stored.ts';

const FIRST = Number(process.env.SEED ?? 0);
const COUNT = process.env.SEED ? 1 : Number(process.env.SEEDS ?? 2000);

const folder = temporaryFolder();
const runs: (Case & Awaited<ReturnType<typeof judged>>)[] = [];

async function judged(given: Case) {
  const { record, verdict } = await judgeCase(given, folder);
  const start = record.load!.from;
  return {
    result: verdict.result,
    /** Thresholds count the failures of a trouble that has ended, too. This is the result without them. */
    health: resultOf(verdict.findings.filter(({ kind }) => kind === 'incident' || kind === 'recovery')),
    incidents: record.incidents.map(({ from, to, cause }) => ({ from: from - start, to: to - start, cause })),
  };
}

beforeAll(
  async () => {
    for (let seed = FIRST; seed < FIRST + COUNT; seed++)
      runs.push({ ...drawCase(seed), ...(await judged(drawCase(seed))) });
  },
  1000 * COUNT + 10_000,
);

type Run = (typeof runs)[number];
const seeds = (some: readonly Run[]) => some.map(({ seed }) => seed);
const shareOf = (some: readonly Run[], holds: (run: Run) => boolean) => some.filter(holds).length / some.length;
/** Under a load that only rises, a script's lenient thresholds may accept a broken service. */
const isAccepted = ({ shape, fault, thresholds }: Run) =>
  shape === 'ramp' && fault === undefined && thresholds !== 'none';

test('a service that stays broken never passes', () => {
  expect(seeds(runs.filter((run) => run.isBroken && !isAccepted(run) && run.result === 'pass'))).toEqual([]);
});

test('a service that hangs never passes, whatever its thresholds accept', () => {
  const hangs = ({ isBroken, troubles }: Run) =>
    isBroken && troubles.at(-1)!.symptom === 'hang' && troubles.at(-1)!.scope === 1;
  expect(seeds(runs.filter((run) => hangs(run) && run.result === 'pass'))).toEqual([]);
});

test('a sound service never fails', () => {
  expect(seeds(runs.filter(({ isBroken, health }) => !isBroken && health === 'fail'))).toEqual([]);
  expect(seeds(runs.filter(({ troubles, result }) => troubles.length === 0 && result === 'fail'))).toEqual([]);
});

test('few runs are inconclusive, and few incidents are invented', () => {
  const broken = runs.filter(({ isBroken, shape }) => isBroken && shape !== 'ramp');
  const sound = runs.filter(({ isBroken }) => !isBroken);
  const untroubled = runs.filter(({ troubles }) => troubles.length === 0);
  expect(shareOf(broken, ({ health }) => health === 'fail')).toBeGreaterThan(0.97);
  expect(shareOf(sound, ({ health }) => health === 'pass')).toBeGreaterThan(0.99);
  expect(shareOf(untroubled, ({ incidents }) => incidents.length === 0)).toBeGreaterThan(0.98);
});

test('from 30 requests a second on, an incident has the right times and the right cause', () => {
  const isLong = ({ troubles }: Run) => (troubles.at(-1)!.to ?? Number.POSITIVE_INFINITY) - troubles[0]!.from >= 5000;
  const plain = runs.filter((run) => run.rate >= 30 && run.troubles.length > 0 && isLong(run));
  const errorMs = ({ troubles, incidents }: Run) => {
    const [from, to] = [incidents[0]?.from ?? 0, incidents.at(-1)?.to ?? 0];
    return Math.max(Math.abs(from - troubles[0]!.from), Math.abs(to - (troubles.at(-1)!.to ?? to)));
  };
  expect(shareOf(plain, (run) => errorMs(run) <= 2000)).toBeGreaterThan(0.97);
  const isMisread = ({ shape, incidents, cause }: Run) =>
    shape !== 'ramp' && incidents.some((each) => each.cause !== cause);
  expect(seeds(plain.filter(isMisread))).toEqual([]);
});
