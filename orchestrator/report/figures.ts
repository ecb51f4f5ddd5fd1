/** A run's throughput, latency and availability: from its history, or else from the record of its load. */
import { type Coverage, type FailedAttempt, readTimings, type Timing } from '../inputs/history/timings.ts';
import { type RequestSource, readRequests } from '../inputs/requests/file.ts';
import { loadedMs, type RunRecord } from '../model/record.ts';
import type { RequestTally } from '../model/requests/tally.ts';
import { Totals } from '../model/requests/totals.ts';
import { type LoadSummary, operationsOf, readLoadSummary, totalOf, usesLibrary } from '../programs/k6/summary.ts';
import { Latencies, type Latency } from './latencies.ts';
import { loadEnd } from './periods.ts';

export interface Figures {
  /** A script without Gameday's library has no operations: k6 counts its requests, or only its iterations. */
  readonly counted: 'operations' | 'requests' | 'iterations';
  readonly total: number;
  /** The number of failures. Like `availability`, it is null if k6 cannot tell them, as for iterations. */
  readonly failed: number | null;
  readonly servedPerSecond: number;
  /** The share that was served, from 0 to 1. */
  readonly availability: number | null;
  /** An operation that failed counts with the time that it took. Null if the source has no latencies. */
  readonly latency: Latency | null;
  readonly writeLatency: Latency | null;
  readonly readLatency: Latency | null;
  /** One sentence that says where the figures come from. */
  readonly source: string;
}

interface MeasureOptions {
  /** These callbacks receive each operation and each failed request, so that the history is read only once. */
  readonly take?: (timing: Timing) => void;
  readonly takeAttempt?: (attempt: FailedAttempt) => void;
  /** When the signal aborts, reading a long history stops and k6's summary is used instead. */
  readonly signal?: AbortSignal;
}

/** This many operations are read even after an abort, since that takes only a moment. */
const ALWAYS_READ = 100_000;

/**
 * Never rejects. The figures are null if the run had no load, or nothing of it was counted, and `coverage` is null if
 * the history was not read to its end.
 */
export async function measureLoad(
  record: RunRecord,
  runDirectory: string,
  { take, takeAttempt, signal }: MeasureOptions,
): Promise<{ readonly figures: Figures | null; readonly coverage: Coverage | null }> {
  if (record.load === null) return { figures: null, coverage: null };
  const tally = new Tally();
  const count = (timing: Timing) => {
    if (tally.total >= ALWAYS_READ) signal?.throwIfAborted();
    tally.add(timing);
    const isInPause = record.pauses?.some(({ from, to }) => from <= timing.start && timing.start < to);
    if (isInPause && timing.outcome === 'ok') tally.servedInPauses += 1;
    take?.(timing);
  };
  const coverage = await readTimings(runDirectory, count, takeAttempt).catch(() => null);
  if (coverage === 'all') return { figures: figuresFromHistory(record, tally), coverage };
  const summary = await readLoadSummary(runDirectory).catch(() => null);
  const figures = summary && figuresFromSummary(record, summary);
  // An older history has only the answered operations. If none failed, it is complete.
  if (coverage === 'answered' && figures?.failed === 0)
    return { figures: { ...figures, ...tally.latencies(), source: SOURCES.answered }, coverage };
  const recorded = await figuresFromRecord({ record, runDirectory, signal }, figures).catch(() => null);
  return { figures: withUnanswered(recorded ?? figures, record), coverage };
}

function withUnanswered(figures: Figures | null, { unanswered }: RunRecord): Figures | null {
  if (unanswered === undefined || figures?.counted !== 'requests') return figures;
  const [total, failed] = [figures.total + unanswered, figures.failed! + unanswered];
  const source = `${figures.source} The requests that were never answered count as failed, and have no latency.`;
  return { ...figures, total, failed, availability: (total - failed) / total, source };
}

const SOURCES = {
  all: 'From the history of all operations.',
  record: 'From the record of the load, without setup() and teardown(); percentiles may be off by 9 %.',
  answered: "Counts are from k6's summary, latencies from the history, in whole milliseconds.",
  operations: "From k6's summary of the operations",
  requests: "From k6's summary of the script's HTTP requests, including those in setup()",
  iterations: "From k6's summary of the script's iterations",
};

class Tally {
  readonly #all = new Latencies();
  readonly #byKind = { write: new Latencies(), read: new Latencies() };
  total = 0;
  failed = 0;
  lastEnd = 0;
  /** The pauses of a resumed run count neither by their time nor by their operations towards the throughput. */
  servedInPauses = 0;

  add({ kind, start, ms, outcome }: Timing): void {
    this.total += 1;
    if (outcome !== 'ok') this.failed += 1;
    if (ms === null) return;
    this.#all.add(ms);
    this.#byKind[kind].add(ms);
    this.lastEnd = Math.max(this.lastEnd, start + ms);
  }

  latencies(): Pick<Figures, 'latency' | 'writeLatency' | 'readLatency'> {
    const { write, read } = this.#byKind;
    return { latency: this.#all.summary(), writeLatency: write.summary(), readLatency: read.summary() };
  }
}

/** The time of the load in seconds, without the moment that k6 takes to exit after its planned time. */
function loadSeconds(record: RunRecord, lastEnd: number): number {
  const plannedMs = record.scenario.load.durationMs;
  const ranMs = loadedMs(record, loadEnd(record) ?? lastEnd);
  return Math.max(Math.min(plannedMs, ranMs), loadedMs(record, lastEnd), 1) / 1000;
}

function figuresFromHistory(record: RunRecord, tally: Tally): Figures {
  const { total, failed, lastEnd, servedInPauses } = tally;
  return {
    counted: 'operations',
    ...shares(total, failed, loadSeconds(record, lastEnd), servedInPauses),
    ...tally.latencies(),
    source: SOURCES.all,
  };
}

function shares(total: number, failed: number | null, seconds: number, servedInPauses = 0) {
  const served = total - (failed ?? 0);
  return {
    total,
    failed,
    servedPerSecond: (served - servedInPauses) / seconds,
    availability: failed === null ? null : served / total,
  };
}

/** Returns null where k6's summary is better: if the record lacks over 1 % of it, or both count the same, since its percentiles are exact. */
async function figuresFromRecord(source: RequestSource, ofSummary: Figures | null): Promise<Figures | null> {
  const { record } = source;
  const totals = new Totals();
  const kind = ofSummary && { operations: 'operation', requests: 'http', iterations: 'iteration' }[ofSummary.counted];
  let ofKind = 0;
  let lastEnd = 0;
  await readRequests(source, (batch) => {
    totals.add(batch);
    lastEnd = Math.max(lastEnd, batch.to);
    if (batch.kind === kind) ofKind += batch.tally.count;
  });
  const { counted } = totals;
  const { count, failed } = totals[counted];
  const isSame = counted === ofSummary?.counted && count === ofKind && !record.load!.earlierSummaryPaths;
  if (count === 0 || ofKind < 0.99 * (ofSummary?.total ?? 0) || isSame) return null;
  return {
    counted,
    ...shares(count, counted === 'iterations' ? null : failed, loadSeconds(record, loadEnd(record) ?? lastEnd)),
    latency: latencyOf(totals[counted]),
    writeLatency: latencyOf(totals.writes),
    readLatency: latencyOf(totals.reads),
    source: SOURCES.record,
  };
}

export function latencyOf(tally: RequestTally): Latency | null {
  const at = (quantile: number) => tally.quantile(quantile)!;
  return tally.timed === 0 ? null : { p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}

function figuresFromSummary(record: RunRecord, summary: LoadSummary): Figures | null {
  const { counted, total, failed, trend } = summaryCounts(summary);
  const end = loadEnd(record);
  if (total === 0 || end === undefined) return null;
  const worst = record.load!.earlierSummaryPaths === undefined ? '' : '; latencies are those of the worst k6 process';
  return {
    counted,
    ...shares(total, failed, loadSeconds(record, end)),
    latency: summaryLatency(summary, trend),
    writeLatency: summaryLatency(summary, `${trend}{operation:write}`),
    readLatency: summaryLatency(summary, `${trend}{operation:read}`),
    source: `${record.simulated === undefined ? SOURCES[counted] : "From the simulator's counts"}${worst}.`,
  };
}

function summaryCounts(
  summary: LoadSummary,
): Pick<Figures, 'counted' | 'total' | 'failed'> & { readonly trend: string } {
  if (usesLibrary(summary)) {
    const { all, failed } = operationsOf(summary);
    return { counted: 'operations', total: all, failed, trend: 'operation_duration' };
  }
  const requests = totalOf(summary, 'http_reqs');
  if (requests === 0)
    return { counted: 'iterations', total: totalOf(summary, 'iterations'), failed: null, trend: 'iteration_duration' };
  // A "pass" of `http_req_failed` is a request that failed. Without a response callback k6 has no such metric.
  const failed = summary.metrics.find(({ name }) => name === 'http_req_failed')?.values.passes ?? null;
  return { counted: 'requests', total: requests, failed, trend: 'http_req_duration' };
}

function summaryLatency({ metrics }: LoadSummary, trend: string): Latency | null {
  const values = metrics.find(({ name }) => name === trend)?.values;
  if (values === undefined || values.count === 0) return null;
  const seconds = (statistic: string) => (values[statistic] ?? Number.NaN) / 1000;
  return { p50: seconds('med'), p95: seconds('p(95)'), p99: seconds('p(99)'), max: seconds('max') };
}
