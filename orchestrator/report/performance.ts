/** The table of throughput and latency: a row for each part of a run, and one for the whole load. */

import type { Coverage, Timing } from '../inputs/history/timings.ts';
import { readRequests } from '../inputs/requests/file.ts';
import type { PushQueries } from '../inputs/requests/pushed.ts';
import { formatValue } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import { type Batch, countedAs } from '../model/requests/batch.ts';
import { RequestTally } from '../model/requests/tally.ts';
import type { Span } from '../model/verdict.ts';
import { AttemptTally, type FailedAttempts } from './attempts.ts';
import { type Figures, latencyOf, measureLoad } from './figures.ts';
import { Latencies } from './latencies.ts';
import { byNode, type RangeQueries } from './panels.ts';
import { isRising, loadSpan, type NamedSpan, offeredIn, splitIntoPeriods } from './periods.ts';
import { describeSaturation, rateText } from './saturation.ts';

/** What clients saw in a period. Rates are per second, times in seconds. A figure without data is NaN. */
interface Service {
  readonly served: number;
  readonly failed: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
}

const RESOURCE_QUERIES = {
  processors: 'sum(avg_over_time(gameday_machine_processors_ratio[RANGE]))',
  cores: 'max(rate(process_cpu_seconds_total{node!=""}[RANGE]))',
  fsync: 'max(avg_over_time(gameday_machine_fsync_seconds[RANGE]))',
};

export type Period = { readonly name: string; readonly offered: number } & Service &
  Readonly<Record<keyof typeof RESOURCE_QUERIES, number>>;

export interface Performance {
  /** Says where a rising load met its limit, and where the figures come from. */
  readonly sentence: string;
  /** The parts of the run. The last entry covers the whole load. */
  readonly periods: readonly Period[];
}

export const PERFORMANCE_COLUMNS = ['When', 'Offered', 'Served', 'Failed', 'p50', 'p95', 'p99', 'Host CPU'];

const PERIODS_MAX = 30;
/** The shortest period. k6 sends its series once a second, and a rate needs a few samples. */
const PERIOD_MS_MIN = { history: 500, series: 3000 };

const PERIOD_SOURCES: Readonly<Record<Coverage | 'series', string>> = {
  all: 'Failures and latencies are counted in the period in which an operation began. "Served" is counted in the period in which it ended. Latencies include retries.',
  answered:
    "In the other rows, counts are estimates from k6's series. Latencies are from the history, which in this run has only answered requests.",
  series:
    "The other rows are rough estimates from k6's series, which come once a second and count an operation when it ends.",
};

export interface LoadFigures {
  readonly figures: Figures | null;
  readonly performance: Performance | null;
  readonly attempts: readonly FailedAttempts[];
}

/**
 * Reads the history once, for the figures of the whole load and those of its parts.
 * @param api has the machine's figures
 * @param pushes has the clients' figures in a run without a record of the load
 */
export async function collectPerformance(
  record: RunRecord,
  runDirectory: string,
  api: RangeQueries | undefined,
  signal?: AbortSignal,
  pushes?: PushQueries,
): Promise<LoadFigures> {
  const spans = splitIntoPeriods(record).filter(({ from, to }) => to - from >= PERIOD_MS_MIN.history);
  const tallies = spans.slice(0, PERIODS_MAX).map((span) => new PeriodTally(span));
  const failures = new AttemptTally();
  const { figures, coverage } = await measureLoad(record, runDirectory, {
    take(timing) {
      for (const tally of tallies) tally.add(timing);
    },
    takeAttempt: (attempt) => failures.add(attempt),
    signal,
  });
  const recorded = new AttemptTally();
  const take = (batch: Batch) => {
    recorded.addBatch(batch, (figures?.counted ?? 'operations') === 'operations');
    if (countedAs(batch) === figures?.counted) for (const tally of tallies) tally.addBatch(batch);
  };
  const edges = tallies.flatMap(({ span }) => [span.from, span.to]);
  const read = () => readRequests({ record, runDirectory, api: pushes, signal }, take, edges).then(() => true);
  const isRead = coverage !== 'all' && (await read().catch(() => false));
  const attempts = isRead ? recorded.result() : coverage === null ? [] : failures.result();
  const load = loadSpan(record);
  if (figures === null || load === undefined) return { figures, performance: null, attempts };
  const period = async (span: NamedSpan, service: Service): Promise<Period> => ({
    name: span.name,
    // The scenario's rate counts iterations, and one may make several requests.
    offered: figures.counted === 'requests' ? Number.NaN : offeredIn(record, span),
    ...service,
    ...(await queryAtEnd(api && byNode(api, record.nodes), RESOURCE_QUERIES, span)),
  });
  const parts: Period[] = [];
  for (const tally of tallies) {
    const estimated = isRead ? tally.estimate(figures) : undefined;
    const service = coverage === null ? estimated : tally.service(coverage, estimated);
    if (service !== undefined) parts.push(await period(tally.span, service));
  }
  const { servedPerSecond: served, failed, latency } = figures;
  const whole = await period({ name: 'whole load', ...load }, toService(served, failed, latency));
  const sentences = [
    isRising(record) && parts.length > 1 && !Number.isNaN(whole.offered) && describeSaturation(parts),
    parts.length === 0 || coverage === 'all' ? figures.source : `Whole load: ${lowerFirst(figures.source)}`,
    parts.length > 0 && PERIOD_SOURCES[coverage ?? 'series'],
    spans.length > PERIODS_MAX && `Only the first ${PERIODS_MAX} of ${spans.length} periods are shown.`,
  ];
  const sentence = sentences.filter(Boolean).join(' ');
  return { figures, performance: { sentence, periods: [...parts, whole] }, attempts };
}

const lowerFirst = (text: string) => text.charAt(0).toLowerCase() + text.slice(1);

function toService(served: number, failed: number | null, latency: Figures['latency']): Service {
  const { p50 = Number.NaN, p95 = Number.NaN, p99 = Number.NaN } = latency ?? {};
  return { served, failed: failed ?? Number.NaN, p50, p95, p99 };
}

/**
 * Counts the operations of one period. An operation that a fault delays belongs to that fault's period, even if it ends
 * later.
 */
class PeriodTally {
  readonly span: NamedSpan;
  readonly #latencies = new Latencies();
  readonly #ended = new RequestTally();
  #served = 0;
  #failed = 0;

  constructor(span: NamedSpan) {
    this.span = span;
  }

  add({ start, ms, outcome }: Timing): void {
    if (ms === null) return;
    if (outcome === 'ok' && this.#contains(start + ms)) this.#served += 1;
    if (!this.#contains(start)) return;
    this.#latencies.add(ms);
    if (outcome !== 'ok') this.#failed += 1;
  }

  /** A batch counts with the part of its time that lies in the period. */
  addBatch({ from, to, tally }: Batch): void {
    const sharedMs = Math.min(to, this.span.to) - Math.max(from, this.span.from);
    const share = from < to ? sharedMs / (to - from) : Number(this.#contains(to));
    if (share > 0) this.#ended.add(tally, share);
  }

  /** Returns the figures of the batches; undefined if there are none, or the period is too short. */
  estimate(figures: Figures): Service | undefined {
    const { count, failed } = this.#ended;
    const lengthMs = this.span.to - this.span.from;
    if (count === 0 || lengthMs < PERIOD_MS_MIN.series) return undefined;
    const served = (1000 * (count - failed)) / lengthMs;
    return toService(served, figures.failed === null ? null : Math.round(failed), latencyOf(this.#ended));
  }

  /** @param estimated has the counts where the history does not tell the operations of the load from other requests */
  service(coverage: Coverage, estimated: Service | undefined): Service {
    const latency = this.#latencies.summary();
    if (coverage === 'answered') return toService(estimated?.served ?? Number.NaN, estimated?.failed ?? null, latency);
    return toService((1000 * this.#served) / (this.span.to - this.span.from), this.#failed, latency);
  }

  #contains(time: number): boolean {
    return time >= this.span.from && time < this.span.to;
  }
}

/**
 * Evaluates each query at the end of the span, with the span's length in place of `RANGE`. A query without a result
 * gives NaN.
 */
async function queryAtEnd<Name extends string>(
  api: RangeQueries | undefined,
  queries: Readonly<Record<Name, string>>,
  { from, to }: Span,
): Promise<Record<Name, number>> {
  const grid = { fromMs: to, toMs: to, stepMs: 1000 };
  const values = Object.entries<string>(queries).map(async ([name, query]) => {
    const found = await api?.queryRange(query.replaceAll('RANGE', `${Math.round(to - from)}ms`), grid).catch(() => []);
    return [name, found?.[0]?.points[0]?.[1] ?? Number.NaN];
  });
  return Object.fromEntries(await Promise.all(values));
}

export function performanceRow({ name, offered, served, failed, p50, p95, p99, processors }: Period): string[] {
  return [
    name,
    rateText(offered),
    rateText(served),
    formatValue(failed, 'none', 0),
    ...[p50, p95, p99].map((seconds) => formatValue(seconds, 's')),
    formatValue(processors, 'percentunit', 0),
  ];
}
