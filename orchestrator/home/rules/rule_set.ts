/** The rules as the judge needs them: alerts, recording rules, and what each reads. */

import { groupBy } from '../../../kit/group_by.ts';
import { readText } from '../../files/read_text.ts';
import { YAML_LIMITS } from '../../files/yaml_limits.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { boundToOneQuery, type Expression, readExpression, type Selector, selectorsOf } from './expression.ts';
import { type FileGroup, type RuleFile, type RuleSource, readRuleFile, refuseMistakes } from './file.ts';
import { evidenceOf, measuredOf } from './required_series.ts';

export interface RuleGroup {
  /** Unique over all files, the same in the project and in a run's snapshot: `alerts/kv.rules.yml;availability`. */
  readonly key: string;
  readonly intervalMs: number;
  /** How many results a rule may have at once; 0 for any number. */
  readonly limit: number;
}

interface RuleBase {
  readonly name: string;
  readonly expression: Expression;
  /** As written; a group's labels are merged in. */
  readonly labels: Readonly<Record<string, string>>;
  readonly group: RuleGroup;
  /** Its place among the rules of its group, which are evaluated in that order. */
  readonly index: number;
  /** `alerts/kv.rules.yml:12`, for messages. */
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
  /** By name; several rules of one name, such as for two severities, are one alert. */
  readonly alerts: ReadonlyMap<string, readonly AlertingRule[]>;
  /** By recorded name; several rules may record under one, with different labels. */
  readonly recordings: ReadonlyMap<string, readonly RecordingRule[]>;
  /** Where a group does not say another one. */
  readonly evaluationIntervalMs: number;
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
  /** What an earlier version has stored was judged by it as it is. */
  readonly tolerant?: boolean;
}

/**
 * `evaluationIntervalMs` holds for groups without an interval of their own. Throws GamedayError RULES_INVALID with everything that
 * Prometheus would refuse.
 */
export function parseRules(
  sources: readonly RuleSource[],
  evaluationIntervalMs: number,
  { tolerant = false }: ParseOptions = {},
): RuleSet {
  const files = sources.map(readRuleFile);
  if (!tolerant) refuseMistakes(files);
  const nameOf = ({ name }: Rule) => name;
  const rules = files.flatMap((file, i) =>
    file.groups.flatMap((group) => rulesOf(group, file, sources[i]!.name, evaluationIntervalMs)),
  );
  return {
    alerts: groupBy(
      rules.filter((rule) => rule.kind === 'alerting'),
      nameOf,
    ),
    recordings: groupBy(
      rules.filter((rule) => rule.kind === 'recording'),
      nameOf,
    ),
    evaluationIntervalMs,
  };
}

/** Folder, file and group; the folder because alerts and recording rules of one system have files of the same name. */
export function groupKey(file: string, group: string): string {
  return `${file.split(/[\\/]/).slice(-2).join('/')};${group}`;
}

function rulesOf(group: FileGroup, file: RuleFile, name: string, evaluationIntervalMs: number): Rule[] {
  const key = groupKey(name, group.name);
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

/** Recording rules of which each reads the next. */
const CHAIN_MAX = 100;

/** The recording rules that the given rule reads, directly or through others, each after those that it reads itself. */
export function dependencies(rule: Rule, rules: RuleSet): RecordingRule[] {
  const ordered = new Set<RecordingRule>();
  const visit = (current: Rule, path: readonly Rule[]): void => {
    for (const next of readRecordings(current, rules)) {
      if (path.includes(next)) {
        const cycle = [...path.slice(path.indexOf(next)), next].map((step) => step.name).join(' → ');
        throw new GamedayError('RULES_CYCLE', `${next.place}: recording rules read each other in a circle: ${cycle}`);
      }
      if (ordered.has(next)) continue;
      if (path.length > CHAIN_MAX)
        throw new GamedayError(
          'EXPRESSION_UNSUPPORTED',
          `it reads a chain of more than ${CHAIN_MAX} recording rules, which is the limit`,
        );
      visit(next, [...path, next]);
      ordered.add(next);
    }
  };
  visit(rule, [rule]);
  return [...ordered];
}

function readRecordings(rule: Rule, rules: RuleSet): RecordingRule[] {
  return selectorsOf(rule.expression).flatMap((selector) => [...recordingsRead(selector, rules)]);
}

function recordingsRead(selector: Selector, rules: RuleSet): readonly RecordingRule[] {
  return (selector.name === null ? undefined : rules.recordings.get(selector.name)) ?? [];
}

/**
 * How far into the past the rule looks, in milliseconds: the longest chain of ranges, subqueries and offsets, through the
 * recording rules that it reads. A change in the system is out of its sight after so long.
 */
export function ruleSpan(rule: Rule, rules: RuleSet): number {
  const spans = new Map<Rule, number>();
  for (const part of [...dependencies(rule, rules), rule]) {
    const reaches = selectorsOf(part.expression).map((selector) => {
      const inner = recordingsRead(selector, rules).map((recording) => spans.get(recording)!);
      return selector.reachMs + Math.max(0, ...inner);
    });
    spans.set(part, Math.max(0, ...reaches));
  }
  return spans.get(rule)!;
}

/**
 * How much older than the judge's the recorded series may be that the run's Prometheus saw. Rules of one group are evaluated in their order, each after the results
 * of those before it are stored. Groups do not wait for each other: a rule may be evaluated before the newest result of another group is stored.
 */
export function recordingLag(rule: Rule, rules: RuleSet): number {
  const lags = new Map<Rule, number>();
  for (const part of [...dependencies(rule, rules), rule]) {
    const own = readRecordings(part, rules).map((read) => {
      const isStoredBefore = read.group.key === part.group.key && read.index < part.index;
      return lags.get(read)! + (isStoredBefore ? 0 : read.group.intervalMs);
    });
    lags.set(part, Math.max(0, ...own));
  }
  return lags.get(rule)!;
}

/**
 * The range that a run must hold for the alert to be judged: all that the rule reads or, where its longer ranges only add further ways to fire,
 * what its annotation `judged_range` says.
 */
export function judgedSpan(rule: AlertingRule, rules: RuleSet): number {
  const whole = ruleSpan(rule, rules);
  return Math.min(whole, parsePrometheusDuration(rule.annotations.judged_range ?? '') ?? whole);
}

/** Shortest time in which a new condition can make the alert fire, and longest after which an ended one lets it rest. */
export function reactionTime(rule: AlertingRule, rules: RuleSet): number {
  return ruleSpan(rule, rules) + rule.forMs + 2 * rule.group.intervalMs;
}

export interface Needs {
  /** Selectors that must match something; a recorded name and what it is computed from both count. */
  readonly selectors: readonly Selector[];
  /** Expressions of which each must have a value; see evidence.ts. */
  readonly evidence: readonly string[];
  /** Expressions of which each must be a number at some time. */
  readonly measured: readonly string[];
}

/** What must have data before the rule's silence means anything. The rule by which it is derived: docs/adr/0003. */
export function needs(rule: Rule, rules: RuleSet): Needs {
  const found = new Map<string, Selector>();
  const visited = new Set<Rule>();
  const visit = (current: Rule): void => {
    if (visited.has(current)) return;
    visited.add(current);
    for (const selector of selectorsOf(current.expression)) {
      if (!selector.required) continue;
      found.set(selector.text + selector.range + selector.offset, selector);
      for (const recording of recordingsRead(selector, rules)) visit(recording);
    }
  };
  dependencies(rule, rules);
  visit(rule);
  return {
    selectors: [...found.values()],
    evidence: evidenceOf(rule.expression),
    measured: measuredOf(rule.expression),
  };
}

/**
 * Refuses what the judge cannot evaluate faithfully after the run. Throws GamedayError, also where recording rules read each other in a circle.
 * @param before the rules that the run had, whose results are stored with the raw series
 */
export function checkJudgeable(rule: Rule, rules: RuleSet, before: RuleSet = rules): void {
  for (const part of [...dependencies(rule, rules), rule]) {
    const { expression } = part;
    const because =
      unread(expression) ??
      boundToOneQuery(expression) ??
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
    return `\`${text}\`, which a rule of the run recorded and no rule does now: add the recording rule, or its file`;
  return null;
}

/** A text that is equal for two rules exactly when they mean the same, with everything they read. */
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
