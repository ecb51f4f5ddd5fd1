/** Substitutes variables in queries and labels in legends, as Grafana does. */

export interface QueryWindow {
  /** The start and the end, in epoch milliseconds. */
  readonly from: number;
  readonly to: number;
  /** The exact end, where `to` is rounded down to a step. A run's results come in its last seconds. */
  readonly end?: number;
  /** The distance between two points, in milliseconds. */
  readonly stepMs: number;
  readonly scrapeIntervalMs: number;
}

/** Matches the dashboards' filter on the run when it selects all runs. Removing it keeps the queries readable. */
const EVERY_RUN = /\{run_id=~"\.\*\|\.\*"\}|,run_id=~"\.\*\|\.\*"/g;

/** Formats milliseconds as a PromQL duration, in whole seconds where possible. */
export function promDuration(ms: number): string {
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${Math.round(ms)}ms`;
}

/**
 * Replaces Grafana's variables in a query. `$__rate_interval` is the larger of four scrapes and step + one scrape, as Grafana
 * documents it. `values` are those of the dashboard's own variables (such as `job`), as regular expressions.
 */
export function interpolate(expr: string, window: QueryWindow, values: Readonly<Record<string, string>>): string {
  const rangeSeconds = Math.max(1, Math.ceil(((window.end ?? window.to) - window.from) / 1000));
  const rateMs = Math.max(window.stepMs + window.scrapeIntervalMs, 4 * window.scrapeIntervalMs);
  const known: Readonly<Record<string, string>> = {
    ...values,
    __rate_interval: promDuration(rateMs),
    __rate_interval_ms: String(rateMs),
    __interval: promDuration(window.stepMs),
    __interval_ms: String(window.stepMs),
    __range: promDuration(rangeSeconds * 1000),
    __range_s: String(rangeSeconds),
  };
  const replaced = expr.replace(/\$(?:\{(\w+)(?::\w+)?\}|(\w+))/g, (whole, braced?: string, bare?: string) => {
    return known[braced ?? bare ?? ''] ?? whole;
  });
  return replaced.replace(EVERY_RUN, '');
}

const LABEL = /\{\{\s*(\w+)\s*\}\}/g;

/** The labels that a legend names. */
export function legendLabels(format: string): string[] {
  return [...format.matchAll(LABEL)].map(([, label = '']) => label);
}

/**
 * Returns the name of a series by Grafana's legend format, in which `{{label}}` stands for the label's value. Without a
 * format, the name lists all labels.
 */
export function formatLegend(format: string, labels: Readonly<Record<string, string>>): string {
  if (format !== '' && format !== '__auto')
    return format.replace(LABEL, (_, label: string) => labels[label] ?? '').trim();
  const { __name__: name = '', ...rest } = labels;
  const inner = Object.entries(rest)
    .map(([label, value]) => `${label}="${value}"`)
    .join(', ');
  return inner === '' ? name || 'value' : `${name}{${inner}}`;
}
