/** The parsed alerting and recording rules, and the dependencies between them. */

import { readText } from '../../files/read_text.ts';
import { YAML_LIMITS } from '../../files/yaml_limits.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { type Expression, readExpression, type Selector, selectorsOf, unsupportedInRangeQuery } from './expression.ts';
import { type FileGroup, type RuleFile, type RuleSource, readRuleFile, refuseMistakes } from './file.ts';
import { meets } from './matching.ts';
import { evidenceQueries, measuredQueries } from './required_series.ts';

export interface RuleGroup {
  /**
   * A key that is unique across files, and the same in the project and in a run's copy:
   * `alerts/kv.rules.yml;availability`.
   */
  readonly key: string;
  readonly intervalMs: number;
  /** The most results that a rule may have at once; 0 for no limit. */
  readonly limit: number;
}

interface RuleBase {
  readonly name: string;
  readonly expression: Expression;
  /** The labels as written, merged with those of the group. */
  readonly labels: Readonly<Record<string, string>>;
  readonly group: RuleGroup;
  /** The rule's position in its group, which is the order of evaluation. */
  readonly index: number;
  /** The file and line for messages: `alerts/kv.rules.yml:12`. */
  readonly place: string;
}

export interface RecordingRule extends RuleBase {
  readonly kind: 'recording';
}

export interface AlertingRule extends RuleBase {
  readonly kind: 'alerting';
  readonly forMs: number;
  readonly keepFiringForMs: number;
  readonly annotations: Readonly<Record<string, string>>;
}

export type Rule = RecordingRule | AlertingRule;

export interface RuleSet {
  /** The alerting rules by name. Several rules of one name, such as for two severities, are one alert. */
  readonly alerts: ReadonlyMap<string, readonly AlertingRule[]>;
  /** The recording rules by recorded name. Several rules may record one name with different labels. */
  readonly recordings: ReadonlyMap<string, readonly RecordingRule[]>;
  /** The interval of groups that do not set their own. */
  readonly evaluationIntervalMs: number;
  /** Set for rules that read a copy of the series: the prefixes of its scraped names and of its recorded ones. */
  readonly variant?: { readonly raw: string; readonly recorded: string };
}

export async function readRuleSources(
  files: readonly string[],
  { isStored }: Pick<RuleSource, 'isStored'> = {},
): Promise<RuleSource[]> {
  if (files.length === 0)
    throw new GamedayError(
      'RULES_MISSING',
      'no rule files were given: nothing can be judged without alerts/*.rules.yml',
    );
  const { bytes } = isStored ? YAML_LIMITS.stored : YAML_LIMITS.rules;
  return files.map((name) => {
    try {
      return { name, text: readText(name, bytes), isStored };
    } catch (cause) {
      if (hasCode(cause, 'ENCODING_UNKNOWN', 'INPUT_TOO_LARGE'))
        return { name, text: cause.details.text ?? '', unread: cause };
      throw new GamedayError('RULES_MISSING', `cannot read the rule file ${name}: ${String(cause)}`, { cause });
    }
  });
}

export interface ParseOptions {
  /** Accept files with errors. Rules that an earlier version stored in a run were judged as they are. */
  readonly tolerant?: boolean;
}

/**
 * Parses rule files. Throws RULES_INVALID with every error for which Prometheus would refuse them.
 * @param evaluationIntervalMs the interval of groups that do not set their own
 */
export function parseRules(
  sources: readonly RuleSource[],
  evaluationIntervalMs: number,
  { tolerant = false }: ParseOptions = {},
): RuleSet {
  const files = sources.map(readRuleFile);
  if (!tolerant) refuseMistakes(files);
  return ruleSetOf(files, evaluationIntervalMs);
}

/** Returns the valid rules of files that have been read. */
export function ruleSetOf(files: readonly RuleFile[], evaluationIntervalMs: number): RuleSet {
  const nameOf = ({ name }: Rule) => name;
  const rules = files.flatMap((file) => file.groups.flatMap((group) => parseGroup(group, file, evaluationIntervalMs)));
  return {
    alerts: Map.groupBy(
      rules.filter((rule) => rule.kind === 'alerting'),
      nameOf,
    ),
    recordings: Map.groupBy(
      rules.filter((rule) => rule.kind === 'recording'),
      nameOf,
    ),
    evaluationIntervalMs,
  };
}

/**
 * Builds the key from folder, file and group. The folder is needed because a system's alert and recording rule files
 * have the same name.
 */
export function groupKey(file: string, group: string): string {
  return `${file.split(/[\\/]/).slice(-2).join('/')};${group}`;
}

function parseGroup(group: FileGroup, file: RuleFile, evaluationIntervalMs: number): Rule[] {
  const key = groupKey(file.name, group.name);
  const intervalMs = milliseconds(group.interval) || evaluationIntervalMs;
  const limit = Math.max(0, group.limit ?? 0);
  return group.rules.map((rule, index): Rule => {
    const at = file.at(rule);
    const base = {
      name: rule.alert ?? rule.record ?? '',
      expression: readExpression(rule.expr),
      labels: { ...group.labels, ...rule.labels },
      group: { key, intervalMs, limit },
      index,
      place: `${at.file}:${at.line}`,
    };
    if (rule.record) return { kind: 'recording', ...base };
    return {
      kind: 'alerting',
      ...base,
      forMs: milliseconds(rule.for),
      keepFiringForMs: milliseconds(rule.keep_firing_for),
      annotations: rule.annotations ?? {},
    };
  });
}

function milliseconds(duration: string | undefined): number {
  return duration === undefined ? 0 : (parsePrometheusDuration(duration) ?? 0);
}

/** The longest chain of recording rules that read each other. */
const CHAIN_MAX = 100;

type Analysis<Result> = (rule: Rule, rules: RuleSet) => Result;

/** Memoizes an analysis for each rule of a set, since many alerts may depend on one recording rule. */
function memoize<Result>(analyse: Analysis<Result>): Analysis<Result> {
  const sets = new WeakMap<RuleSet, WeakMap<Rule, Result>>();
  return (rule, rules) => {
    if (!sets.has(rules)) sets.set(rules, new WeakMap());
    const results = sets.get(rules)!;
    if (!results.has(rule)) results.set(rule, analyse(rule, rules));
    return results.get(rule)!;
  };
}

/** Returns the recording rules that the rule reads, directly or indirectly, in dependency order. */
export const dependencies = memoize(findDependencies);

function findDependencies(rule: Rule, rules: RuleSet): readonly RecordingRule[] {
  const ordered = new Set<RecordingRule>();
  const finished = new Set<string>();
  const visit = (current: Rule, path: readonly Rule[]): void => {
    for (const selector of selectorsOf(current.expression)) {
      if (finished.has(selector.text)) continue;
      for (const next of recordingsRead(selector, rules)) {
        if (ordered.has(next)) continue;
        checkStep(path, next);
        visit(next, [...path, next]);
        ordered.add(next);
      }
      finished.add(selector.text);
    }
  };
  visit(rule, [rule]);
  return [...ordered];
}

/** Throws if the last rule of the path may not read `next`. */
function checkStep(path: readonly Rule[], next: RecordingRule): void {
  if (path.includes(next)) {
    const cycle = [...path.slice(path.indexOf(next)), next].map((step) => step.name).join(' → ');
    throw new GamedayError('RULES_CYCLE', `${next.place}: recording rules read each other in a cycle: ${cycle}`);
  }
  if (path.length > CHAIN_MAX)
    throw new GamedayError(
      'EXPRESSION_UNSUPPORTED',
      `it reads a chain of more than ${CHAIN_MAX} recording rules, which is the limit`,
    );
}

/** Whether no label that the rule sets contradicts the selector. */
export function mayRecord({ labels }: RecordingRule, { matchers }: Selector): boolean {
  return matchers.every((matcher) => !Object.hasOwn(labels, matcher.label) || meets(labels, matcher));
}

/**
 * Returns the rules whose results the selector may match. If it contradicts every rule of its name, it gets them all, since
 * their results show what is wrong with it.
 */
export function recordingsRead(selector: Selector, rules: RuleSet): readonly RecordingRule[] {
  const named = rules.recordings.get(selector.name ?? '') ?? [];
  const fitting = named.filter((rule) => mayRecord(rule, selector));
  return fitting.length > 0 ? fitting : named;
}

/**
 * Returns how far back the rule looks, in milliseconds: the longest chain of ranges, subqueries and offsets through its
 * recording rules. After this time a change in the system no longer affects the rule.
 */
export function ruleSpan(rule: Rule, rules: RuleSet): number {
  // This throws if the recording rules form a cycle.
  dependencies(rule, rules);
  return longestReach(rule, rules);
}

const longestReach: Analysis<number> = memoize((rule, rules) => {
  const reaches = selectorsOf(rule.expression).map((selector) => {
    const inner = recordingsRead(selector, rules).map((recording) => longestReach(recording, rules));
    return selector.reachMs + Math.max(0, ...inner);
  });
  return Math.max(0, ...reaches);
});

/**
 * Returns how far, in milliseconds, the recorded series that the run's Prometheus saw may lag behind the judge's.
 * Within a group, each rule sees the results of the rules before it. Groups do not wait for each other, so a rule may
 * miss the newest result of another group.
 */
export function recordingLag(rule: Rule, rules: RuleSet): number {
  // This throws if the recording rules form a cycle.
  dependencies(rule, rules);
  return longestLag(rule, rules);
}

const longestLag: Analysis<number> = memoize((rule, rules) => {
  const lags = selectorsOf(rule.expression).map((selector) => {
    const inner = recordingsRead(selector, rules).map((read) => {
      const isStoredBefore = read.group.key === rule.group.key && read.index < rule.index;
      return longestLag(read, rules) + (isStoredBefore ? 0 : read.group.intervalMs);
    });
    return Math.max(0, ...inner);
  });
  return Math.max(0, ...lags);
});

/**
 * Returns the range that a run must cover for the alert to be judged. This is the rule's whole span or, if its longer
 * ranges only add further ways to fire, the value of its annotation `judged_range`.
 */
export function judgedSpan(rule: AlertingRule, rules: RuleSet): number {
  const whole = ruleSpan(rule, rules);
  return Math.min(whole, parsePrometheusDuration(rule.annotations.judged_range ?? '') ?? whole);
}

/** Returns the time that the alert needs to react when its condition begins or ends: range, `for` and two evaluations. */
export function reactionTime(rule: AlertingRule, rules: RuleSet): number {
  return ruleSpan(rule, rules) + rule.forMs + 2 * rule.group.intervalMs;
}

export interface Needs {
  /** The selectors that must match something, both recorded names and the series that they are computed from. */
  readonly selectors: readonly Selector[];
  /** The expressions that must all have a value; see required_series.ts. */
  readonly evidence: readonly string[];
  /** The expressions that must all be a number at some time. */
  readonly measured: readonly string[];
}

/** Returns the data without which the rule's silence proves nothing. docs/adr/0003 explains how it is derived. */
export function needs(rule: Rule, rules: RuleSet): Needs {
  return {
    selectors: neededSelectors(rule, rules),
    evidence: evidenceQueries(rule.expression),
    measured: measuredQueries(rule.expression),
  };
}

/** Returns the `selectors` of `needs`. */
export const neededSelectors = memoize(findNeededSelectors);

function findNeededSelectors(rule: Rule, rules: RuleSet): readonly Selector[] {
  const found = new Map<string, Selector>();
  const followed = new Set<string>();
  const visit = (current: Rule): void => {
    for (const selector of selectorsOf(current.expression)) {
      if (!selector.required) continue;
      found.set(selector.text + selector.range + selector.offset, selector);
      if (followed.has(selector.text)) continue;
      followed.add(selector.text);
      for (const recording of recordingsRead(selector, rules)) visit(recording);
    }
  };
  dependencies(rule, rules);
  visit(rule);
  return [...found.values()];
}

/**
 * Throws EXPRESSION_UNSUPPORTED if the judge cannot reproduce the rule's results after the run, and RULES_CYCLE if its
 * recording rules form a cycle.
 * @param before the rules that the run had, whose results are stored with the raw series
 */
export function checkJudgeable(rule: Rule, rules: RuleSet, before: RuleSet = rules): void {
  for (const part of [...dependencies(rule, rules), rule]) {
    const { expression } = part;
    const because =
      unread(expression) ??
      unsupportedInRangeQuery(expression) ??
      selectorsOf(expression)
        .flatMap((selector) => unjudgeable(selector, rules, before) ?? [])
        .at(0);
    if (because !== undefined)
      throw new GamedayError('EXPRESSION_UNSUPPORTED', `${part === rule ? 'it' : part.name} reads ${because}`);
  }
}

function unread({ text, unreadAt }: Expression): string | null {
  return unreadAt === undefined ? null : `\`${text}\`, which Gameday cannot parse from character ${unreadAt} on`;
}

function unjudgeable({ name, text }: Selector, rules: RuleSet, before: RuleSet): string | null {
  if (name === null)
    return `\`${text}\`, which names no metric, so recorded and judged series would mix: name the metric`;
  if (name === 'ALERTS' || name === 'ALERTS_FOR_STATE')
    return `\`${text}\`, which depends on alerts that are not evaluated yet: use the expression of that alert`;
  if (before.recordings.has(name) && !rules.recordings.has(name))
    return `\`${text}\`, which was recorded during the run, but has no recording rule now: add the recording rule, or its file`;
  return null;
}

/** Returns a canonical text of the rule and its recording rules, for testing two rules for equality. */
export function definition(rule: AlertingRule, rules: RuleSet): string {
  const parts = [...dependencies(rule, rules), rule].map((part) => ({
    name: part.name,
    expr: part.expression.text.replaceAll(/\s+/g, ' ').trim(),
    labels: part.labels,
    intervalMs: part.group.intervalMs,
    limit: part.group.limit,
    ...(part.kind === 'alerting' ? { forMs: part.forMs, keepFiringForMs: part.keepFiringForMs } : {}),
  }));
  return JSON.stringify(parts);
}

/** Returns the selectors of series that no rule records, in an alert and in the recording rules that it depends on. */
export function rawSelectors(rule: AlertingRule, rules: RuleSet): Selector[] {
  return [rule, ...dependencies(rule, rules)]
    .flatMap((part) => selectorsOf(part.expression))
    .filter(({ name }) => name === null || !rules.recordings.has(name));
}
