/**
 * The only file that imports prom-client (the project has moved to `@prometheus-io/client`, which is not at 1.0 yet), so that
 * changing the library changes only this file and `exposition.ts`.
 */

import { readdirSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { Exposition, type Family, type HistogramSeries, LAST_BUCKET } from './exposition.ts';
import { memoryLimitBytes } from './memory_limit.ts';
import { byKey, Samples, Tally } from './tallies.ts';

export type { Counter, Gauge, Histogram } from 'prom-client';

interface MetricDescription<Label extends string> {
  readonly name: string;
  readonly help: string;
  readonly labels?: readonly Label[];
}

export interface GaugeDescription<Label extends string> extends MetricDescription<Label> {
  /** Runs before each scrape; sets a value that is read, not kept. */
  readonly collect?: (gauge: Gauge<Label>) => void;
}

export interface HistogramDescription<Label extends string> extends MetricDescription<Label> {
  /** Upper bounds, ascending, in base units. */
  readonly buckets: readonly number[];
  /** Whether an observation can name an example of itself (`exemplarLabels`); shown where `MetricsOptions.exemplars` is set. */
  readonly exemplars?: boolean;
}

/** Makes metrics and shows them; one for each node, nothing global. */
export interface Metrics {
  counter<Label extends string = never>(description: MetricDescription<Label>): Counter<Label>;
  gauge<Label extends string = never>(description: GaugeDescription<Label>): Gauge<Label>;
  histogram<Label extends string = never>(description: HistogramDescription<Label>): Histogram<Label>;
  /** A faster way to record one series; see `tallies.ts`. */
  tally<Label extends string>(counter: Counter<Label>, labels?: Partial<Record<Label, string | number>>): Tally;
  samples<Label extends string>(histogram: Histogram<Label>, labels?: Partial<Record<Label, string | number>>): Samples;
  readonly http: HttpMetrics;
  /** Runs before each scrape; sets gauges of what is known, not counted. */
  beforeScrape(show: () => void): void;
  /** The answer to a scrape. */
  exposition(): Promise<{ readonly contentType: string; readonly body: string }>;
}

type Makers = Pick<Metrics, 'counter' | 'gauge' | 'histogram' | 'tally' | 'samples'>;

/** The request metrics of every HTTP application. `route` is the pattern (`/api/kv/:id`), so its values are bounded. */
export interface HttpMetrics {
  begun(): void;
  /** The trace becomes the exemplar of its bucket. */
  ended(method: string, route: string, status: number, seconds: number, traceId?: string): void;
}

export interface MetricsOptions {
  /** Values of the labels of `gameday_node_info`. */
  readonly info: { readonly system: string; readonly node: string; readonly version: string };
  /** Also process_* and nodejs_*; on unless a test wants silence. */
  readonly runtime?: boolean;
  /** Answers scrapes in OpenMetrics' format, the only one that has exemplars. */
  readonly exemplars?: boolean;
}

/**
 * Seconds. The edges are the objectives that scenarios state (5, 10, 25, 50, 100, 250, 500 ms; 1 s, 5 s), because a quantile is only
 * exact at an edge; 1 and 2.5 ms tell a read served from memory from one that waited for a peer.
 */
const HTTP_DURATION_BUCKETS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];

export function createMetrics(options: MetricsOptions): Metrics {
  const registry = new Registry();
  // The library's types know one format for the life of a registry.
  if (options.exemplars) registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE as never);
  const runtime = options.runtime ?? true;
  if (runtime) collectRuntimeMetrics(registry);

  function configuration<Label extends string>({ name, help, labels = [] }: MetricDescription<Label>) {
    return { name, help, labelNames: [...labels], registers: [registry] };
  }
  const counter: Metrics['counter'] = (description) => new Counter(configuration(description));
  const gauge: Metrics['gauge'] = (description) =>
    new Gauge({
      ...configuration(description),
      collect() {
        description.collect?.(this);
      },
    });
  const histogram: Metrics['histogram'] = (description) =>
    new Histogram({
      ...configuration(description),
      buckets: [...description.buckets],
      enableExemplars: description.exemplars,
    });

  gauge({
    name: 'gameday_node_info',
    help: 'Always 1; the labels say which node of which system runs which version.',
    labels: ['system', 'node', 'version'],
  }).set(options.info, 1);
  if (runtime) createEventLoopMetrics(gauge);
  if (runtime) createLimitMetrics(gauge);
  if (runtime) createDescriptorMetrics(gauge, registry);

  const exposition = new Exposition(options.exemplars === true);
  const shows: (() => void)[] = [];
  function flushed<Gathered extends Tally | Samples>(gathered: Gathered): Gathered {
    shows.push(() => gathered.flush());
    return gathered;
  }
  const makers: Makers = {
    counter,
    gauge,
    histogram,
    tally: (metric, labels = {}) => flushed(new Tally((amount) => metric.inc(labels, amount))),
    samples: (metric, labels = {}) => flushed(samplesOf(metric, labels)),
  };
  return {
    ...makers,
    http: createHttpMetrics(makers, options.exemplars === true),
    beforeScrape: (show) => {
      shows.push(show);
    },
    exposition: async () => {
      for (const show of shows) show();
      return {
        contentType: registry.contentType,
        body: exposition.text(registry.getMetricsAsArray() as unknown as Family[]),
      };
    },
  };
}

/** prom-client has no method that adds many observations at once. */
function samplesOf(histogram: Histogram<string>, labels: Partial<Record<string, string | number>>): Samples {
  histogram.zero(labels);
  const { upperBounds = [], hashMap } = histogram as unknown as Family;
  const series = Object.values(hashMap).find((each) => each.labels === labels) as HistogramSeries;
  return new Samples(upperBounds, ({ counts, examples, sum }) => {
    series.sum += sum;
    for (let bucket = 0; bucket < counts.length; bucket++) {
      const count = counts[bucket]!;
      if (count === 0) continue;
      const bound = upperBounds[bucket] ?? LAST_BUCKET;
      const example = examples[bucket];
      series.count += count;
      if (bucket < upperBounds.length) series.bucketValues[bound]! += count;
      if (!example || series.bucketExemplars === undefined) continue;
      const { traceId, value, timeMs } = example;
      series.bucketExemplars[bound] = { labelSet: { trace_id: traceId }, value, timestamp: timeMs / 1000 };
    }
  });
}

/** Milliseconds: longer than anything runs. */
const NEVER_MS = 2 ** 31 - 1;

/** process_* and nodejs_*, without the event loop's lag: prom-client's own monitor of it wakes an idle process 100 times a second. */
function collectRuntimeMetrics(registry: Registry): void {
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: NEVER_MS });
  for (const { name } of registry.getMetricsAsArray()) {
    if (name.startsWith('nodejs_eventloop_lag_')) registry.removeSingleMetric(name);
  }
}

function createLimitMetrics(gauge: Metrics['gauge']): void {
  const memory = memoryLimitBytes();
  gauge({ name: 'gameday_node_memory_limit_bytes', help: 'Memory of the container, or else of the machine.' }).set(
    memory,
  );
  gauge({ name: 'gameday_node_heap_limit_bytes', help: 'Size at which the JavaScript heap is full.' }).set(
    getHeapStatistics().heap_size_limit,
  );
}

/** The part of Node's diagnostic report that is read. A limit is a number, or `unlimited`. */
interface Report {
  readonly userLimits?: { readonly open_files?: { readonly soft: number | string } };
}

/** `process_open_fds` and `process_max_fds` without `/proc`, which prom-client needs and macOS lacks. */
function createDescriptorMetrics(gauge: Metrics['gauge'], registry: Registry): void {
  if (registry.getSingleMetric('process_open_fds') !== undefined) return;
  gauge({
    name: 'process_open_fds',
    help: 'Number of open file descriptors.',
    // The listing takes one descriptor itself.
    collect: (shows) => shows.set(readdirSync('/dev/fd').length - 1),
  });
  const limit = (process.report.getReport() as Report).userLimits?.open_files?.soft;
  if (typeof limit !== 'number' || registry.getSingleMetric('process_max_fds') !== undefined) return;
  gauge({ name: 'process_max_fds', help: 'Maximum number of open file descriptors.' }).set(limit);
}

/** Under prom-client's names, but of each turn of the loop: how long it kept what became due meanwhile waiting. */
function createEventLoopMetrics(gauge: Metrics['gauge']): void {
  const delays = monitorEventLoopDelay({ samplePerIteration: true });
  delays.enable();
  const shown = {
    min: () => delays.min,
    max: () => delays.max,
    mean: () => delays.mean,
    stddev: () => delays.stddev,
    p50: () => delays.percentile(50),
    p90: () => delays.percentile(90),
    p99: () => delays.percentile(99),
  };
  for (const [name, nanoseconds] of Object.entries(shown)) {
    gauge({
      name: `nodejs_eventloop_lag_${name}_seconds`,
      help: `Delay of the event loop since the last scrape: ${name} of all its turns.`,
      collect: (shows) => shows.set(delays.count === 0 ? 0 : nanoseconds() / 1e9),
    });
  }
  gauge({
    name: 'nodejs_eventloop_lag_seconds',
    help: 'Mean delay of the event loop since the last scrape.',
    collect: (shows) => {
      shows.set(delays.count === 0 ? 0 : delays.mean / 1e9);
      // Collected last, so that all of them are of one stretch of time.
      delays.reset();
    },
  });
}

function createHttpMetrics({ counter, gauge, histogram, tally, samples }: Makers, exemplars: boolean): HttpMetrics {
  const duration = histogram({
    name: 'http_request_duration_seconds',
    help: 'Time from the arrival of a request to the end of its answer.',
    labels: ['method', 'route'],
    buckets: HTTP_DURATION_BUCKETS,
    exemplars,
  });
  const requests = counter({
    name: 'http_requests_total',
    help: 'HTTP requests answered, by method, route pattern and status code.',
    labels: ['method', 'route', 'status'],
  });
  let inFlight = 0;
  gauge({ name: 'http_requests_in_flight', help: 'HTTP requests being worked on.', collect: (it) => it.set(inFlight) });
  const seriesOf = byKey((method: string) =>
    byKey((route: string) => ({
      durations: samples(duration, { method, route }),
      answered: byKey((status: number) => tally(requests, { method, route, status })),
    })),
  );
  return {
    begun() {
      inFlight += 1;
    },
    ended(method, route, status, seconds, traceId) {
      const { durations, answered } = seriesOf(method)(route);
      inFlight -= 1;
      answered(status).add();
      durations.observe(seconds, traceId);
    },
  };
}
