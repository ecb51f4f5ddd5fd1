/** Creates metrics with prom-client. No other file imports that library, so it can be replaced here. */

import { readdirSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { memoryLimitBytes } from './memory_limit.ts';

export type { Counter, Gauge, Histogram } from 'prom-client';

interface MetricDescription<Label extends string> {
  readonly name: string;
  readonly help: string;
  readonly labels?: readonly Label[];
}

export interface GaugeDescription<Label extends string> extends MetricDescription<Label> {
  /** Is called before each scrape to set the current value. */
  readonly collect?: (gauge: Gauge<Label>) => void;
}

export interface HistogramDescription<Label extends string> extends MetricDescription<Label> {
  /** Upper bounds, ascending, in base units. */
  readonly buckets: readonly number[];
  /** Whether observations can have `exemplarLabels`. Scrapes show them only with `MetricsOptions.exemplars`. */
  readonly exemplars?: boolean;
}

/** Creates and exposes the metrics of one node, in a registry of its own. */
export interface Metrics {
  counter<Label extends string = never>(description: MetricDescription<Label>): Counter<Label>;
  gauge<Label extends string = never>(description: GaugeDescription<Label>): Gauge<Label>;
  histogram<Label extends string = never>(description: HistogramDescription<Label>): Histogram<Label>;
  readonly http: HttpMetrics;
  /** Registers a function that updates gauges before each scrape. */
  beforeScrape(update: () => void): void;
  /** Returns the response to a scrape. */
  exposition(): Promise<{ readonly contentType: string; readonly body: string }>;
}

type Constructors = Pick<Metrics, 'counter' | 'gauge' | 'histogram'>;

/** The request metrics of every HTTP application. `route` is the pattern (`/api/kv/:id`), so its values are bounded. */
export interface HttpMetrics {
  begun(): void;
  /** Counts a finished request. Its trace becomes the exemplar of its duration's bucket. */
  ended(method: string, route: string, status: number, seconds: number, traceId?: string): void;
}

export interface MetricsOptions {
  /** Values of the labels of `gameday_node_info`. */
  readonly info: { readonly system: string; readonly node: string; readonly version: string };
  /** Whether to collect the process_* and nodejs_* metrics; true by default. */
  readonly runtime?: boolean;
  /** Answers scrapes in OpenMetrics' format, the only one that has exemplars. */
  readonly exemplars?: boolean;
}

/**
 * The edges, in seconds, are the objectives that scenarios state (5, 10, 25, 50, 100, 250, 500 ms; 1 s, 5 s), because a quantile is only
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

  const updates: (() => void)[] = [];
  return {
    counter,
    gauge,
    histogram,
    http: createHttpMetrics({ counter, gauge, histogram }, options.exemplars === true),
    beforeScrape: (update) => {
      updates.push(update);
    },
    exposition: async () => {
      for (const update of updates) update();
      return { contentType: registry.contentType, body: await registry.metrics() };
    },
  };
}

/** The longest delay that a timer accepts, about 25 days. */
const NEVER_MS = 2 ** 31 - 1;

/** Collects process_* and nodejs_*, except the event loop's lag: prom-client's monitor of it wakes an idle process 100 times a second. */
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

/** Adds `process_open_fds` and `process_max_fds` on macOS, where prom-client lacks them because it reads `/proc`. */
function createDescriptorMetrics(gauge: Metrics['gauge'], registry: Registry): void {
  if (registry.getSingleMetric('process_open_fds') !== undefined) return;
  gauge({
    name: 'process_open_fds',
    help: 'Number of open file descriptors.',
    // The listing takes one descriptor itself.
    collect: (metric) => metric.set(readdirSync('/dev/fd').length - 1),
  });
  const limit = (process.report.getReport() as Report).userLimits?.open_files?.soft;
  if (typeof limit !== 'number' || registry.getSingleMetric('process_max_fds') !== undefined) return;
  gauge({ name: 'process_max_fds', help: 'Maximum number of open file descriptors.' }).set(limit);
}

/** Measures the delay of each iteration of the event loop, without a timer, and exposes it under prom-client's names. */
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
      collect: (metric) => metric.set(delays.count === 0 ? 0 : nanoseconds() / 1e9),
    });
  }
  gauge({
    name: 'nodejs_eventloop_lag_seconds',
    help: 'Mean delay of the event loop since the last scrape.',
    collect: (metric) => {
      metric.set(delays.count === 0 ? 0 : delays.mean / 1e9);
      // This gauge is collected last, so that all of them cover the same interval.
      delays.reset();
    },
  });
}

function createHttpMetrics({ counter, gauge, histogram }: Constructors, exemplars: boolean): HttpMetrics {
  const duration = histogram({
    name: 'http_request_duration_seconds',
    help: 'Time from the arrival of a request to the end of its response.',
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
  gauge({ name: 'http_requests_in_flight', help: 'HTTP requests in progress.', collect: (it) => it.set(inFlight) });
  return {
    begun() {
      inFlight += 1;
    },
    ended(method, route, status, seconds, traceId) {
      inFlight -= 1;
      requests.inc({ method, route, status });
      const labels = { method, route };
      // The library's types allow only the metric's own label names in an exemplar.
      if (exemplars && traceId !== undefined)
        duration.observe({ labels, value: seconds, exemplarLabels: { trace_id: traceId } as never });
      else duration.labels(labels).observe(seconds);
    },
  };
}
