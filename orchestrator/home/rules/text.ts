/**
 * Formats a rule's value and labels for display. It supports only the template forms that the rules in `alerts/` use,
 * and leaves other template text unchanged.
 */

import { formatDuration } from '../../model/duration.ts';
import type { Objective } from '../../model/scenario.ts';
import type { Interval } from '../../model/verdict.ts';

type Texts = Readonly<Record<string, string>>;

/** Matches the formatting of `$value` in a description, which is the only hint of the value's unit. */
const VALUE = /\{\{\s*\$value\s*\|\s*(humanizeDuration|humanizePercentage|printf "%\.(\d)f")\s*\}\}/;

/** Labels that are the same for all alerts of a rule in one run, and so are not shown. */
const RUN_LABELS = new Set(['severity', 'system', 'route', 'job', 'run_id', 'segment']);

/** Matches the metric that exposes an objective to rules. The group captures its name and unit. */
const OBJECTIVE = /gameday_objective_(\w+)/;

/** Formats a value with the unit that the rule's description gives it: `627 ms`, `93.46 %`, `7`. */
export function formatRuleValue(value: number, { description = '' }: Texts): string {
  return valueText(value, VALUE.exec(description));
}

/**
 * Whether the rule's value measures severity. That of `up == 0`, `absent(up)` or `a != b` does not, unless the
 * description uses it.
 */
export function isMeasure(expr: string, { description = '' }: Texts): boolean {
  return /[<>]/.test(expr) || description.includes('$value');
}

/** Whether the rule's value is a duration, such as a latency. */
export function isDuration({ description = '' }: Texts): boolean {
  return VALUE.exec(description)?.[1] === 'humanizeDuration';
}

/** `write p99 100 ms`: the objective that the expression names, if the scenario has it. */
export function objectiveText(expr: string, objectives: Readonly<Record<string, Objective>>): string | null {
  const metric = OBJECTIVE.exec(expr)?.[1];
  const found = Object.entries(objectives).find(([name, { unit }]) => metric === `${name}_${unit}`);
  if (found === undefined) return null;
  const [name, { unit, value }] = found;
  const form = { seconds: 'humanizeDuration', ratio: 'humanizePercentage', per_second: '' }[unit];
  return `${name.replaceAll('_', ' ')} ${valueText(value, ['', form])}${unit === 'per_second' ? '/s' : ''}`;
}

/**
 * Describes an alert's labels: `node 1 (127.0.0.1:40123)`, `fault chaos, injection 2`. Empty if the alert concerns the
 * whole run.
 */
export function labelsText(labels: Texts): string {
  const { node, instance, ...others } = labels;
  const where = node === undefined ? [] : [`node ${node}${instance === undefined ? '' : ` (${instance})`}`];
  // The orchestrator's own address is of no use, but for a user's rule `instance` may be the only label.
  const alone =
    node === undefined && instance !== undefined && labels.job !== 'gameday' ? [`instance ${instance}`] : [];
  const rest = Object.entries(others).filter(([label]) => !RUN_LABELS.has(label));
  return [...where, ...alone, ...rest.map(([label, value]) => `${label} ${value}`)].join(', ');
}

/** Expands a template with an interval's labels and value. A missing one is shown by its name: `‹peer›`. */
export function expandTemplate(template: string, interval: Interval | undefined): string {
  const labels = interval?.labels ?? {};
  return template
    .replace(/\{\{\s*with \$labels\.(\w+)\s*\}\}(.*?)\{\{\s*end\s*\}\}/g, (_, name: string, inner: string) => {
      const value = labels[name];
      return value === undefined ? '' : inner.replace(/\{\{\s*\.\s*\}\}/g, () => value);
    })
    .replace(/\{\{\s*\$labels\.(\w+)\s*\}\}/g, (_, name: string) => labels[name] ?? `‹${name}›`)
    .replace(new RegExp(VALUE, 'g'), (...match) =>
      interval === undefined || interval.peak === null ? '‹value›' : valueText(interval.peak, match as string[]),
    );
}

function valueText(value: number, form: readonly string[] | null): string {
  const [, name, digits] = form ?? [];
  if (name === 'humanizeDuration') return formatSeconds(value);
  if (name === 'humanizePercentage') return `${Number((value * 100).toPrecision(4))} %`;
  if (digits === undefined) return short(value);
  return Number.isInteger(value) ? String(value) : value.toFixed(Number(digits));
}

function formatSeconds(seconds: number): string {
  return seconds > 0 && seconds < 0.01 ? `${short(seconds * 1000)} ms` : formatDuration(seconds * 1000);
}

function short(value: number): string {
  return Number.isInteger(value) || !Number.isFinite(value) ? String(value) : String(Number(value.toPrecision(4)));
}
