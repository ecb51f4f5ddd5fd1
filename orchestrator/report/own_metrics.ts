/**
 * Makes panels for a system that has no dashboard. The type of a metric is inferred from its name, by the conventions
 * of Prometheus (https://prometheus.io/docs/practices/naming/).
 */
import { mapConcurrently } from '../../basics/map_concurrently.ts';
import { jobMatcher } from '../model/jobs.ts';
import type { MatrixSeries } from '../programs/prometheus/api.ts';
import { promDuration, type QueryWindow } from './interpolate.ts';
import {
  type DashboardData,
  drawable,
  gridTimes,
  NAME_ORDER,
  onGrid,
  type PanelData,
  promGrid,
  QUERIES_AT_ONCE,
  type RangeQueries,
} from './panels.ts';

/**
 * Matches the metrics of Gameday and of language runtimes, which get no panel. The overview already shows processor and
 * memory.
 */
const GENERIC_METRICS =
  /^(ALERTS|up$|scrape_|gameday_|k6_|judged:|process_|nodejs_|go_|promhttp_|jvm_|python_|http_requests_total$|http_requests_in_flight$|http_request_duration_seconds)|_(created|info)$/;
const PANELS_MAX = 60;
/** The most lines that a reader can tell apart. More series are summed by node. */
const LINES_MAX = 12;
const UNITS: readonly (readonly [suffix: RegExp, unit: string, rate: string])[] = [
  [/_seconds(_total)?$/, 's', 'none'],
  [/_bytes(_total)?$/, 'bytes', 'Bps'],
  [/_ratio$/, 'percentunit', 'ops'],
];

interface Plan {
  readonly name: string;
  readonly kind: 'value' | 'rate' | 'p99';
}

/** Plans one panel for each metric. All series of a histogram or summary share a panel. */
function planPanels(names: readonly string[]): Plan[] {
  const all = new Set(names);
  return [...all].sort().flatMap((name): Plan[] => {
    if (GENERIC_METRICS.test(name)) return [];
    const base = name.replace(/_(bucket|sum|count)$/, '');
    if (name.endsWith('_bucket')) return [{ name: base, kind: 'p99' }];
    if (base !== name && (all.has(`${base}_bucket`) || all.has(base))) return [];
    return [{ name, kind: /_(total|count|sum)$/.test(name) ? 'rate' : 'value' }];
  });
}

/**
 * Returns a panel for each metric that changed, or null if the system exports none of its own. It rejects if Prometheus
 * does not answer.
 */
export async function collectOwnMetrics(
  api: RangeQueries,
  window: QueryWindow,
  job: string,
  jobs: readonly string[] = [job],
): Promise<DashboardData | null> {
  const matcher = jobMatcher(jobs);
  // Ten steps over the window find every metric that existed long enough to be drawn.
  const coarseGrid = {
    ...promGrid(window),
    stepMs: Math.max(window.stepMs, Math.ceil((window.to - window.from) / 10)),
  };
  const found = await api.queryRange(`count by (__name__) ({${matcher}})`, coarseGrid);
  const plans = planPanels(found.map(({ labels }) => labels.__name__ ?? ''));
  if (plans.length === 0) return null;
  const counts = new Map(
    found.map(({ labels, points }) => [labels.__name__, Math.max(...points.map(([, count]) => count))]),
  );
  let movingCount = 0;
  const panels = await mapConcurrently(plans, QUERIES_AT_ONCE, async (plan) => {
    if (movingCount >= PANELS_MAX) return [];
    const panel = await queryPanel(plan, counts.get(plan.name) ?? 0, api, window, matcher);
    if (!panel.series.some(({ values }) => changes(values))) return [];
    movingCount += 1;
    return [panel];
  });
  const drawn = panels.flat().slice(0, PANELS_MAX);
  const titles = new Set(drawn.map(({ title }) => title));
  return {
    uid: 'own-metrics',
    title: `Metrics of ${job}`,
    description: 'Everything that the nodes export about themselves and that changed during the run.',
    rows: [{ title: 'System internals', panels: drawn }],
    omitted: plans.map(({ name }) => name).filter((name) => !titles.has(name)),
  };
}

function changes(values: readonly (number | null)[]): boolean {
  const known = values.filter((value) => value !== null);
  return known.some((value) => value !== known[0]);
}

/** @param seriesCount how many series the metric has at least */
async function queryPanel(
  { name, kind }: Plan,
  seriesCount: number,
  api: RangeQueries,
  window: QueryWindow,
  matcher: string,
): Promise<PanelData> {
  const range = promDuration(Math.max(window.stepMs + window.scrapeIntervalMs, 4 * window.scrapeIntervalMs));
  const selector = `${name}{${matcher}}`;
  const rate = `rate(${selector}[${range}])`;
  const each = kind === 'value' ? selector : rate;
  const byNode = `sum by (node, instance) (${each})`;
  const quantile = `histogram_quantile(0.99, sum by (node, instance, le) (rate(${name}_bucket{${matcher}}[${range}])))`;
  let query = kind === 'p99' ? quantile : seriesCount > LINES_MAX ? byNode : each;
  let matrices = await api.queryRange(query, promGrid(window));
  // If series come and go, the window has more of them than were counted at any one time.
  if (query === each && matrices.length > LINES_MAX) {
    query = byNode;
    matrices = await api.queryRange(query, promGrid(window));
  }
  const points = gridTimes(window).length;
  const [, unit = 'short', rateUnit = 'ops'] = UNITS.find(([suffix]) => suffix.test(name)) ?? [];
  return {
    title: name,
    description: {
      value: 'As exported.',
      rate: 'Increase per second.',
      p99: '99th percentile.',
    }[kind],
    kind: 'timeseries',
    unit: kind === 'rate' ? rateUnit : unit,
    stacked: false,
    steps: false,
    reduce: 'lastNotNull',
    thresholds: [],
    series: drawable(named(matrices).map(([text, matrix]) => ({ name: text, values: onGrid(matrix, window, points) }))),
    queries: [query],
    errors: [],
  };
}

/** Names each series by the labels in which the series differ, such as `node 1, outcome ok`. */
function named(matrices: readonly MatrixSeries[]): (readonly [string, MatrixSeries])[] {
  const names = [...new Set(matrices.flatMap(({ labels }) => Object.keys(labels)))].filter(
    (name) => name !== '__name__' && new Set(matrices.map(({ labels }) => labels[name])).size > 1,
  );
  const shownLabels = names.includes('node') ? names.filter((name) => name !== 'instance') : names;
  const nameOf = ({ labels }: MatrixSeries) =>
    shownLabels
      .sort()
      .map((name) => `${name} ${labels[name] ?? '–'}`)
      .join(', ');
  return matrices
    .map((matrix) => [nameOf(matrix) || 'value', matrix] as const)
    .sort(([one], [other]) => NAME_ORDER.compare(one, other));
}
