/**
 * Asks Prometheus what Grafana asks for a dashboard: its variables in turn, then its panels and annotations. The rules
 * are those of `grafana/scenes`, `grafana/grafana-prometheus-datasource` and `gtime` of Grafana's plugin SDK. It shares
 * no code with the report, which it checks.
 */
import { readFileSync } from 'node:fs';
import type { MatrixSeries, PromApi } from '../../../orchestrator/programs/prometheus/api.ts';

interface Target {
  readonly expr: string;
  readonly legendFormat?: string;
  readonly instant?: boolean;
  readonly interval?: string;
}

interface Variable {
  readonly name: string;
  readonly type: string;
  readonly query: string;
  readonly regex?: string;
  readonly sort?: number;
  readonly includeAll?: boolean;
  readonly allValue?: string;
}

export interface PanelJson {
  readonly type: string;
  readonly title: string;
  readonly interval?: string;
  readonly gridPos: { readonly w: number };
  readonly targets?: readonly Target[];
  readonly fieldConfig?: { readonly defaults: { readonly noValue?: string } };
}

export interface DashboardJson {
  readonly panels: readonly PanelJson[];
  readonly templating: { readonly list: readonly Variable[] };
  readonly annotations: { readonly list: readonly { name: string; titleFormat: string; target: Target }[] };
}

export interface View {
  /** Epoch milliseconds. */
  readonly to: number;
  readonly rangeMs: number;
  /** `timeInterval` of the data source. */
  readonly scrapeMs: number;
  /** The `var-` parameters of the URL. */
  readonly chosen?: Readonly<Record<string, string>>;
}

export interface Line {
  readonly name: string;
  /** The labels that the legend names and the series lacks. */
  readonly lacks: readonly string[];
  readonly expr: string;
  readonly stepMs: number;
  /** Times are milliseconds from the end of the window. Grafana draws no NaN. */
  readonly points: readonly (readonly [time: number, value: number])[];
}

export interface Region {
  readonly title: string;
  readonly from: number;
  readonly to: number;
  readonly stepMs: number;
}

export interface Page {
  /** What each variable offers. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  /** A tile's number, or the text that it shows without one. */
  readonly tiles: Readonly<Record<string, number | string>>;
  /** A chart's lines, or the text that it shows without any. */
  readonly charts: Readonly<Record<string, readonly Line[] | string>>;
  readonly marks: Readonly<Record<string, readonly Region[]>>;
}

const SCREEN_PIXELS = 1920;
const COLUMNS = 24;
const ALPHABETICAL_DESCENDING = 2;
const STEPS_MS = [0.5, 1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1200, 1800, 3600].map((each) => each * 1000);
const LABEL = /\{\{(\w+)\}\}/g;

export function readDashboard(file: string): DashboardJson {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** The nearest of the usual steps. */
function rounded(ms: number): number {
  return STEPS_MS.find((step, index) => ms <= (step + (STEPS_MS[index + 1] ?? Number.POSITIVE_INFINITY)) / 2)!;
}

function milliseconds(interval: string | undefined): number | undefined {
  if (!interval) return undefined;
  const match = /^(\d+)(ms|s)$/.exec(interval);
  if (match === null) throw new Error(`"${interval}" is no interval`);
  return Number(match[1]) * (match[2] === 's' ? 1000 : 1);
}

function replaced(text: string, values: Readonly<Record<string, string>>): string {
  return text.replace(/\$([a-z_]\w*)/g, (_, name: string) => {
    if (values[name] === undefined) throw new Error(`$${name} is not defined where it is used: ${text}`);
    return values[name];
  });
}

/** The value of a variable that may have several, as a regular expression in a PromQL string. */
function anyOf(values: readonly string[]): string {
  const escaped = values.map((value) => value.replace(/[$^*{}[\]+?.()|]/g, '\\\\$&'));
  return escaped.length === 1 ? escaped[0]! : `(${escaped.join('|')})`;
}

export class Grafana {
  readonly #api: PromApi;
  /** Views and dashboards share many queries, and the data does not change. */
  readonly #answers = new Map<string, Promise<MatrixSeries[]>>();

  constructor(api: PromApi) {
    this.#api = api;
  }

  async open(dashboard: DashboardJson, view: View): Promise<Page> {
    const { options, values } = await this.#variables(dashboard, view);
    const tiles: Record<string, number | string> = {};
    const charts: Record<string, Line[] | string> = {};
    for (const panel of dashboard.panels.filter(({ type }) => type !== 'row')) {
      const pixels = (SCREEN_PIXELS * panel.gridPos.w) / COLUMNS;
      const asked = panel.targets!.map((target) => this.#lines(target, view, values, pixels, panel.interval));
      const lines = (await Promise.all(asked)).flat();
      const noValue = panel.fieldConfig?.defaults.noValue ?? 'No data';
      if (panel.type !== 'stat') charts[panel.title] = lines.length > 0 ? lines : noValue;
      else if (lines.length > 1) tiles[panel.title] = `${lines.length} numbers`;
      else tiles[panel.title] = lines[0]?.points.at(-1)?.[1] ?? noValue;
    }
    const marks: Record<string, Region[]> = {};
    for (const { name, titleFormat, target } of dashboard.annotations.list) {
      const lines = await this.#lines({ ...target, legendFormat: titleFormat }, view, values, SCREEN_PIXELS);
      marks[name] = lines.flatMap(regionsOf).sort((one, other) => one.from - other.from);
    }
    return { options, tiles, charts, marks };
  }

  async #variables({ templating }: DashboardJson, view: View) {
    const options: Record<string, string[]> = {};
    const values: Record<string, string> = { __range: `${view.rangeMs / 1000}s` };
    for (const variable of templating.list.filter(({ type }) => type === 'query')) {
      const found = await this.#options(variable, replaced(variable.query, values), view);
      const chosen = view.chosen?.[variable.name];
      options[variable.name] = found;
      if (!variable.includeAll) values[variable.name] = chosen ?? found[0] ?? '';
      else values[variable.name] = chosen === undefined ? (variable.allValue ?? anyOf(found)) : anyOf([chosen]);
    }
    return { options, values };
  }

  async #options({ regex = '', sort }: Variable, query: string, { to }: View): Promise<string[]> {
    const [, expr] = /^query_result\((.+)\)$/.exec(query) ?? [];
    if (expr === undefined) throw new Error(`this stand-in knows only query_result: ${query}`);
    const rows = (await this.#ask(expr, to, to, 1000)).map(({ labels }) =>
      Object.entries(labels).map(([label, value]) => `${label}="${value}"`),
    );
    const found = rows.flatMap((row) => new RegExp(regex.slice(1, -1)).exec(`{${row.join(',')}}`)?.[1] ?? []).sort();
    return sort === ALPHABETICAL_DESCENDING ? found.reverse() : found;
  }

  async #lines(
    target: Target,
    { to, rangeMs, scrapeMs }: View,
    values: Readonly<Record<string, string>>,
    pixels: number,
    panelInterval?: string,
  ): Promise<Line[]> {
    // The browser computes an interval for the panel. The server computes the step, and prefers the query's minimum.
    const intervalMs = Math.max(rounded(rangeMs / pixels), milliseconds(panelInterval) ?? scrapeMs);
    const minStepMs = milliseconds(replaced(target.interval ?? '', values));
    const stepMs = Math.max(rounded(rangeMs / pixels), minStepMs ?? intervalMs);
    const assumedScrapeMs = minStepMs ?? scrapeMs;
    const rateMs = Math.max(intervalMs + assumedScrapeMs, 4 * assumedScrapeMs);
    const expr = replaced(target.expr, {
      ...values,
      __interval: `${stepMs}ms`,
      __rate_interval: `${rateMs}ms`,
      __rate_interval_ms: `${rateMs}`,
    });
    const down = (time: number) => Math.floor(time / stepMs) * stepMs;
    const found = await (target.instant
      ? this.#ask(expr, to, to, 1000)
      : this.#ask(expr, down(to - rangeMs), down(to), stepMs));
    const legend = target.legendFormat ?? '';
    return found.map(({ labels, points }) => ({
      name: legend.replace(LABEL, (_, label: string) => labels[label] ?? '').trim(),
      lacks: [...legend.matchAll(LABEL)].map(([, label]) => label!).filter((label) => !(label in labels)),
      expr: target.expr,
      stepMs,
      points: points.filter(([, value]) => !Number.isNaN(value)).map(([time, value]) => [time - to, value]),
    }));
  }

  /** An instant query is a range query with one point. */
  #ask(expr: string, fromMs: number, toMs: number, stepMs: number): Promise<MatrixSeries[]> {
    const key = [expr, fromMs, toMs, stepMs].join();
    if (!this.#answers.has(key)) this.#answers.set(key, this.#api.queryRange(expr, { fromMs, toMs, stepMs }));
    return this.#answers.get(key)!;
  }
}

/** Points above 0 that are a step apart are one region. */
function regionsOf({ name, points, stepMs }: Line): Region[] {
  const regions: { title: string; from: number; to: number; stepMs: number }[] = [];
  for (const [time] of points.filter(([, value]) => value > 0)) {
    const open = regions.at(-1);
    if (open !== undefined && time - open.to <= stepMs) open.to = time;
    else regions.push({ title: name, from: time, to: time, stepMs });
  }
  return regions;
}
