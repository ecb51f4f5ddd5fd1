/** For long runs: what grows, how fast, and when it reaches its limit. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { budgetUsed, loadPanels, scrapePanels } from './every_system.ts';
import { stat, timeSinceStart, timeseries, type Unit } from './panels.ts';
import { atEnd, bucketQuantile, last } from './queries.ts';
import { NODES, RUN } from './variables.ts';

/** The series of a resource that the nodes export themselves. */
interface Exported {
  readonly used: string;
  readonly limit: string;
}

interface Resource {
  readonly title: string;
  readonly unit: Unit;
  /** What a run measures of each member: the label of its growth, its use, and what is left of its limit. */
  readonly measured?: { readonly resource: string; readonly used: string; readonly left: string };
  /** It stands in where Gameday measures no member, as outside a run. */
  readonly exported?: Exported;
}

const HOUR = 3600;

const ofMembers = (name: string, matcher = '') => `gameday_member_${name}{${matcher}${RUN}}`;
const lastOfMembers = (name: string, matcher = '') => `max by (member) (${last(ofMembers(name, matcher))})`;

function limited(resource: string, used: string, limit: string): Resource['measured'] {
  return { resource, used, left: `(${lastOfMembers(limit)} - ${lastOfMembers(used)})` };
}

const RESOURCES: readonly Resource[] = [
  {
    title: 'Memory',
    unit: 'bytes',
    measured: limited('memory', 'memory_bytes', 'memory_limit_bytes'),
    exported: { used: 'process_resident_memory_bytes', limit: 'gameday_node_memory_limit_bytes' },
  },
  {
    title: 'Open files',
    unit: 'none',
    measured: limited('descriptors', 'open_fds', 'max_fds'),
    exported: { used: 'process_open_fds', limit: 'process_max_fds' },
  },
  { title: 'Threads', unit: 'none', measured: limited('threads', 'threads', 'max_threads') },
  {
    title: 'Disk',
    unit: 'bytes',
    measured: { resource: 'disk', used: 'disk_bytes', left: lastOfMembers('disk_free_bytes') },
  },
];

const HEAP: Resource = {
  title: 'Heap',
  unit: 'bytes',
  exported: { used: 'nodejs_heap_size_used_bytes', limit: 'gameday_node_heap_limit_bytes' },
};

/** A second, by a straight line through the window. */
const slope = ({ used }: Exported) => `deriv(${used}{${NODES}}[$__range])`;
/** A second, without a warm-up or the saw of a garbage collector. */
const lastingGrowth = (resource: string) => lastOfMembers('growth_per_second', `resource="${resource}",`);

/** Returns the query on what Gameday has measured, or else that on what the nodes export. */
function either({ measured }: Resource, ofMeasured: string | undefined, ofExported: string | undefined): string {
  if (measured === undefined || ofExported === undefined) return (ofMeasured ?? ofExported)!;
  return `${ofMeasured} or (${ofExported} unless on () ${last(ofMembers(measured.used))})`;
}

function noValueOf({ measured }: Resource): { readonly noValue?: string } {
  return measured === undefined ? {} : { noValue: 'Unknown (needs a run of at least two minutes)' };
}

function timeLeft(resource: Resource) {
  const { title, measured, exported } = resource;
  const soonest = (left: string, growth: string) =>
    `clamp(min(${left} / clamp_min(${growth}, 1e-9)), 0, ${1000 * HOUR})`;
  const expr = either(
    resource,
    measured && soonest(measured.left, lastingGrowth(measured.resource)),
    exported && soonest(`(${atEnd(exported.limit)} - ${atEnd(exported.used)})`, slope(exported)),
  );
  return stat({
    title: `${title}: time to the limit`,
    description: 'Time until the first member hits its limit at this rate of growth, capped at 1,000 hours.',
    unit: 's',
    width: 6,
    query: { expr, legend: 'left' },
    red: { below: 24 * HOUR },
    ...noValueOf(resource),
  });
}

function growth(resource: Resource) {
  const { title, unit, measured, exported } = resource;
  const fastest = (perSecond: string) => `max(${perSecond}) * ${HOUR}`;
  const expr = either(
    resource,
    measured && fastest(lastingGrowth(measured.resource)),
    exported && fastest(slope(exported)),
  );
  return stat({
    title: `${title}: growth per hour`,
    description:
      'Hourly growth of the fastest-growing member. For metrics that the nodes export, this is a linear fit, so choose a time range without restarts.',
    unit,
    width: 6,
    query: { expr, legend: 'growth' },
    ...noValueOf(resource),
  });
}

function use({ title, unit, measured, exported }: Resource) {
  const asMembers = (selector: string) =>
    `label_join(label_replace(${selector}, "member", "node", "", ""), "member", " ", "member", "node")`;
  const [ofMeasured, ofExported] = [
    measured && ofMembers(measured.used),
    exported && asMembers(`${exported.used}{${NODES}}`),
  ];
  const expr =
    ofMeasured && ofExported
      ? `${ofMeasured} or (${ofExported} unless on () ${ofMeasured})`
      : (ofMeasured ?? ofExported)!;
  return timeseries({
    title: `${title} in use`,
    description: 'A line that keeps rising indicates a leak, or state that is never removed.',
    unit,
    queries: [{ expr, legend: '{{member}}' }],
    ...(measured && { noValue: 'Not measured (needs a run)' }),
  });
}

const red = [
  timeseries({
    title: 'Request duration over time',
    description: 'Under a steady load these lines stay flat. If they rise, requests get slower as the state grows.',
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
    slo: [...RESOURCES.map(timeLeft), ...RESOURCES.map(growth), budgetUsed()],
    red,
    own: [timeLeft(HEAP), growth(HEAP), use(HEAP)],
    use: RESOURCES.map(use),
    k6: loadPanels(),
    telemetry: [series, timeSinceStart(), ...scrapePanels()],
  },
});
