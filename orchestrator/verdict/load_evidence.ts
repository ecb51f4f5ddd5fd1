/**
 * What k6 says at its end about the load as a whole: was it the one of the scenario, and did any of it succeed? Rules are silent when
 * a system serves nothing, or when a script ends before its first request, and such silence proves nothing.
 */
import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { formatDuration } from '../duration.ts';
import { type LoadSummary, mergeLoadSummaries, parseLoadSummary } from '../load_summary.ts';
import type { RunRecord } from '../model/record.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { OTHERS } from '../other_alerts.ts';
import { EXIT_CODE_THRESHOLDS, faultWindows } from './facts.ts';
import { intersect, lengthOf } from './spans.ts';
import { unseenThresholds } from './thresholds.ts';

/** Of all k6 processes of the load. */
export interface LoadSeen {
  readonly iterations: number;
  /** Iterations that k6 did not start, since all its clients were busy. */
  readonly dropped: number;
  /** Operations or, in scripts without Gameday's library, requests; null when the script uses a protocol that counts neither. */
  readonly succeeded: number | null;
  /** What failed, and what was dropped, where no threshold of k6 judges it. Those from the objectives have an alert that says the same. */
  readonly unjudged: readonly Failures[];
  readonly isDroppingUnjudged: boolean;
  /** Thresholds that were met because there was nothing to compare. */
  readonly unseenThresholds: readonly string[];
  /** Iterations that the script ended with an exception, and the first of these. */
  readonly thrown: number;
  readonly exception?: string;
}

interface Failures {
  readonly what: keyof typeof UNJUDGED_BECAUSE;
  readonly failed: number;
  readonly of: number;
}

const UNJUDGED_BECAUSE = {
  operations: 'no alert judges that without the objective `availability` and 1,000 operations',
  requests: "no alert rule judges those of a script without Gameday's k6 library",
  checks: 'the script has no threshold for them',
};

/** The load may differ from the plan by this share: the ends of ramps, and the last operations. */
const DIFFERENCE_MAX = 0.2;
/** It may seem so much shorter than it was, and by this share: k6 is asked whether it has begun. */
const SHORTER_MS_MAX = 1000;
const SHORTER_MAX = 0.1;
/** An exception now and then is a failed operation; more than this share of them hides what failed. */
const THROWN_MAX = 0.01;
/** Where nothing judges what fails, most of it has to succeed. */
const UNJUDGED_MAX = 0.5;

/** @param summaries texts that `--summary-export` wrote; what is none is left out */
export async function loadSeen(summaries: readonly string[], logFiles: readonly string[]): Promise<LoadSeen | null> {
  const all = mergeLoadSummaries(summaries.flatMap((text) => parseLoadSummary(text) ?? []));
  if (all === null) return null;
  const valuesOf = (metric: string) => all.metrics.find(({ name }) => name === metric)?.values;
  const total = (metric: string, field = 'count') => valuesOf(metric)?.[field] ?? 0;
  const has = (metric: string) => valuesOf(metric) !== undefined;
  let succeeded = total('data_received') > 0 ? null : 0;
  // The rate counts failures, so its passes are failed requests.
  const failed = total('http_req_failed', 'passes');
  if (has('http_reqs')) succeeded = total('http_reqs') - failed;
  const isCounted = has('operations_succeeded');
  if (isCounted) succeeded = total('operations_succeeded');
  const [operations, checks] = [total('operations'), total('checks', 'passes') + total('checks', 'fails')];
  const failures: readonly (Failures & { readonly metric: string })[] = [
    isCounted
      ? { what: 'operations', metric: 'operations', failed: operations - succeeded!, of: operations }
      : { what: 'requests', metric: 'http_req_failed', failed, of: total('http_reqs') },
    { what: 'checks', metric: 'checks', failed: total('checks', 'fails'), of: checks },
  ];
  return {
    ...{ iterations: total('iterations'), dropped: total('dropped_iterations'), succeeded },
    unjudged: failures.filter(({ metric }) => !hasThreshold(all, metric)),
    isDroppingUnjudged: !hasThreshold(all, 'dropped_iterations'),
    unseenThresholds: unseenThresholds(all),
    ...(await exceptionsIn(logFiles)),
  };
}

function hasThreshold({ thresholds }: LoadSummary, wanted: string): boolean {
  return thresholds.some(({ metric }) => metric.split('{')[0] === wanted);
}

/** k6 writes an exception with the lines of its stack, which begin with a tab and "at". */
async function exceptionsIn(logFiles: readonly string[]): Promise<Pick<LoadSeen, 'thrown' | 'exception'>> {
  let thrown = 0;
  let exception: string | undefined;
  for (const file of logFiles) {
    let before = '';
    for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY })) {
      if (line.startsWith('\tat ') && !before.startsWith('\tat ')) {
        thrown += 1;
        exception ??= before.trim();
      }
      before = line;
    }
  }
  return { thrown, exception };
}

/** Reasons for which the load as a whole proves nothing; none where it is the one of the scenario. */
export function loadReasons(seen: LoadSeen, record: RunRecord): string[] {
  const { iterations, succeeded, thrown, exception } = seen;
  const reasons: string[] = [];
  if (thrown > iterations * THROWN_MAX)
    reasons.push(`the load script threw an exception in ${thrown} of ${iterations} iterations: ${exception}`);
  else if (succeeded === 0)
    reasons.push(`none of the ${iterations} operations of the load succeeded, so nothing was shown`);
  else reasons.push(...unjudgedFailures(seen, record));
  for (const threshold of seen.unseenThresholds)
    reasons.push(`k6 had nothing to compare with the threshold ${threshold}, so it says nothing`);
  return [...reasons, ...difference(seen, record)];
}

/** Most of what clients asked for failed, more than faults explain, and nobody was to judge it. */
function unjudgedFailures({ unjudged }: LoadSeen, record: RunRecord): string[] {
  if (leavesOpen(record)) return [];
  const share = disturbedShare(record);
  return unjudged
    .filter(({ failed, of }) => failed - share * of > (1 - share) * of * UNJUDGED_MAX)
    .map(({ what, failed, of }) => `${failed} of ${of} ${what} failed, and ${UNJUDGED_BECAUSE[what]}`);
}

/** The part of the load in which faults were in force: they explain what fails then, and what is not started. */
function disturbedShare(record: RunRecord): number {
  const { from, to = from } = record.load!;
  const disturbed = intersect([{ from, to }], faultWindows(record, to)).reduce((sum, span) => sum + lengthOf(span), 0);
  return disturbed / Math.max(1, to - from);
}

/** A drill is about its own alerts, and may break everything else. */
function leavesOpen({ scenario }: RunRecord): boolean {
  return scenario.notJudged?.some(({ alert }) => alert === OTHERS) === true;
}

function difference({ iterations, dropped, isDroppingUnjudged }: LoadSeen, record: RunRecord): string[] {
  const { planned, exitCode, from, to = from } = record.load!;
  if (planned === undefined) return [];
  const explained = isDroppingUnjudged && !leavesOpen(record) ? planned * disturbedShare(record) : dropped;
  const begun = iterations + Math.round(Math.min(dropped, explained));
  const wantedMs = shortestMs(record.scenario.load);
  const texts: string[] = [];
  if (Math.abs(begun - planned) > planned * DIFFERENCE_MAX + 1)
    texts.push(`the load had ${begun} iterations, and the scenario plans ${planned}`);
  else if (to - from < wantedMs * (1 - SHORTER_MAX) - SHORTER_MS_MAX)
    texts.push(`the load lasted ${formatDuration(to - from)}, and the scenario plans ${formatDuration(wantedMs)}`);
  const why =
    exitCode === EXIT_CODE_THRESHOLDS && begun <= planned
      ? 'a threshold with `abortOnFail` ended it early'
      : dropped > explained
        ? `k6 did not start ${dropped}, since all its clients were waiting for answers`
        : "take the script's options from `loadOptions`, or write its own ones into the scenario";
  return texts.map((text) => `${text}: ${why}`);
}

/** With a number of operations, the last one begins before the time is over. */
function shortestMs({ durationMs, closed }: LoadPlan): number {
  return closed === undefined ? durationMs : durationMs * (1 - 1 / closed.count);
}
