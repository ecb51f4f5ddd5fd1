/** Rates and latencies over time: of a run from the record of its load, and of a standing cluster from the nodes' metrics. */
import type { SystemManifest } from '../../../api/system.ts';
import { RequestReader } from '../../inputs/requests/file.ts';
import { type Batch, COUNTED, type Counted, countedAs, PUSH_MS } from '../../model/requests/batch.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import type { Grid } from '../../model/verdict.ts';
import type { RangeQueries } from '../panels.ts';

/** Rates per second and latencies. A figure that is not known is undefined. */
export interface Rates {
  readonly succeeded?: number;
  readonly failed?: number;
  readonly notStarted?: number;
  /** The latency in seconds at each of `QUANTILES`. */
  readonly latencies: readonly (number | undefined)[];
}

export interface Traffic {
  /** Iterations have no outcome. */
  readonly of: Counted;
  /** Says where the traffic is counted, and what counts as a failure. */
  readonly description: string;
  /** The time between two samples. */
  readonly intervalMs: number;
  /** All that a load has counted so far. */
  readonly total?: RequestTally;
  /** Returns the figures of the `windowMs` before each time of the grid. */
  rates(api: RangeQueries, grid: Grid, windowMs: number): Promise<Rates[]>;
}

/** Takes in what is new, and resolves with undefined if nothing is counted. Calls must not overlap. */
export type TrafficSource = (api: RangeQueries) => Promise<Traffic | undefined>;

export const QUANTILES = [0.5, 0.95, 0.99];
/** The record has what happened up to this much later. */
export const LATE_MS = 2500;
const SAMPLES_IN_PRESENT = 5;
const DESCRIPTIONS = {
  operations: 'as clients see them, retries included',
  requests: 'as k6 counts them',
  iterations: "k6's iterations, failed ones included",
};
/** The latest `STEPS_KEPT` steps of each length are kept. That is enough for any chart, and bounds the memory in a soak. */
const STEPS_MS = [1, 4, 16, 64, 256, 1024].map((seconds) => 1000 * seconds);
const STEPS_KEPT = 1300;

const timesOf = ({ fromMs, toMs, stepMs }: Grid) =>
  Array.from({ length: Math.floor((toMs - fromMs) / stepMs) + 1 }, (_, place) => fromMs + place * stepMs);

class RecentSteps {
  readonly total = new RequestTally();
  readonly #levels = STEPS_MS.map((stepMs) => ({ stepMs, steps: new Map<number, RequestTally>(), keptFrom: 0 }));

  /** Spreads the requests evenly over their span. */
  add({ from, to, tally }: Batch): void {
    this.total.add(tally);
    for (const level of this.#levels) {
      const { stepMs, steps } = level;
      for (let at = from - (from % stepMs); at <= to; at += stepMs) {
        if (!steps.has(at)) steps.set(at, new RequestTally());
        steps.get(at)!.add(tally, from === to ? 1 : (Math.min(to, at + stepMs) - Math.max(from, at)) / (to - from));
        if (steps.size <= STEPS_KEPT) continue;
        level.keptFrom = steps.keys().next().value! + stepMs;
        steps.delete(level.keptFrom - stepMs);
      }
    }
  }

  /** Returns what was counted per second in the whole steps that come nearest to the window before `to`. */
  perSecond(to: number, windowMs: number): RequestTally {
    const { stepMs, steps } = this.#levels.find(({ keptFrom }) => keptFrom <= to - windowMs) ?? this.#levels.at(-1)!;
    const length = Math.max(1, Math.round(windowMs / stepMs));
    const sum = new RequestTally();
    for (let back = 1; back <= length; back += 1)
      sum.add(steps.get(to - (to % stepMs) - back * stepMs) ?? new RequestTally(), 1000 / (length * stepMs));
    return sum;
  }
}

export function trafficOfLoad(runDirectory: string): TrafficSource {
  const reader = new RequestReader(runDirectory);
  const counts = { operations: new RecentSteps(), requests: new RecentSteps(), iterations: new RecentSteps() };
  const dropped = new RecentSteps();
  return async () => {
    await reader.read((batch) => {
      const of = countedAs(batch);
      if (of !== undefined) counts[of].add(batch);
      if (batch.kind === 'dropped') dropped.add(batch);
    });
    const of = COUNTED.find((each) => counts[each].total.count > 0);
    if (of === undefined) return undefined;
    const ratesAt = (at: number, windowMs: number): Rates => {
      const sum = counts[of].perSecond(at, windowMs);
      const notStarted = dropped.perSecond(at, windowMs).count;
      const latencies = QUANTILES.map((quantile) => sum.quantile(quantile) ?? undefined);
      if (sum.count + notStarted === 0) return { latencies };
      const failed = of === 'iterations' ? undefined : sum.failed;
      return { succeeded: sum.count - sum.failed, failed, notStarted, latencies };
    };
    const rates: Traffic['rates'] = async (_, grid, windowMs) => timesOf(grid).map((at) => ratesAt(at, windowMs));
    return { of, description: DESCRIPTIONS[of], intervalMs: PUSH_MS, total: counts[of].total, rates };
  };
}

/** Counts the nodes' HTTP requests, without scrapes and health checks. */
export function trafficOfNodes({ metrics, paths }: Pick<SystemManifest, 'metrics' | 'paths'>): TrafficSource {
  const own = [metrics?.path, paths?.ready].flatMap((path) => (path ? `route!=${JSON.stringify(path)}` : []));
  const rates: Traffic['rates'] = async (api, grid, windowMs) => {
    const rate = (metric: string, ...more: string[]) => `(rate(${metric}{${[...own, ...more]}}[${windowMs}ms]))`;
    const requests = (matcher: string) =>
      `sum${rate('http_requests_total', matcher)} or 0 * count(http_requests_total)`;
    const durations = `sum by (le) ${rate('http_request_duration_seconds_bucket')}`;
    const quantiles = QUANTILES.map((quantile) => `histogram_quantile(${quantile}, ${durations}) >= 0`);
    const read = async (expr: string) => new Map((await api.queryRange(expr, grid))[0]?.points);
    const lines = await Promise.all([requests('status!~"5.."'), requests('status=~"5.."'), ...quantiles].map(read));
    return timesOf(grid).map((at) => {
      const [succeeded, failed, ...latencies] = lines.map((line) => line.get(at));
      return { succeeded, failed, latencies };
    });
  };
  const { intervalMs } = scrapeTimes(metrics);
  return async (api) => {
    const found = await api.queryRange('count(count_over_time(http_requests_total[1m]))', only(Date.now()));
    return found.length === 0
      ? undefined
      : { of: 'requests', description: 'at the nodes; failed is 5xx', intervalMs, rates };
  };
}

const only = (at: number): Grid => ({ fromMs: at, toMs: at, stepMs: 1000 });

export async function presentRates(api: RangeQueries, traffic: Traffic): Promise<Rates> {
  return (await traffic.rates(api, only(Date.now() - LATE_MS), SAMPLES_IN_PRESENT * traffic.intervalMs))[0]!;
}
