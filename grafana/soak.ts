/** For long runs: what grows, how fast, and when it reaches its limit. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { budgetUsed, loadPanels, scrapePanels } from './every_system.ts';
import { stat, timeSinceStart, timeseries, type Unit } from './panels.ts';
import { atEnd, bucketQuantile } from './queries.ts';
import { NODES } from './variables.ts';

interface Resource {
  readonly title: string;
  readonly used: string;
  readonly limit: string;
  readonly unit: Unit;
}

const RESOURCES: readonly Resource[] = [
  { title: 'Memory', used: 'process_resident_memory_bytes', limit: 'gameday_node_memory_limit_bytes', unit: 'bytes' },
  { title: 'Heap', used: 'nodejs_heap_size_used_bytes', limit: 'gameday_node_heap_limit_bytes', unit: 'bytes' },
  { title: 'Open files', used: 'process_open_fds', limit: 'process_max_fds', unit: 'none' },
];

const HOUR = 3600;

/** A second, by a straight line through the window. */
const slope = (metric: string) => `deriv(${metric}{${NODES}}[$__range])`;

const timesLeft = RESOURCES.map(({ title, used, limit }) =>
  stat({
    title: `${title}: time to the limit`,
    description:
      'Time until the first node hits its limit at this rate of growth, capped at 1,000 hours. Choose a window without restarts.',
    unit: 's',
    width: 8,
    query: {
      expr: `clamp(min((${atEnd(limit)} - ${atEnd(used)}) / clamp_min(${slope(used)}, 1e-9)), 0, ${1000 * HOUR})`,
      legend: 'left',
    },
    red: { below: 24 * HOUR },
  }),
);

const growth = RESOURCES.map(({ title, used, unit }) =>
  stat({
    title: `${title}: growth in an hour`,
    description: 'Linear trend over this window, on the node where it grows fastest.',
    unit,
    width: 8,
    query: { expr: `max(${slope(used)}) * ${HOUR}`, legend: 'growth' },
  }),
);

const use = RESOURCES.map(({ title, used, limit }) =>
  timeseries({
    title: `${title}: share of the limit`,
    description: 'A line that only climbs is a leak, or state that is never removed.',
    unit: 'percentunit',
    width: 8,
    queries: [{ expr: `${used}{${NODES}} / ${limit}{${NODES}}`, legend: 'node {{node}}' }],
  }),
);

const red = [
  timeseries({
    title: 'Request duration over time',
    description: 'Under a steady load these lines stay flat. If they climb, work grows with the state.',
    unit: 's',
    queries: [0.99, 0.5].map((quantile) => ({
      expr: bucketQuantile(quantile, 'http_request_duration_seconds', NODES),
      legend: `p${quantile * 100}`,
    })),
  }),
  timeseries({
    title: 'CPU time per request',
    description: 'Summed over all nodes. It rises before latency does.',
    unit: 's',
    queries: [
      {
        expr: `sum(rate(process_cpu_seconds_total{${NODES}}[$__rate_interval])) / sum(rate(http_requests_total{${NODES}}[$__rate_interval]))`,
        legend: 'CPU time',
      },
    ],
  }),
];

const series = timeseries({
  title: 'Series by node',
  description: 'Series per scrape. A steady rise means a label with unbounded values.',
  unit: 'short',
  queries: [{ expr: `scrape_samples_scraped{${NODES}}`, legend: 'node {{node}}' }],
});

export const soak: Dashboard = dashboard({
  uid: 'gameday-soak',
  title: 'Gameday / Soak',
  description: 'What grows during a long run, and when does it reach its limit?',
  from: 'now-1h',
  rows: {
    slo: [...timesLeft, ...growth, budgetUsed()],
    red,
    use,
    k6: loadPanels(),
    telemetry: [series, timeSinceStart(), ...scrapePanels()],
  },
});
