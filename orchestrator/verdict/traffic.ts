/**
 * Counts the requests of the load by destination and outcome, from the series that k6 pushed. Requests of setup() and
 * teardown() are counted separately.
 */

import { objectiveSpans } from '../model/fault_objectives.ts';
import type { RunRecord } from '../model/record.ts';
import { LATENCY_OBJECTIVE } from '../model/scenario.ts';
import { union } from '../model/spans.ts';
import { ADDRESS_TAG, OUTSIDE_LOAD } from '../model/traffic.ts';
import type { Span } from '../model/verdict.ts';
import type { LoadSummary } from '../programs/k6/summary.ts';
import { usesLibrary } from '../programs/k6/totals.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { faultWindows } from './facts.ts';
import { type Cumulative, K6Counter } from './k6_counter.ts';
import { failureSelectors } from './thresholds.ts';

export type Protocol = 'HTTP' | 'gRPC' | 'WebSocket';

/**
 * `rejected`: the server refused the request, as with a 404 that the script names. `error`: the server could not serve
 * it, or did not answer.
 */
export type Outcome = 'served' | 'redirect' | 'rejected' | 'error' | 'unknown';

/** A total (`all`), and the part of it outside faults (`calm`). */
export interface Count {
  readonly all: number;
  readonly calm: number;
}

export interface Requests extends Count {
  readonly protocol: Protocol;
  /** For example `http://127.0.0.1:8080`, or `127.0.0.1:8080` for gRPC; undefined if k6 did not record it. */
  readonly address: string | undefined;
  /** k6's scenario; empty if the script has turned that tag off. */
  readonly scenario: string;
  readonly outcome: Outcome;
  /** Whether one of the script's thresholds on failures selects these requests. */
  readonly hasThreshold: boolean;
  /** The number of requests that ended after the last recovery; 0 if the load did not continue after it. */
  readonly late: number;
}

export interface Period {
  /** The name of the injection; absent for the time in which the scenario's own objective holds. */
  readonly fault?: string;
  /** The time in which the fault's objective holds. */
  readonly span?: Span;
  /** The availability objective for this period. */
  readonly wanted: number;
  readonly all: number;
  readonly failed: number;
}

export interface Traffic {
  readonly requests: readonly Requests[];
  /** The HTTP requests of setup() and teardown(). */
  readonly outsideLoad: readonly Requests[];
  readonly iterations: Count;
  /** The attempts counted by Gameday's k6 library, by node index. */
  readonly attempts: ReadonlyMap<string, number>;
  /** For each latency objective that k6's timings can judge: how many operations were timed, and how many met it. */
  readonly latencies: Readonly<Record<string, { readonly timed: number; readonly inTime: number }>>;
  /** The operation counts for each fault that states `availability`, and for the remaining time. */
  readonly periods?: readonly Period[];
  /** Whether Gameday tagged the script's requests with their addresses. */
  readonly isTagged: boolean;
}

type Labels = Readonly<Record<string, string>>;

/** The margin around a fault. k6 pushes once a second, so requests close to a fault cannot be told from those in it. */
const MARGIN_MS = { before: 1000, after: 2000 };

/** The gRPC codes that reject a call: INVALID_ARGUMENT, NOT_FOUND, ALREADY_EXISTS, … UNAUTHENTICATED. */
const GRPC_REJECTED = new Set(['3', '5', '6', '7', '9', '10', '11', '16']);

function httpOutcome({ status, expected_response: expected }: Labels, named: readonly number[] | undefined): Outcome {
  if (expected === undefined && status === undefined) return 'unknown';
  // Without a response callback, k6 does not set `expected_response`.
  const isExpected = expected === undefined ? /^[23]/.test(status!) : expected === 'true' && status !== '0';
  if (!isExpected) return named?.includes(Number(status)) === false ? 'error' : classifyFailure(status);
  return /^30[12378]$/.test(status ?? '') ? 'redirect' : 'served';
}

/** Classifies a failed request. 408 and 429 are errors, since they mean that the server cannot keep up. */
function classifyFailure(status = ''): Outcome {
  return /^4(?!08|29)/.test(status) ? 'rejected' : 'error';
}

function grpcOutcome({ status }: Labels): Outcome {
  if (status === undefined) return 'unknown';
  if (status === '0') return 'served';
  return GRPC_REJECTED.has(status) ? 'rejected' : 'error';
}

/** A connection that was refused has no status. */
function webSocketOutcome({ status }: Labels): Outcome {
  return status === '101' ? 'served' : classifyFailure(status);
}

export async function readTraffic(api: PromApi, record: RunRecord, summary: LoadSummary): Promise<Traffic> {
  const counter = new K6Counter(api, record, disturbedTimes(record));
  // With the library only request totals are needed, which saves queries over a soak's many series.
  const hasLibrary = usesLibrary(summary);
  const ofRequests = hasLibrary ? new K6Counter(api, record, []) : counter;
  const has = (metric: string) => summary.metrics.some(({ name }) => name === metric);
  const http = (range: string) => withThresholds(range, failureSelectors(summary));
  const grpc = (range: string) => `histogram_count(last_over_time(k6_grpc_req_duration_seconds${range}))`;
  const webSocket = (range: string) => `last_over_time(k6_ws_sessions_total${range})`;
  const rows = [
    ...(has('http_reqs')
      ? await countRequests(ofRequests, 'HTTP', http, (labels) => httpOutcome(labels, record.load!.namedStatuses))
      : []),
    ...(has('grpc_req_duration') ? await countRequests(ofRequests, 'gRPC', grpc, grpcOutcome) : []),
    ...(has('ws_sessions') ? await countRequests(ofRequests, 'WebSocket', webSocket, webSocketOutcome) : []),
  ];
  const attempts = await ofRequests.count((range) => `last_over_time(k6_attempts_total${range})`, ['node']);
  return {
    requests: rows.filter(({ isLoad }) => isLoad),
    outsideLoad: rows.filter(({ isLoad, protocol }) => !isLoad && protocol === 'HTTP'),
    iterations: await counter.total((range) => `last_over_time(k6_iterations_total${range})`),
    attempts: new Map(attempts.map(({ labels, all }) => [labels.node ?? '', all])),
    latencies: await latencies(counter, record, hasLibrary),
    periods: await periods(api, record),
    isTagged: rows.some(({ isTagged }) => isTagged),
  };
}

async function periods(api: PromApi, record: RunRecord): Promise<Period[] | undefined> {
  const spans = objectiveSpans(record.scenario, record.faults, 'availability');
  if (spans.length === 0) return undefined;
  const counter = new K6Counter(api, record, union(spans));
  const all: Cumulative = (range) => `last_over_time(k6_operations_total${range})`;
  const failed: Cumulative = (range) => `last_over_time(k6_operations_total{outcome="failed"}${range})`;
  const allIn = await counter.totalsIn(all, spans);
  const failedIn = await counter.totalsIn(failed, spans);
  const ofFaults = spans.flatMap(({ fault, objective, ...span }, place) =>
    objective === null ? [] : [{ fault, span, wanted: objective.value, all: allIn[place]!, failed: failedIn[place]! }],
  );
  const rest = { all: (await counter.total(all)).calm, failed: (await counter.total(failed)).calm };
  return [...ofFaults, { wanted: record.scenario.objectives.availability!.value, ...rest }];
}

/** The counts of HTTP requests; those that one of the selectors matches get the label `threshold`. */
function withThresholds(range: string, selectors: readonly string[]): string {
  const counts = (selector: string) => `last_over_time(k6_http_reqs_total${selector}${range})`;
  if (selectors.length === 0) return counts('');
  const selected = `(${selectors.map(counts).join(' or ')})`;
  return `label_replace(${selected}, "threshold", "yes", "", "") or (${counts('')} unless ${selected})`;
}

/**
 * Counts the operations outside faults that met each latency objective. Without Gameday's library, GET and HEAD are
 * reads and all other methods are writes.
 */
async function latencies(counter: K6Counter, record: RunRecord, hasLibrary: boolean): Promise<Traffic['latencies']> {
  const found: Record<string, { timed: number; inTime: number }> = {};
  for (const [name, { value }] of Object.entries(record.scenario.objectives)) {
    const operation = LATENCY_OBJECTIVE.exec(name)?.[1];
    if (operation === undefined) continue;
    const methods = `method!="", method${operation === 'read' ? '=~' : '!~'}"GET|HEAD"`;
    const series = hasLibrary
      ? `k6_operation_duration_seconds{operation="${operation}"}`
      : `k6_http_req_duration_seconds{${methods}, group!~"${SETUP_GROUPS}", ${ADDRESS_TAG}!="${OUTSIDE_LOAD}"}`;
    const times = (range: string) => `last_over_time(${series}${range})`;
    const timed = (range: string) => `histogram_count(${times(range)})`;
    // The share of an empty histogram is NaN, which must not spoil the sum.
    const inTime = (range: string) => `histogram_fraction(-Inf, ${value}, ${times(range)}) * ${timed(range)} >= 0`;
    found[name] = { timed: (await counter.total(timed)).calm, inTime: Math.round((await counter.total(inTime)).calm) };
  }
  return found;
}

const SETUP_GROUPS = '::(setup|teardown)(::.*)?';

async function countRequests(
  counter: K6Counter,
  protocol: Protocol,
  counts: Cumulative,
  outcomeOf: (labels: Labels) => Outcome,
) {
  const kept = [ADDRESS_TAG, 'origin', 'stage', 'scenario', 'status', 'expected_response', 'threshold'];
  // A gRPC URL has no scheme. An HTTP URL without one is a name that the script gave to the request.
  const origin = protocol === 'gRPC' ? '((?:[a-z]+:/{2,3})?[^/]*)/.*' : '([a-zA-Z]+://[^/?#$]+)(?:[/?#].*)?';
  const labelled: Cumulative = (range) => {
    const withOrigin = `label_replace(${counts(range)}, "origin", "$1", "url", "${origin}")`;
    return `label_replace(${withOrigin}, "stage", "$1", "group", "${SETUP_GROUPS}")`;
  };
  return (await counter.count(labelled, kept)).map(({ labels, all, calm, late }) => ({
    protocol,
    address: labels[ADDRESS_TAG] || labels.origin?.replace(/\/\/[^/]*@/, '//'),
    scenario: labels.scenario ?? '',
    outcome: outcomeOf(labels),
    hasThreshold: labels.threshold !== undefined,
    all,
    calm,
    late,
    // A group that the script itself names "setup" has a scenario label; the real setup() has none.
    isLoad: labels[ADDRESS_TAG] !== OUTSIDE_LOAD && (labels.stage === undefined || labels.scenario !== undefined),
    isTagged: labels[ADDRESS_TAG] !== undefined,
  }));
}

/** The times from each injection until the nodes were ready again, and the pauses of a resumed run, with margins. */
function disturbedTimes(record: RunRecord): Span[] {
  const { from, to: end = from } = record.load!;
  const recoveries = record.faults.flatMap(({ injectedAt, recoveredAt }) =>
    injectedAt === undefined || recoveredAt === undefined ? [] : [{ from: injectedAt, to: recoveredAt }],
  );
  const spans = [...faultWindows(record, end), ...recoveries, ...(record.pauses ?? [])];
  return union(spans.map(({ from, to }) => ({ from: from - MARGIN_MS.before, to: to + MARGIN_MS.after })));
}
