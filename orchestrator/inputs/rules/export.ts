/**
 * Exports a system's rules for a production Prometheus. Objectives become constants, rules that need a run are left
 * out, and the others are fitted to its scrape interval.
 */

import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { withConstants } from './constants.ts';
import { parseExpression, readExpression, selectorsOf } from './expression.ts';
import {
  type FileGroup,
  type FileRule,
  type RuleFile,
  type RuleSource,
  readRuleFile,
  refuseMistakes,
  withDistinctNames,
} from './file.ts';
import { type LinkBases, withLinkBases } from './link_bases.ts';
import { type Fitted, fitToInterval } from './scrape_interval.ts';

export interface LeftOut {
  readonly name: string;
  readonly kind: 'alert' | 'recording rule';
  /** The reason as a clause: `it reads k6_operations_total, which only a run has`. */
  readonly because: string;
  /** True for a mapping of the manifest that no exported rule reads; false for a rule that needs a run. */
  readonly isUnread: boolean;
  /** Set for an optional alert whose objective is not given. */
  readonly isOptional?: true;
}

export interface Export extends Fitted {
  readonly leftOut: readonly LeftOut[];
  /** The other differences from the source files, one sentence each. */
  readonly changes: readonly string[];
  /** The files as they were read. */
  readonly files: readonly RuleFile[];
  /** The objective metrics that are required but have no value, each with the rules that read it. */
  readonly missing: ReadonlyMap<string, readonly string[]>;
  /** The objective metrics that any rule reads, whether it is exported or not. */
  readonly objectives: ReadonlySet<string>;
}

/** The options of an export. Without a base, links begin with the external label `runbook_base` or `dashboard_base`. */
export interface ExportOptions extends LinkBases {
  /** The value of each objective by its metric name, such as `gameday_objective_write_p99_seconds`. */
  readonly objectives: ReadonlyMap<string, number>;
  /** How often the production Prometheus scrapes, in whole seconds. */
  readonly scrapeIntervalMs: number;
  /** The system's job as the rules name it, and as that Prometheus does. */
  readonly job?: { readonly written: string; readonly actual: string };
}

const OBJECTIVE = 'gameday_objective_';
const OPTIONAL = 'it is optional, and its objective is not given';
const UNREAD = 'no rule that is exported reads it';
/** Matches the metrics of the orchestrator and k6. */
const RUN_METRIC = /^(?:gameday_|k6_)/;
/** Annotations that only Gameday reads. */
const OWN_ANNOTATIONS = new Set([
  'drill',
  'stays',
  'watches',
  'judged_range',
  'measures',
  'export_expr',
  'optional',
  'depends_on_speed',
]);

interface Group extends Omit<FileGroup, 'rules'> {
  readonly rules: readonly Candidate[];
}

interface Candidate {
  readonly rule: FileRule;
  readonly name: string;
  readonly metrics: readonly string[];
  /**
   * The metrics that the rule requires. One with a default value, as in `objective or vector(0.01)`, is not required.
   */
  readonly required: ReadonlySet<string>;
}

/**
 * Builds the export. Throws RULES_INVALID or EXPRESSION_INVALID.
 * @param mapped recording rules that rename a system's metrics. They are exported only if an exported rule reads them,
 * since they could collide with existing series.
 */
export function exportRules(
  sources: readonly RuleSource[],
  options: ExportOptions,
  mapped: readonly RuleSource[] = [],
): Export {
  const files = sources.map(readRuleFile);
  const mappings = mapped.map(readRuleFile).flatMap((file) => readGroups(file, options));
  const all = [...files.flatMap((file) => readGroups(file, options)), ...mappings];
  const leftOut = new Map<Candidate, string>();
  const recordings = recordingsByName(all);
  // Repeat until nothing changes: leaving out a rule may remove the input of others.
  for (let before = -1; before !== leftOut.size;) {
    before = leftOut.size;
    for (const candidate of all.flatMap(({ rules }) => rules)) {
      if (leftOut.has(candidate)) continue;
      const because = whyRunOnly(candidate, recordings, leftOut) ?? whyUnwanted(candidate, options);
      if (because !== null) leftOut.set(candidate, because);
    }
    const read = new Set(all.flatMap(({ rules }) => rules.flatMap((rule) => (leftOut.has(rule) ? [] : rule.metrics))));
    for (const mapping of mappings.flatMap(({ rules }) => rules))
      if (!leftOut.has(mapping) && !read.has(mapping.name)) leftOut.set(mapping, UNREAD);
  }
  const kept = all
    .map((group) => ({ ...group, rules: group.rules.filter((candidate) => !leftOut.has(candidate)) }))
    .filter(({ rules }) => rules.length > 0);
  const sorted = groupsInOrder(kept);
  const groups = withDistinctNames(sorted);
  const written = groups.map((group) => ({
    ...group,
    rules: inOrder(group.rules).map((one) => exportRule(one, options)),
  }));
  return {
    ...fitToInterval(written, options.scrapeIntervalMs),
    leftOut: [...leftOut].map(([{ rule, name }, because]) => ({
      name: shown(rule, name),
      because,
      kind: ruleKind(rule),
      isUnread: because === UNREAD,
      ...(because === OPTIONAL && { isOptional: true as const }),
    })),
    changes: [...renamings(sorted, groups), ...reorderings(kept), ...ruleChanges(kept, options)],
    files,
    missing: missingObjectives(kept, options.objectives),
    objectives: new Set(all.flatMap(({ rules }) => rules.flatMap(({ metrics }) => metrics)).filter(isObjective)),
  };
}

/**
 * Returns the reason to leave out an alert that has the annotation `optional` and whose objective is not given, or else
 * null.
 */
function whyUnwanted({ rule, required }: Candidate, { objectives }: ExportOptions): string | null {
  const isAbsent = (metric: string) => isObjective(metric) && !objectives.has(metric);
  return rule.annotations?.optional !== undefined && [...required].some(isAbsent) ? OPTIONAL : null;
}

function renamings(before: readonly Group[], after: readonly Group[]): string[] {
  const renamed = after.filter(({ name }, place) => name !== before[place]!.name).map(({ name }) => `"${name}"`);
  return renamed.length === 0 ? [] : [`numbered the groups with duplicate names: ${renamed.join(', ')}`];
}

function reorderings(groups: readonly Group[]): string[] {
  const moved = groups.filter(({ rules }) => inOrder(rules).some((rule, place) => rule !== rules[place]));
  const names = listText(moved.map(({ name }) => `"${name}"`));
  return moved.length === 0 ? [] : [`moved recording rules before the rules that read them, in ${names}`];
}

function ruleChanges(groups: readonly Group[], { objectives, scrapeIntervalMs }: ExportOptions): string[] {
  const rules = groups.flatMap((group) => group.rules);
  const annotations = new Set(rules.flatMap(({ rule }) => Object.keys(rule.annotations ?? {})));
  const dropped = [...OWN_ANNOTATIONS].filter((name) => annotations.has(name)).map((name) => `\`${name}\``);
  const read = new Set(rules.flatMap(({ metrics }) => metrics));
  const written = [...objectives]
    .filter(([metric]) => read.has(metric))
    .map(([metric, value]) => `${value} for ${metric}`);
  const replaced = rules.filter(({ rule }) => rule.annotations?.export_expr && scrapeIntervalMs > SCRAPE_MS);
  return [
    ...(replaced.length === 0 ? [] : [`took \`export_expr\` for ${listText(replaced.map(({ name }) => name))}`]),
    ...(written.length === 0 ? [] : [`wrote ${listText(written)}`]),
    ...(dropped.length === 0 ? [] : [`left out annotations that only Gameday reads: ${dropped.join(', ')}`]),
  ];
}

/**
 * Returns the rule's name for messages. A recording rule gets the labels that it adds, since several may have the same
 * name.
 */
function shown({ record, labels = {} }: FileRule, name: string): string {
  const added = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  return record === undefined || added.length === 0 ? name : `${name}{${added.join(', ')}}`;
}

function ruleKind({ record }: FileRule): LeftOut['kind'] {
  return record === undefined ? 'alert' : 'recording rule';
}

function isObjective(metric: string): boolean {
  return metric.startsWith(OBJECTIVE);
}

function readGroups(file: RuleFile, options: ExportOptions): Group[] {
  refuseMistakes([file]);
  return file.groups.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => {
      const expr = expressionFor(rule, options);
      const selectors = selectorsOf(readExpression(expr));
      return {
        rule: { ...rule, expr },
        name: rule.alert || rule.record || '',
        metrics: [...new Set(selectors.flatMap((selector) => selector.name ?? []))],
        required: new Set(selectors.flatMap((selector) => (selector.required ? (selector.name ?? []) : []))),
      };
    }),
  }));
}

/**
 * Returns the expression to export. An alert may have another one, `export_expr`, for a Prometheus that scrapes less
 * often than a run does.
 */
function expressionFor({ alert, expr, annotations }: FileRule, { scrapeIntervalMs }: ExportOptions): string {
  const other = annotations?.export_expr?.trim();
  if (other === undefined || scrapeIntervalMs <= SCRAPE_MS) return expr.trim();
  try {
    parseExpression(other);
    return other;
  } catch (cause) {
    throw new GamedayError('EXPRESSION_INVALID', `\`export_expr\` of ${alert}: ${messageOf(cause)}`, { cause });
  }
}

function recordingsByName(groups: readonly Pick<Group, 'rules'>[]): ReadonlyMap<string, readonly Candidate[]> {
  const recordings = groups.flatMap(({ rules }) => rules).filter(({ rule }) => rule.record !== undefined);
  return Map.groupBy(recordings, ({ name }) => name);
}

/** Explains why the rule works only inside a run; null if it works anywhere. */
function whyRunOnly(
  { metrics }: Candidate,
  recordings: ReadonlyMap<string, readonly Candidate[]>,
  leftOut: ReadonlyMap<Candidate, string>,
): string | null {
  for (const metric of metrics) {
    if (isObjective(metric)) continue;
    // Several rules may record one name. It can still be read as long as one of them is exported.
    const computed = recordings.get(metric);
    if (computed?.every((candidate) => leftOut.has(candidate)))
      return `it reads ${metric}, which is left out: ${leftOut.get(computed[0]!)}`;
    if (computed === undefined && RUN_METRIC.test(metric)) return `it reads ${metric}, which only a run has`;
  }
  return null;
}

/** Moves each rule after the rules that it reads, and otherwise keeps the order. */
function inOrder(rules: readonly Candidate[]): Candidate[] {
  const recordings = recordingsByName([{ rules }]);
  const places = new Map(rules.map((rule, place) => [rule, place]));
  return sortTopologically(rules, ({ metrics }) =>
    metrics.flatMap((metric) => recordings.get(metric) ?? []).sort((a, b) => places.get(a)! - places.get(b)!),
  );
}

/**
 * Moves each group after the groups that it reads. This is for human readers; Prometheus evaluates groups
 * independently.
 */
function groupsInOrder(groups: readonly Group[]): Group[] {
  const recordings = recordingsByName(groups);
  const places = new Map(groups.flatMap(({ rules }, place) => rules.map((rule) => [rule, place] as const)));
  return sortTopologically(groups, ({ rules }) => {
    const metrics = new Set(rules.flatMap((candidate) => candidate.metrics));
    const read = [...metrics].flatMap((metric) => recordings.get(metric) ?? []).map((rule) => places.get(rule)!);
    return [...new Set(read)].sort((a, b) => a - b).map((place) => groups[place]!);
  });
}

/**
 * Sorts topologically: each item comes after those that `before` returns for it. It uses an explicit stack, since a
 * chain may be as long as the file.
 */
function sortTopologically<T>(items: readonly T[], before: (item: T) => readonly T[]): T[] {
  const result = new Set<T>();
  const opened = new Set<T>();
  const stack = items.toReversed().map((item) => ({ item, isDue: false }));
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { item, isDue } = next;
    if (isDue) result.add(item);
    if (opened.has(item)) continue;
    opened.add(item);
    stack.push({ item, isDue: true });
    for (const other of before(item).toReversed()) stack.push({ item: other, isDue: false });
  }
  return [...result];
}

function missingObjectives(
  groups: readonly Group[],
  values: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly string[]> {
  const missing = new Map<string, string[]>();
  for (const { name, required } of groups.flatMap(({ rules }) => rules))
    for (const metric of [...required].filter((one) => isObjective(one) && !values.has(one)))
      missing.set(metric, [...(missing.get(metric) ?? []), name]);
  return missing;
}

function exportRule({ rule, metrics }: Candidate, options: ExportOptions): FileRule {
  const { annotations, ...rest } = rule;
  const constantOf = (name: string) => options.objectives.get(name) ?? null;
  const constant = metrics.some(isObjective) ? withConstants(readExpression(rule.expr), constantOf) : rule.expr;
  const expr = withJob(constant, options);
  if (annotations === undefined) return { ...rest, expr };
  const shown = Object.entries(annotations)
    .filter(([name]) => !OWN_ANNOTATIONS.has(name))
    .map(([name, text]) => [name, withJob(text, options)] as const);
  return withLinkBases({ ...rest, expr, annotations: Object.fromEntries(shown) }, options);
}

/** Renames the job in the matchers of an expression, or of a query that an annotation suggests. */
function withJob(text: string, { job }: ExportOptions): string {
  if (job === undefined || job.actual === job.written) return text;
  return text.replaceAll(/\bjob\s*=\s*(["'`])(.*?)\1/g, (matcher, _quote, name) =>
    name === job.written ? `job=${JSON.stringify(job.actual)}` : matcher,
  );
}
