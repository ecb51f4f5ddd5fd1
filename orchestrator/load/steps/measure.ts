/** Says what a step has served, and which conditions it has missed. Pure. */
import { DATA_STATUSES, NOT_STARTED, OVERLOAD_STATUSES, type Step } from '../../model/capacity.ts';
import { type LoadSummary, totalOf } from '../../programs/k6/summary.ts';
import { between, type Totals } from '../../programs/k6/totals.ts';
import { type Conditions, secondsText, shareText, thresholdText } from './conditions.ts';
import type { Offered } from './runner.ts';
import type { Usual } from './warm_up.ts';

/** k6 keeps a metric by its tags only where a threshold asks for it. These always hold. */
const STATUSES = [...OVERLOAD_STATUSES, ...DATA_STATUSES];
const GRPC_OK = 'grpc_req_duration{status:0}';
export const COUNTING_THRESHOLDS = [
  ...STATUSES.map((status) => ({ metric: `http_reqs{status:${status}}`, expression: 'count>=0' })),
  { metric: GRPC_OK, expression: 'max>=0' },
];

/**
 * A service that gets 2 % more than it serves makes each second's requests wait 20 ms longer. No threshold would notice that within a
 * step, although it cannot last.
 */
const GROWTH = { share: 0.02, leastSeconds: 0.1, factor: 1.25, requests: 4, inSequenceMax: 4 };
/** k6 may drop this share of a load, and this share of the requests may be left without an answer. */
const SHORTFALL = { dropped: 0.02, waiting: 0.1, few: 3 };

/** Returns the readings after the lead-in, or the last two. */
export function measuredOf<Each extends Totals>(readings: readonly Each[], { leadSeconds }: Usual): readonly Each[] {
  const first = readings.findIndex(({ at }) => at >= readings[0]!.at + 1000 * leadSeconds);
  return readings.slice(first < 0 ? -2 : Math.min(first, readings.length - 2));
}

export function stepOf(
  rate: number,
  { readings, use, summary, wasAborted }: Offered,
  usual: Usual,
  conditions: Conditions,
): Step {
  const measured = measuredOf(readings, usual);
  const [first, last] = [measured[0]!, measured.at(-1)!];
  const { seconds, started, ended, failed, meanSeconds, iterations, thrown } = between(first, last);
  const shareOf = (status: string) => totalOf(summary, `http_reqs{status:${status}}`) / last.ended || 0;
  const statuses = (usual.provokesErrors ? OVERLOAD_STATUSES : STATUSES).filter((status) => shareOf(status) > 0);
  const ofRequests = usual.provokesErrors
    ? Math.max(
        statuses.reduce((sum, each) => sum + shareOf(each), 0),
        unprovokedShare(summary),
      )
    : failed / ended || 0;
  const [unserved, thrownShare] = [Math.max(ofRequests, failedCalls(summary)), thrown / iterations || 0];
  const failedShare = Math.max(unserved, thrownShare);
  const { p95SecondsMax = Infinity, failedShareMax } = conditions;
  const missed = [
    ...shortfallsOf(rate, measured, usual),
    ...(failedShare > failedShareMax ? [`${shareText(failedShare)} errors`] : []),
    ...((last.p95Seconds ?? 0) > p95SecondsMax ? [`p95 of ${secondsText(last.p95Seconds!)}`] : []),
    ...summary.thresholds.filter(({ ok }) => !ok).map((each) => `missed ${thresholdText(each)}`),
    ...(wasAborted ? ['the script aborted the test'] : []),
  ];
  return {
    from: first.at,
    to: last.at,
    iterationsPerSecond: rate,
    startedPerSecond: started / seconds,
    servedPerSecond: (ended * (1 - unserved)) / seconds,
    failedShare,
    meanSeconds,
    p95Seconds: last.p95Seconds,
    missed,
    wrongAnswers: wrongAnswersOf(summary),
    statuses: statuses.length > 0 ? Object.fromEntries(statuses.map((each) => [each, shareOf(each)])) : undefined,
    throwsByItself: (thrownShare > failedShareMax && unserved === 0 && last.counted !== 'iterations') || undefined,
    ...use,
  };
}

/** A script can provoke only the statuses that are about its data. Any other failure counts. */
function unprovokedShare(summary: LoadSummary): number {
  const provoked = DATA_STATUSES.reduce((sum, status) => sum + totalOf(summary, `http_reqs{status:${status}}`), 0);
  // The "passes" of this metric are the failed requests.
  return (totalOf(summary, 'http_req_failed', 'passes') - provoked) / totalOf(summary, 'http_reqs') || 0;
}

export function wrongAnswersOf(summary: LoadSummary): number | undefined {
  return totalOf(summary, 'stale_reads') + totalOf(summary, 'duplicate_writes') || undefined;
}

function failedCalls(summary: LoadSummary): number {
  if (!summary.thresholds.some(({ metric }) => metric === GRPC_OK)) return 0;
  return 1 - totalOf(summary, GRPC_OK) / totalOf(summary, 'grpc_req_duration') || 0;
}

/** Says how the service fails to keep up with the rate. One sign of that is enough. */
export function shortfallsOf(rate: number, measured: readonly Totals[], usual: Usual): string[] {
  const { seconds, started, ended, dropped } = between(measured[0]!, measured.at(-1)!);
  if (ended === 0) return ['no answers'];
  const isPilingUp = started - ended > SHORTFALL.few + SHORTFALL.waiting * started;
  if (isPilingUp || isSlowingDown(measured, usual)) return ['a growing queue'];
  const planned = rate * seconds;
  return dropped > SHORTFALL.few + SHORTFALL.dropped * planned ? [NOT_STARTED] : [];
}

/** Whether the answers take longer in each third of the step than in the one before. */
function isSlowingDown(measured: readonly Totals[], { perIteration }: Usual): boolean {
  const edge = (third: number) => measured[Math.round((third * (measured.length - 1)) / 3)]!;
  const thirds = [0, 1, 2].map((third) => between(edge(third), edge(third + 1)));
  if (thirds.some(({ ended }) => ended < GROWTH.requests)) return false;
  const [early, middle, late] = thirds.map(({ meanSeconds }) => meanSeconds!) as [number, number, number];
  // The requests of an iteration follow each other, and so share the wait.
  const apartSeconds = (2 * thirds[1]!.seconds) / Math.min(perIteration, GROWTH.inSequenceMax);
  const least = Math.max(GROWTH.leastSeconds, GROWTH.share * apartSeconds, (GROWTH.factor - 1) * early);
  return late - early > least && Math.min(middle - early, late - middle) > (late - early) / 5;
}
