/** Reads what a running k6 has counted so far, from the answer of its REST API. Pure. */
import { FIRST_TAG, SECOND_TAG } from '../../../loadtests/step_tags.ts';
import type { Counted } from '../../model/requests/batch.ts';

export interface Totals {
  readonly at: number;
  readonly counted: Counted;
  /** Those that have ended, of what `counted` says. */
  readonly ended: number;
  readonly failed: number;
  /** The time that they took in all. */
  readonly seconds: number;
  readonly p95Seconds: number | undefined;
  /** The HTTP requests that have no answer yet. */
  readonly waiting: number;
  readonly iterations: number;
  /** Of these, the first and the second ones of the users, if thresholds ask for them. */
  readonly firstIterations: number;
  readonly secondIterations: number;
  /** The iterations that threw. */
  readonly thrown: number;
  readonly dropped: number;
}

export interface MetricsAnswer {
  readonly data: readonly {
    readonly id: string;
    readonly attributes: { readonly sample: Readonly<Record<string, number>> };
  }[];
}

/** If a threshold asks for this metric, it gives the p95. */
export const WITHOUT_LOGINS = `http_req_duration{${FIRST_TAG}:false}`;

export function totalsOf({ data }: MetricsAnswer, at: number): Totals {
  const samples = new Map(data.map(({ id, attributes }) => [id, attributes.sample]));
  const value = (metric: string, field = 'count') => samples.get(metric)?.[field] ?? 0;
  const iterations = value('iterations');
  const completed = samples.get('gameday_iterations_completed')?.count ?? iterations;
  const timed = (counted: Counted, ended: number, failed: number, timer: string, judged = timer): Totals => ({
    at,
    counted,
    ended,
    failed,
    seconds: (ended * value(timer, 'avg')) / 1000,
    p95Seconds: value(judged, 'p(95)') / 1000 || undefined,
    waiting: value('gameday_waiting'),
    iterations,
    firstIterations: value(`iterations{${FIRST_TAG}:true}`),
    secondIterations: value(`iterations{${SECOND_TAG}:true}`),
    // An iteration is completed a moment before k6 counts it.
    thrown: Math.max(0, iterations - completed),
    dropped: value('dropped_iterations'),
  });
  const [operations, requests] = [value('operations'), value('http_reqs')];
  if (samples.has('operations_succeeded'))
    return timed(
      'operations',
      operations,
      Math.max(0, operations - value('operations_succeeded')),
      'operation_duration',
    );
  if (samples.has('gameday_waiting')) {
    const judged = samples.has(WITHOUT_LOGINS) ? WITHOUT_LOGINS : undefined;
    return timed('requests', requests, requests * value('http_req_failed', 'rate'), 'http_req_duration', judged);
  }
  // k6 counts neither the calls nor the failures of other protocols. An iteration has think time, so no limit applies to it.
  return timed('iterations', iterations, 0, 'iteration_duration', 'grpc_req_duration');
}

/** What happened between two readings. */
export function between(from: Totals, to: Totals) {
  const ended = to.ended - from.ended;
  const failed = Math.max(0, Math.min(ended, Math.round(to.failed - from.failed)));
  return {
    seconds: (to.at - from.at) / 1000,
    ended,
    failed,
    started: ended + to.waiting - from.waiting,
    meanSeconds: ended > 0 ? (to.seconds - from.seconds) / ended : undefined,
    iterations: to.iterations - from.iterations,
    thrown: to.thrown - from.thrown,
    dropped: to.dropped - from.dropped,
  };
}
