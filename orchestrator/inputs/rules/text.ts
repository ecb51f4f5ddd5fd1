/**
 * Formats a rule's value and labels for display. It supports the common forms of Prometheus' templates, and leaves
 * other template text unchanged.
 */

import { listText } from '../../../basics/list_text.ts';
import { formatDuration } from '../../model/duration.ts';
import { namesOfNodes, nodeLabel } from '../../model/members.ts';
import type { Objective } from '../../model/scenario.ts';
import type { Interval } from '../../model/verdict.ts';
import { analysisOf } from './analysis.ts';
import { readExpression } from './expression.ts';
import { comparisonsOf } from './limit.ts';
import { type Unit, unitOf } from './unit.ts';

type Texts = Readonly<Record<string, string>>;

const FORMAT = String.raw`humanize\w*|printf "%\.?\d*[dfgv]"`;
/** Matches `{{ $value }}`, `{{ $value | FORMAT }}` and `{{ FORMAT $value }}`. One of the two groups has the format. */
const VALUE = new RegExp(String.raw`\{\{\s*(?:(${FORMAT})\s+)?(?:\$value|\.Value)(?:\s*\|\s*(${FORMAT}))?\s*\}\}`, 'g');
/** Matches `{{ $labels.a }}`, and `{{ or $labels.a $labels.b }}`, which gives the first label that is set. */
const LABELS = /\{\{\s*(?:or\s+(?:(?:\$labels|\.Labels)\.\w+\s+)+)?(?:\$labels|\.Labels)\.\w+\s*\}\}/g;

/** The formats that say what unit the value has. */
const UNITS_OF_FORMATS: Readonly<Record<string, Unit>> = { humanizeDuration: 'seconds', humanizePercentage: 'ratio' };

/** Labels that are the same for all alerts of a rule in one run, and so are not shown. */
const RUN_LABELS = new Set(['severity', 'system', 'route', 'job', 'run_id', 'segment']);
/** The most values of a label that are listed. Further ones are only counted. */
const LISTED_MAX = 16;

/**
 * Returns the unit of a rule's value: the one that its annotations format it with, or else the one that the names of
 * its metrics give. Returns null if neither says.
 */
export function ruleUnit({ description = '', summary = '' }: Texts, expr: string): Unit | null {
  const formats = [...`${description} ${summary}`.matchAll(VALUE)].map(([, before, after]) => before ?? after ?? '');
  const stated = formats.map((format) => UNITS_OF_FORMATS[format]).find((unit) => unit !== undefined);
  if (stated !== undefined) return stated;
  const comparisons = comparisonsOf(readExpression(expr)) ?? [];
  const [unit = null, ...others] = comparisons.map(({ value, limit }) => unitOf(value) ?? unitOf(limit));
  return others.every((other) => other === unit) ? unit : null;
}

/** Formats a rule's value with its unit: `627 ms`, `93.46 %`, `0.2/s`, `7`. */
export function formatRuleValue(value: number, annotations: Texts, expr = ''): string {
  return formatIn(ruleUnit(annotations, expr), value);
}

/** Formats a value and its limit, with as many digits as it takes to tell them apart. */
export function formatApart(unit: Unit | null, value: number, limit: number): [value: string, limit: string] {
  const texts = (digits?: number): [string, string] => [formatIn(unit, value, digits), formatIn(unit, limit, digits)];
  return [undefined, 4, 6, 9].map(texts).find(([one, other]) => one !== other) ?? texts();
}

/**
 * Returns whether the rule's value measures severity. That of `up == 0`, `absent(up)` or `a != b` does not, unless the
 * description uses it. Neither does that of `a < 1 or b > 9`, which has no worst direction.
 */
export function isMeasure(expr: string, { description = '' }: Texts): boolean {
  const comparisons = comparisonsOf(readExpression(expr));
  if (comparisons === null) return description.includes('$value');
  // This series of the orchestrator is a state, not a quantity.
  if (comparisons[0]!.value === 'gameday_checker_pending') return false;
  return new Set(comparisons.map(({ operator }) => operator[0])).size === 1;
}

/** Returns the objective that the expression names, if the scenario has it. Its name has spaces: `write p99`. */
export function objectiveIn(
  expr: string,
  objectives: Readonly<Record<string, Objective>>,
): (Objective & { readonly name: string }) | null {
  const [metric] = analysisOf({ expr }).objectives;
  const found = Object.entries(objectives).find(([name, { unit }]) => metric === `${name}_${unit}`);
  return found === undefined ? null : { ...found[1], name: found[0].replaceAll('_', ' ') };
}

/**
 * Formats the objective that the expression names, as in `write p99 100 ms`. Returns null if the scenario does not have
 * it.
 */
export function objectiveText(expr: string, objectives: Readonly<Record<string, Objective>>): string | null {
  const objective = objectiveIn(expr, objectives);
  return objective && `${objective.name} ${formatIn(objective.unit, objective.value)}`;
}

/**
 * Describes the labels of one alert or several: `node 1 (127.0.0.1:40123)`, `nodes 0, 1 and 2`, `fault chaos,
 * injection 2`. Empty if they concern the whole run.
 */
export function labelsText(...sets: readonly Texts[]): string {
  return placesOfLabels(sets);
}

/** As `labelsText`, and calls the nodes by the `names` of `memberLabels`. */
export function placesOfLabels(sets: readonly Texts[], names?: readonly string[]): string {
  const valuesOf = (label: string, from = sets) =>
    [...new Set(from.flatMap((labels) => labels[label] ?? []))].sort((a, b) =>
      a.localeCompare(b, 'en', { numeric: true }),
    );
  const nodes = valuesOf('node');
  const [address, ...moreAddresses] = valuesOf(
    'instance',
    sets.filter(({ node }) => node !== undefined),
  );
  const isOneNode = nodes.length === 1 && address !== undefined && moreAddresses.length === 0;
  const named = namesOfNodes(nodes, names);
  const ofNodes = named ? valuesText('', named).trim() : valuesText(nodes.length > 1 ? 'nodes' : 'node', nodes);
  // The orchestrator's own address is of no use, but for a user's rule `instance` may be the only label.
  const instances = valuesOf(
    'instance',
    sets.filter(({ node, job }) => node === undefined && job !== 'gameday'),
  );
  const others = [...new Set(sets.flatMap(Object.keys))].filter(
    (label) => label !== 'node' && label !== 'instance' && !RUN_LABELS.has(label),
  );
  return [
    isOneNode ? `${nodeLabel(nodes[0]!, names)} (${address})` : ofNodes,
    valuesText(instances.length > 1 ? 'instances' : 'instance', instances),
    ...others.map((label) => valuesText(label, valuesOf(label))),
  ]
    .filter(Boolean)
    .join(', ');
}

function valuesText(name: string, values: readonly string[]): string {
  const rest = values.length > LISTED_MAX ? [`${values.length - LISTED_MAX} more`] : [];
  return values.length === 0 ? '' : `${name} ${listText([...values.slice(0, LISTED_MAX), ...rest])}`;
}

/** Expands a template with an interval's labels and value. A missing one is shown by its name: `‹peer›`. */
export function expandTemplate(template: string, interval: Pick<Interval, 'labels' | 'peak'> | undefined): string {
  const { labels = {}, peak = null } = interval ?? {};
  return template
    .replace(/\{\{\s*with \$labels\.(\w+)\s*\}\}(.*?)\{\{\s*end\s*\}\}/g, (_, name: string, inner: string) => {
      const value = labels[name];
      return value === undefined ? '' : inner.replace(/\{\{\s*\.\s*\}\}/g, () => value);
    })
    .replace(LABELS, (action) => {
      const names = action.match(/(?<=\w\.)\w+/g)!;
      return names.map((name) => labels[name]).find((value) => value !== undefined) ?? `‹${names[0]}›`;
    })
    .replace(VALUE, (all, before?: string, after?: string) =>
      peak === null ? '‹value›' : (formatted(peak, before ?? after ?? '') ?? all),
    );
}

/** Applies a template's format to the value. Returns undefined if the format is not supported. */
function formatted(value: number, format: string): string | undefined {
  if (format === 'humanizeTimestamp') return undefined;
  const decimals = /\.(\d+)f/.exec(format)?.[1];
  if (decimals === undefined || Number.isInteger(value)) return formatIn(UNITS_OF_FORMATS[format] ?? null, value);
  const fixed = value.toFixed(Math.min(20, Number(decimals)));
  // A value must not be rounded to 0: "0 requests a second are refused" would contradict the alert.
  return Number(fixed) === 0 ? short(value, 2) : fixed;
}

const BYTES = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** @param digits the number of significant digits; the default depends on the unit */
function formatIn(unit: Unit | null, value: number, digits?: number): string {
  if (unit === null || !Number.isFinite(value)) return short(value, digits);
  if (unit === 'seconds') return formatSeconds(value, digits);
  if (unit === 'per_second') return `${short(value, digits)}/s`;
  // A ratio just below 1 must not be rounded to 100 %.
  if (unit === 'ratio') return `${short(value * 100, digits ?? (value > 0.999 && value < 1 ? 7 : 4))} %`;
  const step = Math.min(BYTES.length - 1, Math.floor(Math.log2(Math.max(1, Math.abs(value))) / 10));
  return `${short(value / 1024 ** step, digits)} ${BYTES[step]}${unit === 'bytes' ? '' : '/s'}`;
}

function formatSeconds(seconds: number, digits?: number): string {
  if (digits === undefined && seconds >= 0.01) return formatDuration(seconds * 1000);
  return Math.abs(seconds) < 1 ? `${short(seconds * 1000, digits)} ms` : `${short(seconds, digits)} s`;
}

/** Rounds to significant digits, but never the whole part. */
function short(value: number, digits = 4): string {
  if (!Number.isFinite(value)) return String(value);
  return String(Math.abs(value) >= 10 ** digits ? Math.round(value) : Number(value.toPrecision(digits)));
}
