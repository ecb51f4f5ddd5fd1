/** Substitutes variables in queries and labels in legends, as Grafana does. */
import { anyOf } from '../model/jobs.ts';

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

/** `$__rate_interval`: the larger of four scrapes and step + one scrape, as Grafana documents it. */
export function rateIntervalMs({ stepMs, scrapeIntervalMs }: QueryWindow): number {
  return Math.max(stepMs + scrapeIntervalMs, 4 * scrapeIntervalMs);
}

/** The chosen values of a variable. */
export interface Choice {
  readonly values: readonly string[];
  /** What a title shows. */
  readonly text: string;
  /** Whether the variable allows several values. They then go into a query as a regular expression. */
  readonly isPattern?: boolean;
  /** The dashboard's own value for "All", which is never escaped. */
  readonly verbatim?: string | undefined;
}

/** The values of variables by their names. A string is put in as it is. */
export type Values = Readonly<Record<string, Choice | string>>;

/** Matches `$name`, `[[name]]` and `${name}`. The last two may have a format after a colon. */
const VARIABLE = /\$(\w+)|\[\[(\w+)(?::(\w+))?\]\]|\$\{(\w+)(?::([^}$]+))?\}/g;
/** Variables that contain each other can make a text of any length. */
const LENGTH_MAX = 100_000;

function alternatives(values: readonly string[]): string {
  return values.length === 1 ? values[0]! : `(${values.join('|')})`;
}

/** Formats the values by one of those formats of Grafana that fit PromQL. Without one, they are escaped for a string of PromQL. */
function formatted({ values, text, isPattern, verbatim }: Choice, format: string | undefined): string {
  const patterns = () => values.map((value) => anyOf([value]));
  if (format === 'text') return text;
  if (verbatim !== undefined) return verbatim;
  if (format === 'raw' || format === 'csv') return values.join(',');
  if (format === 'pipe') return values.join('|');
  if (format === 'regex') return alternatives(patterns());
  return alternatives(isPattern ? patterns() : values).replace(/[\\"]/g, '\\$&');
}

/** The names of the variables in a text. */
export function variablesIn(text: string): string[] {
  return [...text.matchAll(VARIABLE)].map(([, bare, old, , braced]) => (bare ?? old ?? braced)!);
}

/** Replaces the variables that have a value, and leaves the others. Throws if the text grows too long. */
export function substitute(text: string, values: Values, usualFormat?: string): string {
  let { length } = text;
  return text.replace(VARIABLE, (whole, ...[bare, old, oldFormat, braced, newFormat]: (string | undefined)[]) => {
    const format = oldFormat ?? newFormat ?? usualFormat;
    const name = [`${braced}:${format}`, (bare ?? old ?? braced)!].find((each) => Object.hasOwn(values, each));
    const value = name === undefined ? whole : values[name]!;
    const replaced = typeof value === 'string' ? value : formatted(value, format);
    length += replaced.length;
    if (length > LENGTH_MAX) throw new Error(`with its variables it is longer than ${LENGTH_MAX} characters`);
    return replaced;
  });
}

/** Replaces Grafana's own variables in a query, and those of the dashboard. */
export function interpolate(expr: string, window: QueryWindow, values: Values): string {
  const { from, to, end = to } = window;
  const rangeSeconds = Math.max(1, Math.ceil((end - from) / 1000));
  const replaced = substitute(expr, {
    __rate_interval: promDuration(rateIntervalMs(window)),
    __rate_interval_ms: String(rateIntervalMs(window)),
    __interval: promDuration(window.stepMs),
    __interval_ms: String(window.stepMs),
    __range: promDuration(rangeSeconds * 1000),
    __range_s: String(rangeSeconds),
    __range_ms: String(rangeSeconds * 1000),
    __from: String(from),
    __to: String(end),
    '__from:date:seconds': String(Math.floor(from / 1000)),
    '__to:date:seconds': String(Math.floor(end / 1000)),
    ...values,
  });
  return replaced.replace(EVERY_RUN, '');
}

const LABEL = /\{\{\s*([\w.]+)\s*\}\}/g;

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
