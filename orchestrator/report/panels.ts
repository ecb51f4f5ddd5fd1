/** Turns the dashboards' queries into plain series for one run's window, by range queries on the run's stored data. */

import { mapConcurrently } from '../../basics/map_concurrently.ts';
import { messageOf } from '../../basics/message_of.ts';
import { withNodeNumbers } from '../inputs/rules/node_numbers.ts';
import type { NodeRecord } from '../model/members.ts';
import { isOwnRule } from '../model/other_alerts.ts';
import type { Grid } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import type { DashboardModel, PanelModel, Target } from './dashboards.ts';
import { formatLegend, interpolate, legendLabels, promDuration, type QueryWindow } from './interpolate.ts';

/** The most points in a series. A chart is not wide enough to show more. */
const POINTS_MAX = 600;
/** A query with more lines than this is drawn as the highest and the lowest of them. */
const LINES_MAX = 100;
/** The number of concurrent queries. Prometheus answers a few at a time faster than all at once. */
export const QUERIES_AT_ONCE = 4;

/** Puts `node 2` before `node 10`. */
export const NAME_ORDER = new Intl.Collator('en', { numeric: true });

/** The part of Prometheus' API that the report uses. It rejects with Prometheus' error. */
export type RangeQueries = Pick<PromApi, 'queryRange'>;

export interface Series {
  readonly name: string;
  /** One value for each time of the grid, or null where there is no sample. */
  readonly values: readonly (number | null)[];
}

export interface PanelData extends Omit<PanelModel, 'targets'> {
  /** A heatmap has one series for each bucket, named by its upper bound, lowest first, not cumulative. */
  readonly series: readonly Series[];
  /** The queries as sent, with variables replaced. */
  readonly queries: readonly string[];
  /** The errors of the queries that failed. */
  readonly errors: readonly string[];
  /** For a tile within its limits: the finding that speaks against it, as in `but StaleRead failed`. */
  readonly caveat?: string;
}

export interface DashboardData {
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  readonly rows: readonly { readonly title: string; readonly panels: readonly PanelData[] }[];
  /** The titles of panels that are not drawn, since they would show nothing. */
  readonly omitted?: readonly string[];
  /** For a team's dashboard: sentences on how it is drawn, such as the chosen values of its variables. */
  readonly notes?: readonly string[];
}

/** When an alert fired, as Prometheus recorded it. Epoch milliseconds. */
export interface FiringInterval {
  readonly alert: string;
  readonly severity: string;
  /** Set if it is one of Gameday's shared rules, and not the system's own. */
  readonly isShared?: true;
  readonly from: number;
  readonly to: number;
}

export interface Panels {
  readonly window: QueryWindow;
  /** The times of the points in epoch milliseconds. They are the same for all panels. */
  readonly times: readonly number[];
  readonly dashboards: readonly DashboardData[];
  readonly firing: readonly FiringInterval[];
  readonly unsupported: readonly string[];
}

/** The window with a step that gives at most {@link POINTS_MAX} points and is a multiple of the scrape interval. */
export function windowOf(from: number, to: number, scrapeIntervalMs = 1000): QueryWindow {
  const scrapes = Math.max(1, Math.ceil((to - from) / scrapeIntervalMs / POINTS_MAX));
  const stepMs = scrapes * scrapeIntervalMs;
  const points = Math.max(1, Math.floor((to - from) / stepMs));
  return { from, to: from + points * stepMs, end: to, stepMs, scrapeIntervalMs };
}

/** Returns queries whose series have the label `node` also in a run that scraped as a team's `prometheus.yml` says. */
export function byNode(api: RangeQueries, nodes: readonly NodeRecord[] = []): RangeQueries {
  return { queryRange: (expr, ...rest) => api.queryRange(withNodeNumbers(expr, nodes), ...rest) };
}

export function promGrid(window: QueryWindow): Grid {
  return { fromMs: window.from, toMs: window.to, stepMs: window.stepMs };
}

export function gridTimes(window: QueryWindow): number[] {
  const points = Math.round((window.to - window.from) / window.stepMs) + 1;
  return Array.from({ length: points }, (_, index) => window.from + index * window.stepMs);
}

export function onGrid(matrix: MatrixSeries, window: QueryWindow, points: number): (number | null)[] {
  const values = new Array<number | null>(points).fill(null);
  for (const [time, value] of matrix.points) {
    const index = Math.round((time - window.from) / window.stepMs);
    if (index >= 0 && index < points && !Number.isNaN(value)) values[index] = value;
  }
  return values;
}

/** Prometheus' buckets count everything up to their bound; a heatmap shows what is between two bounds. */
export function perBucket(cumulative: readonly Series[]): Series[] {
  const bound = (series: Series) => (series.name === '+Inf' ? Number.POSITIVE_INFINITY : Number(series.name));
  const sorted = [...cumulative].sort((a, b) => bound(a) - bound(b));
  const buckets = sorted.map((series, row) => ({
    name: series.name,
    values: series.values.map((value, index) =>
      value === null ? null : Math.max(0, value - (sorted[row - 1]?.values[index] ?? 0)),
    ),
  }));
  // Drop the empty rows above and below the data, except one on each side, which shows that nothing was cut off.
  const filled = buckets.map((bucket) => bucket.values.some((value) => (value ?? 0) > 0));
  const first = filled.indexOf(true);
  return first === -1 ? buckets : buckets.slice(Math.max(0, first - 1), filled.lastIndexOf(true) + 2);
}

export function hasData({ series }: Pick<PanelData, 'series'>): boolean {
  return series.some(({ values }) => values.some((value) => value !== null));
}

/** Moves panels without data to `omitted`. A panel whose query failed stays. */
export function withoutEmptyPanels(dashboard: DashboardData): DashboardData {
  const all = dashboard.rows.flatMap(({ panels }) => panels);
  const drawn = new Set(all.filter((panel) => hasData(panel) || panel.errors.length > 0));
  const rows = dashboard.rows.map((row) => ({ ...row, panels: row.panels.filter((panel) => drawn.has(panel)) }));
  return {
    ...dashboard,
    rows: rows.filter(({ panels }) => panels.length > 0),
    omitted: [...(dashboard.omitted ?? []), ...all.filter((panel) => !drawn.has(panel)).map(({ title }) => title)],
  };
}

/** The result of an instant query, as the last point of the window. */
export async function atEnd(expr: string, api: RangeQueries, window: QueryWindow): Promise<MatrixSeries[]> {
  const end = window.end ?? window.to;
  const matrices = await api.queryRange(expr, { fromMs: end, toMs: end, stepMs: window.stepMs });
  return matrices.map((matrix) => ({ ...matrix, points: matrix.points.map(([, value]) => [window.to, value]) }));
}

async function querySeries(target: Target, expr: string, api: RangeQueries, window: QueryWindow): Promise<Series[]> {
  const matrices = await (target.instant ? atEnd(expr, api, window) : api.queryRange(expr, promGrid(window)));
  return drawable(seriesOf(matrices, target.legend, window));
}

/** The series of one query, sorted by name so that a node has the same colour in every chart. */
export function seriesOf(matrices: readonly MatrixSeries[], legend: string, window: QueryWindow): Series[] {
  const points = gridTimes(window).length;
  // A fallback such as `or vector(0)` has none of the legend's labels. Drop it if other series have them.
  const named = matrices.filter(({ labels }) => legendLabels(legend).some((label) => label in labels));
  return (named.length > 0 ? named : matrices)
    .map((matrix) => ({ name: formatLegend(legend, matrix.labels), values: onGrid(matrix, window, points) }))
    .sort((one, other) => NAME_ORDER.compare(one.name, other.name));
}

/** Returns the series themselves or, if they are too many to draw, the highest and the lowest value at each time. */
export function drawable(series: Series[]): Series[] {
  if (series.length <= LINES_MAX) return series;
  return Object.entries({ highest: Math.max, lowest: Math.min }).map(([name, choose]) => {
    const values = [...series[0]!.values];
    for (const each of series)
      for (const [point, value] of each.values.entries())
        if (value !== null) values[point] = choose(values[point] ?? value, value);
    return { name: `${name} of ${series.length}`, values };
  });
}

async function collectPanel(
  panel: PanelModel,
  variables: Readonly<Record<string, string>>,
  api: RangeQueries,
  window: QueryWindow,
): Promise<PanelData> {
  const { targets, ...rest } = panel;
  const queries = targets.map((target) => interpolate(target.expr, window, variables));
  const errors: string[] = [];
  const found = await Promise.all(
    targets.map(async (target, index) => {
      try {
        return await querySeries(target, queries[index] ?? '', api, window);
      } catch (error) {
        errors.push(messageOf(error));
        return [];
      }
    }),
  );
  const series = found.flat();
  return { ...rest, series: panel.kind === 'heatmap' ? perBucket(series) : series, queries, errors };
}

/**
 * Returns the intervals in which `ALERTS` shows an alert firing. A gap of more than two steps starts a new interval.
 */
async function collectFiring(api: RangeQueries, window: QueryWindow): Promise<FiringInterval[]> {
  const firing = 'ALERTS{alertstate="firing"}';
  // In a long run an alert may begin and end within a step. The step before the first point is outside the window.
  const inStep = `max_over_time(${firing}[${promDuration(window.stepMs)}]) and on () vector(time()) > ${window.from / 1000}`;
  const matrices = await api.queryRange(
    `max by (alertname, severity, system) (${firing} or ${inStep})`,
    promGrid(window),
  );
  return matrices.flatMap(({ labels, points }) => {
    const intervals: { from: number; to: number }[] = [];
    for (const [time] of points) {
      const open = intervals.at(-1);
      if (open !== undefined && time - open.to <= 2 * window.stepMs) open.to = time;
      else intervals.push({ from: time, to: time });
    }
    return intervals.map((interval) => ({
      alert: labels.alertname ?? '',
      severity: labels.severity ?? '',
      ...(!isOwnRule({ labels }) && { isShared: true as const }),
      ...interval,
    }));
  });
}

/**
 * Queries the series of every panel, with "All" in each variable. A query that fails becomes an error of its panel, and
 * does not fail the report.
 */
export async function collectPanels(
  dashboards: readonly DashboardModel[],
  api: RangeQueries,
  window: QueryWindow,
): Promise<Panels> {
  const work = dashboards.flatMap(({ rows, variables: all }) => {
    const queried = all.filter(({ type }) => type === 'query');
    const variables = Object.fromEntries(queried.map(({ name, allValue = '.+' }) => [name, allValue]));
    return rows.flatMap((row) => row.panels.map((panel) => ({ panel, variables })));
  });
  const collected = await mapConcurrently(work, QUERIES_AT_ONCE, ({ panel, variables }) =>
    collectPanel(panel, variables, api, window),
  );
  const data = new Map(work.map(({ panel }, index) => [panel, collected[index] as PanelData]));
  return {
    window,
    times: gridTimes(window),
    dashboards: dashboards.map(({ uid, title, description, rows }) => ({
      uid,
      title,
      description,
      rows: rows.map((row) => ({ title: row.title, panels: row.panels.map((panel) => data.get(panel) as PanelData) })),
    })),
    firing: await collectFiring(api, window).catch(() => []),
    unsupported: dashboards.flatMap((dashboard) => dashboard.unsupported),
  };
}
