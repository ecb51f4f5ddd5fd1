/** The rules of a system as a Prometheus in production takes them: objectives written in, without what means something inside a run only. */

import { groupBy } from '../../../kit/group_by.ts';
import { listText } from '../../../kit/list_text.ts';
import { withConstants } from './constants.ts';
import { readExpression, selectorsOf } from './expression.ts';
import {
  type FileGroup,
  type FileRule,
  type RuleFile,
  type RuleSource,
  readRuleFile,
  refuseMistakes,
  withDistinctNames,
} from './file.ts';

export interface LeftOut {
  readonly name: string;
  readonly kind: 'alert' | 'recording rule';
  /** Half a sentence: `it reads k6_operations_total, which only a run has`. */
  readonly because: string;
  /** Whether it is a mapping of the manifest that nothing reads; otherwise it needs a run. */
  readonly isUnread: boolean;
}

export interface Export {
  readonly groups: readonly FileGroup[];
  readonly leftOut: readonly LeftOut[];
  /** What else differs from the files, one sentence each. */
  readonly changes: readonly string[];
  /** The files as they were read. */
  readonly files: readonly RuleFile[];
  /** Names of metrics of objectives that are needed and have no value, each with the rules that read it. */
  readonly missing: ReadonlyMap<string, readonly string[]>;
  /** Names of all metrics of objectives that any rule reads, exported or left out. */
  readonly objectives: ReadonlySet<string>;
  /** The shortest range, in milliseconds, and the rule that reads it; null when there is none. Prometheus must scrape four times in it. */
  readonly shortest: { readonly rule: string; readonly rangeMs: number } | null;
}

export interface ExportOptions {
  /** Values by the name of the metric that tells a run: `gameday_objective_write_p99_seconds`. */
  readonly objectives: ReadonlyMap<string, number>;
  /** In place of `{{ $externalLabels.runbook_base }}` and `…dashboard_base`; the templates stay when absent. */
  readonly runbookBase?: string;
  readonly dashboardBase?: string;
}

const OBJECTIVE = 'gameday_objective_';
const UNREAD = 'no rule that is exported reads it';
/** What the orchestrator and k6 export. */
const OF_A_RUN = /^(?:gameday_|k6_)/;
/** Annotations that Gameday reads and nobody on call. */
const OWN_ANNOTATIONS = new Set(['drill', 'stays', 'watches', 'judged_range']);

interface Group extends Omit<FileGroup, 'rules'> {
  readonly rules: readonly Candidate[];
}

interface Candidate {
  readonly rule: FileRule;
  readonly name: string;
  readonly metrics: readonly string[];
  /** Those of them without which the rule means nothing: not one that has a default value, `objective or vector(0.01)`. */
  readonly required: ReadonlySet<string>;
}

/**
 * Throws GamedayError RULES_INVALID, EXPRESSION_INVALID.
 * @param mapped rules that give a system's metrics other names: of use where an exported rule reads those, and elsewhere in the way of what has them
 */
export function exportRules(
  sources: readonly RuleSource[],
  options: ExportOptions,
  mapped: readonly RuleSource[] = [],
): Export {
  const files = sources.map(readRuleFile);
  const mappings = mapped.map(readRuleFile).flatMap(groupsOf);
  const all = [...files.flatMap(groupsOf), ...mappings];
  const leftOut = new Map<Candidate, string>();
  const recordings = recordingsOf(all);
  // Leaving one out may leave those without anything to read that read it.
  for (let before = -1; before !== leftOut.size; ) {
    before = leftOut.size;
    for (const candidate of all.flatMap(({ rules }) => rules)) {
      if (leftOut.has(candidate)) continue;
      const because = ofARun(candidate, recordings, leftOut);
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
  return {
    groups: groups.map((group) => ({
      ...group,
      rules: inOrder(group.rules).map((one) => exported(one, options)),
    })),
    leftOut: [...leftOut].map(([{ rule, name }, because]) => ({
      name: shown(rule, name),
      because,
      kind: kindOf(rule),
      isUnread: because === UNREAD,
    })),
    changes: [...renamings(sorted, groups), ...reorderings(kept), ...ruleChanges(kept, options)],
    files,
    missing: missingObjectives(kept, options.objectives),
    objectives: new Set(all.flatMap(({ rules }) => rules.flatMap(({ metrics }) => metrics)).filter(isObjective)),
    shortest: shortestRange(kept),
  };
}

function renamings(before: readonly Group[], after: readonly Group[]): string[] {
  const renamed = after.filter(({ name }, place) => name !== before[place]!.name).map(({ name }) => `"${name}"`);
  return renamed.length === 0 ? [] : [`numbered groups whose name was there twice: ${renamed.join(', ')}`];
}

function reorderings(groups: readonly Group[]): string[] {
  const moved = groups.filter(({ rules }) => inOrder(rules).some((rule, place) => rule !== rules[place]));
  const names = listText(moved.map(({ name }) => `"${name}"`));
  return moved.length === 0 ? [] : [`moved recording rules before the rules that read them, in ${names}`];
}

function ruleChanges(groups: readonly Group[], { objectives }: ExportOptions): string[] {
  const rules = groups.flatMap((group) => group.rules);
  const annotations = new Set(rules.flatMap(({ rule }) => Object.keys(rule.annotations ?? {})));
  const dropped = [...OWN_ANNOTATIONS].filter((name) => annotations.has(name)).map((name) => `\`${name}\``);
  const read = new Set(rules.flatMap(({ metrics }) => metrics));
  const written = [...objectives]
    .filter(([metric]) => read.has(metric))
    .map(([metric, value]) => `${value} for ${metric}`);
  return [
    ...(written.length === 0 ? [] : [`wrote ${listText(written)}`]),
    ...(dropped.length === 0 ? [] : [`left out annotations that only Gameday reads: ${dropped.join(', ')}`]),
  ];
}

/** Recording rules of one name are told apart by the labels that they add. */
function shown({ record, labels = {} }: FileRule, name: string): string {
  const added = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  return record === undefined || added.length === 0 ? name : `${name}{${added.join(', ')}}`;
}

function kindOf({ record }: FileRule): LeftOut['kind'] {
  return record === undefined ? 'alert' : 'recording rule';
}

function isObjective(metric: string): boolean {
  return metric.startsWith(OBJECTIVE);
}

function groupsOf(file: RuleFile): Group[] {
  refuseMistakes([file]);
  return file.groups.map((group) => ({
    ...group,
    rules: group.rules.map((rule) => {
      const selectors = selectorsOf(readExpression(rule.expr));
      return {
        rule: { ...rule, expr: rule.expr.trim() },
        name: rule.alert || rule.record || '',
        metrics: [...new Set(selectors.flatMap((selector) => selector.name ?? []))],
        required: new Set(selectors.flatMap((selector) => (selector.required ? (selector.name ?? []) : []))),
      };
    }),
  }));
}

function recordingsOf(groups: readonly Pick<Group, 'rules'>[]): ReadonlyMap<string, readonly Candidate[]> {
  const recordings = groups.flatMap(({ rules }) => rules).filter(({ rule }) => rule.record !== undefined);
  return groupBy(recordings, ({ name }) => name);
}

/** Why the rule means nothing outside a run; null when it does. */
function ofARun(
  { metrics }: Candidate,
  recordings: ReadonlyMap<string, readonly Candidate[]>,
  leftOut: ReadonlyMap<Candidate, string>,
): string | null {
  for (const metric of metrics) {
    if (isObjective(metric)) continue;
    // One name may have several rules: what is left of them is read.
    const computed = recordings.get(metric);
    if (computed?.every((candidate) => leftOut.has(candidate)))
      return `it reads ${metric}, which is left out: ${leftOut.get(computed[0]!)}`;
    if (computed === undefined && OF_A_RUN.test(metric)) return `it reads ${metric}, which only a run has`;
  }
  return null;
}

/** Each rule after those of the list that it reads; otherwise as they were. */
function inOrder(rules: readonly Candidate[]): Candidate[] {
  const recordings = recordingsOf([{ rules }]);
  const places = new Map(rules.map((rule, place) => [rule, place]));
  return ordered(rules, ({ metrics }) =>
    metrics.flatMap((metric) => recordings.get(metric) ?? []).sort((a, b) => places.get(a)! - places.get(b)!),
  );
}

/** Groups are evaluated each for itself, but whoever reads the file from the top finds what is computed before what reads it. */
function groupsInOrder(groups: readonly Group[]): Group[] {
  const recordings = recordingsOf(groups);
  const places = new Map(groups.flatMap(({ rules }, place) => rules.map((rule) => [rule, place] as const)));
  return ordered(groups, ({ rules }) => {
    const metrics = new Set(rules.flatMap((candidate) => candidate.metrics));
    const read = [...metrics].flatMap((metric) => recordings.get(metric) ?? []).map((rule) => places.get(rule)!);
    return [...new Set(read)].sort((a, b) => a - b).map((place) => groups[place]!);
  });
}

/** Each item after those that `before` gives for it. It keeps a stack of its own, since a chain may be as long as a file. */
function ordered<T>(items: readonly T[], before: (item: T) => readonly T[]): T[] {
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

function exported({ rule, metrics }: Candidate, options: ExportOptions): FileRule {
  const { annotations, ...rest } = rule;
  const constantOf = (name: string) => options.objectives.get(name) ?? null;
  const expr = metrics.some(isObjective) ? withConstants(readExpression(rule.expr), constantOf) : rule.expr;
  if (annotations === undefined) return { ...rest, expr };
  const shown = Object.entries(annotations)
    .filter(([name]) => !OWN_ANNOTATIONS.has(name))
    .map(([name, text]) => [name, withBases(text, options)] as const);
  return { ...rest, expr, annotations: Object.fromEntries(shown) };
}

function withBases(text: string, { runbookBase, dashboardBase }: ExportOptions): string {
  const bases = { runbook_base: runbookBase, dashboard_base: dashboardBase };
  return Object.entries(bases).reduce(
    (before, [label, base]) =>
      base === undefined
        ? before
        : before.replaceAll(new RegExp(`\\{\\{\\s*\\$externalLabels\\.${label}\\s*\\}\\}`, 'g'), () => base),
    text,
  );
}

function shortestRange(groups: readonly Group[]): Export['shortest'] {
  const ranges = groups.flatMap(({ rules }) =>
    rules.flatMap(({ name, rule }) =>
      selectorsOf(readExpression(rule.expr)).flatMap(({ rangeMs }) =>
        rangeMs === null ? [] : [{ rule: name, rangeMs }],
      ),
    ),
  );
  return ranges.reduce<Export['shortest']>(
    (best, range) => (best === null || range.rangeMs < best.rangeMs ? range : best),
    null,
  );
}
