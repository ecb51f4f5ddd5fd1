/** Throughput and latency in each part of a run: during each fault, or at each step of a rising load. */
import { rateAt } from '../../loadtests/profiles.ts';
import { injectionName, type RunRecord } from '../model/record.ts';
import type { Span } from '../model/verdict.ts';
import { formatOffset, formatValue } from './format.ts';
import type { RangeQueries } from './panels.ts';

const QUERIES = {
  served: 'sum(rate(k6_operations_total{outcome="ok"}[RANGE]))',
  p50: 'histogram_quantile(0.5, sum(rate(k6_operation_duration_seconds[RANGE])))',
  p95: 'histogram_quantile(0.95, sum(rate(k6_operation_duration_seconds[RANGE])))',
  processors: 'sum(avg_over_time(gameday_machine_processors_ratio[RANGE]))',
  cores: 'max(rate(process_cpu_seconds_total{node!=""}[RANGE]))',
  fsync: 'max(avg_over_time(gameday_machine_fsync_seconds[RANGE]))',
};

/** A figure without data is NaN. */
export type Period = { readonly name: string; readonly offered: number } & Readonly<
  Record<keyof typeof QUERIES, number>
>;

export interface Performance {
  readonly sentence: string;
  readonly periods: readonly Period[];
}

export const PERFORMANCE_COLUMNS = ['When', 'Offered', 'Served', 'p50', 'p95', 'Processors'];

const RISING = ['breakpoint', 'stress', 'spike'];
const STEPS = 10;
const PERIODS_MAX = 30;
/** A rate needs a few samples. */
const PERIOD_MS_MIN = 3000;
/** Below this share of the offered rate the system does not keep up. */
const KEPT_UP = 0.9;
const BUSY = 0.9;
const SLOW_FSYNC_SECONDS = 0.05;
const NO_LIMIT =
  'Neither the processors nor the disk were used up: look at the network, and at limits of the system itself.';

/** Null for a load that neither rises nor meets a fault. */
export async function collectPerformance(api: RangeQueries, record: RunRecord): Promise<Performance | null> {
  const { load, scenario } = record;
  if (load?.to === undefined || scenario.load.closed !== undefined) return null;
  const { profile, ratePerSecond, durationMs } = scenario.load;
  const size = { profile, ratePerSecond, durationSeconds: durationMs / 1000 };
  const isRising = RISING.includes(profile);
  const spans = isRising ? steps(load.from, Math.min(durationMs, load.to - load.from)) : faults(record, load.from);
  const periods: Period[] = [];
  for (const { name, from, to } of spans.filter((span) => span.to - span.from >= PERIOD_MS_MIN).slice(0, PERIODS_MAX)) {
    const figures = Object.entries(QUERIES).map(async ([figure, query]) => {
      const [series] = await api.queryRange(query.replace('RANGE', `${to - from}ms`), {
        fromMs: to,
        toMs: to,
        stepMs: 1000,
      });
      return [figure, series?.points[0]?.[1] ?? Number.NaN];
    });
    const offered = rateAt(size, ((from + to) / 2 - load.from) / 1000);
    periods.push({ name, offered, ...Object.fromEntries(await Promise.all(figures)) });
  }
  if (periods.length < 2 || !periods.some(({ served }) => served > 0)) return null;
  return {
    periods,
    sentence: isRising ? describeSaturation(periods) : 'Operations of clients, by the time at which they ended.',
  };
}

type Named = Span & { readonly name: string };

function steps(begin: number, durationMs: number): Named[] {
  const stepMs = Math.floor(durationMs / STEPS);
  return Array.from({ length: STEPS }, (_, step) => ({
    name: formatOffset(step * stepMs),
    from: begin + step * stepMs,
    to: begin + (step + 1) * stepMs,
  }));
}

function faults(record: RunRecord, begin: number): Named[] {
  const spans = record.faults
    .flatMap((fault) =>
      fault.injectedAt === undefined || fault.healedAt === undefined
        ? []
        : [{ name: injectionName(fault), from: Math.round(fault.injectedAt), to: Math.round(fault.healedAt) }],
    )
    .sort((a, b) => a.from - b.from);
  return spans.length === 0 ? [] : [{ name: 'before the faults', from: begin, to: spans[0]!.from }, ...spans];
}

const rate = (perSecond: number) => (Number.isNaN(perSecond) ? '–' : `${Math.round(perSecond)}/s`);

/** Describes the rate at which throughput stops following the load, and the resource that ran out there. */
export function describeSaturation(periods: readonly Period[]): string {
  const peak = Math.max(...periods.map(({ served }) => served || 0));
  // At a rate that was served later, the system was only warming up.
  const saturated = periods.find(({ offered, served }) => offered > peak && served < KEPT_UP * offered);
  if (saturated === undefined)
    return `The system kept up to the end, at ${rate(peak)}. Raise the rate to find its limit.`;
  // A resource may run out only at the end of that period.
  const limit = limitOf(saturated) ?? limitOf(periods[periods.indexOf(saturated) + 1] ?? saturated) ?? NO_LIMIT;
  return `Throughput falls behind at an offered ${rate(saturated.offered)}; its peak is ${rate(peak)}. ${limit}`;
}

function limitOf({ processors, cores, fsync }: Period): string | undefined {
  if (processors >= BUSY) return `The processors were the limit: ${formatValue(processors, 'percentunit', 0)} in use.`;
  if (fsync >= SLOW_FSYNC_SECONDS) return `The disk was probably the limit: an fsync took ${formatValue(fsync, 's')}.`;
  if (cores >= BUSY) return `One process was probably the limit: it used ${cores.toFixed(1)} cores.`;
  return undefined;
}

export function performanceRow({ name, offered, served, p50, p95, processors }: Period): string[] {
  return [
    name,
    rate(offered),
    rate(served),
    formatValue(p50, 's'),
    formatValue(p95, 's'),
    formatValue(processors, 'percentunit', 0),
  ];
}
