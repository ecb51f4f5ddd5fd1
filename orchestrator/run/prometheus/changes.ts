/** Finds the changes that a run makes to a system's rules and series: the entries of `RunRecord.changes`. */

import { join, relative } from 'node:path';
import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { EVALUATION_INTERVAL_MS, whyUnjudged } from '../../inputs/rules/catalogue.ts';
import { labelMatchers, type Selector } from '../../inputs/rules/expression.ts';
import { type RuleSource, readRuleFile, warningsOf } from '../../inputs/rules/file.ts';
import { dependencies, parseRules, type Rule, type RuleSet, readRuleSources } from '../../inputs/rules/rule_set.ts';
import type { Change } from '../../model/evidence.ts';
import { jobMatcher } from '../../model/jobs.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { labelChanges, type Reader, selectorsIn } from './label_changes.ts';
import { nodeNumberEdits, orchestratorEdits } from './run_rules.ts';
import { isTaken } from './taken_names.ts';

export interface SystemRules {
  readonly name: string;
  /** See `RunRecord.jobs`. */
  readonly jobs?: readonly string[] | undefined;
  /** Set if the team's `prometheus.yml` was applied. The series then have the labels that they have at home. */
  readonly teamIntervals?: RunRecord['teamIntervals'];
  /** The system's own rule files, from `readOwnRules`. */
  readonly sources: readonly RuleSource[];
  /** The rules of `metrics.series`. */
  readonly mappings: readonly RuleSource[];
}

type Api = Pick<PromApi, 'query' | 'series'>;

/** Returns the parts of the system's rule files that are ignored or not read as written. */
export async function changesOfFiles(home: string, files: readonly string[]): Promise<Change[]> {
  return fileChanges(await readOwnRules(home, files));
}

/**
 * Finds all changes of a run whose Prometheus has scraped the nodes.
 * @param isCopied whether `--remote-write` sends the series elsewhere
 */
export async function findChanges(system: SystemRules, api: Api, window: Span, isCopied: boolean): Promise<Change[]> {
  const { sources } = system;
  // Invalid rules were rejected before the run. A file that has been edited since must not end the run.
  const rules = parseRules([...sources, ...system.mappings], EVALUATION_INTERVAL_MS, { tolerant: true });
  const stored = new StoredSeries(api, system.jobs ?? [system.name], window);
  return [
    ...fileChanges(sources),
    ...rewritings(rules, system),
    ...(await seriesChanges(rules, system, stored, isCopied)),
  ];
}

async function seriesChanges(
  rules: RuleSet,
  system: SystemRules,
  stored: StoredSeries,
  isCopied: boolean,
): Promise<Change[]> {
  try {
    const readers = alertReaders(rules);
    const metrics = new Set(['up', ...readers.flatMap(selectorsIn).flatMap(({ name }) => name ?? [])]);
    const series = await stored.find([...metrics].map((name) => `__name__=${JSON.stringify(name)}`));
    const hasRunId = isCopied && (await stored.find(['run_id!=""'])).length > 0;
    return [
      ...(system.teamIntervals === undefined ? labelChanges(readers, series) : []),
      ...(await nameChanges(readers, rules, system.mappings, stored)),
      ...(hasRunId ? [{ text: 'in the remote-write copy, the label `run_id` of the nodes is `exported_run_id`' }] : []),
    ];
  } catch (error) {
    const text = `cannot tell whether the rules see the labels and names that the nodes export: ${messageOf(error)}`;
    return [{ text, alerts: [...rules.alerts.keys()] }];
  }
}

/** Reads a system's own rule files, whose paths are relative to its home. */
export async function readOwnRules(home: string, files: readonly string[]): Promise<RuleSource[]> {
  if (files.length === 0) return [];
  const sources = await readRuleSources([...new Set(files.map((file) => join(home, file)))]);
  return sources.map((source) => ({ ...source, name: relative(home, source.name) }));
}

function fileChanges(sources: readonly RuleSource[]): Change[] {
  const files = sources.map(readRuleFile);
  const delayed = files.flatMap(({ groups }) => groups.filter((group) => group.query_offset !== undefined));
  const names = listText(delayed.map(({ name }) => `"${name}"`));
  return [
    ...warningsOf(files).map(({ file, line, message }) => ({ text: `${file}:${line}: ${message}` })),
    ...(delayed.length === 0
      ? []
      : [{ text: `\`query_offset\` of ${names} is left out: a run sets one for all groups` }]),
  ];
}

function rewritings({ alerts, recordings }: RuleSet, { teamIntervals }: SystemRules): Change[] {
  // The rules then see exactly the targets and labels that they see at home.
  if (teamIntervals !== undefined) return [];
  const all = [...alerts.values(), ...recordings.values()].flat();
  const changesFor = (findEdits: (rule: Rule) => readonly unknown[], text: string): Change[] => {
    const names = [...new Set(all.filter((rule) => findEdits(rule).length > 0).map(({ name }) => name))];
    return names.length === 0 ? [] : [{ text: `${listText(names)}: ${text}` }];
  };
  return [
    ...changesFor(nodeNumberEdits, 'where `instance` is dropped, so is the label `node` that Gameday attaches'),
    ...changesFor(orchestratorEdits, '`up` is read as `up{job!="gameday"}`, so that Gameday itself is not counted'),
  ];
}

function alertReaders(rules: RuleSet): Reader[] {
  const judged = [...rules.alerts.values()].flat().filter((rule) => whyUnjudged(rule, rules) === null);
  return judged.map((rule) => ({ alert: rule.name, rules: [rule, ...dependencies(rule, rules)] }));
}

/** Finds the metrics that are stored as `exported_…`, each with the alerts that would have read it under its own name. */
async function nameChanges(
  readers: readonly Reader[],
  rules: RuleSet,
  mappings: SystemRules['mappings'],
  stored: StoredSeries,
): Promise<Change[]> {
  const prefixed = await stored.find(['__name__=~"exported_.+"']);
  const names = new Set(prefixed.map(({ __name__ = '' }) => __name__.slice('exported_'.length)));
  const read = new Set(readers.flatMap(selectorsIn).map(({ name }) => name));
  const mapped = parseRules(mappings, EVALUATION_INTERVAL_MS).recordings;
  const changes: Change[] = [];
  for (const name of [...names].filter((each) => isTaken(each) || rules.recordings.has(each)).sort()) {
    const text = `the metric \`${name}\` that the nodes export is stored as \`exported_${name}\`, since its name is taken`;
    // No alert is affected if a rule already reads the new name, or if the manifest maps another series to the old one.
    const isKnown = read.has(`exported_${name}`) || mapped.has(name);
    const missing = new Set<string>();
    for (const reader of isKnown ? [] : readers)
      for (const selector of selectorsIn(reader))
        if (selector.name === name && (await stored.wouldSelect(selector))) missing.add(reader.alert);
    const alerts = [...missing];
    if (alerts.length === 0) changes.push({ text });
    else
      changes.push({
        text: `${listText(alerts)}: ${text}: read \`exported_${name}\` in a rule, or rename the metric`,
        alerts,
      });
  }
  return changes;
}

/** The series of the nodes during a run. */
class StoredSeries {
  readonly #api: Api;
  readonly #job: string;
  readonly #window: Span;

  constructor(api: Api, jobs: readonly string[], window: Span) {
    this.#api = api;
    this.#job = jobMatcher(jobs);
    this.#window = window;
  }

  /** Returns the label sets of the series that match any of the matchers. */
  find(matchers: readonly string[]): Promise<Record<string, string>[]> {
    const selectors = matchers.map((matcher) => `{${this.#job}, ${matcher}}`);
    return this.#api.series(selectors, this.#window.from, this.#window.to);
  }

  /** Returns whether the selector would have matched relevant series if the metric had not been renamed to `exported_…`. */
  async wouldSelect({ name, text }: Selector): Promise<boolean> {
    const own = labelMatchers(text);
    const matchers = [`__name__="exported_${name}"`, ...own.map((matcher) => matcher.text)].join(', ');
    const hasOnlyTargetLabels = own.every(({ label }) => ['job', 'instance', 'node'].includes(label));
    if (name !== 'up' || !hasOnlyTargetLabels) return (await this.find([matchers])).length > 0;
    // An application's `up` that is always 1 adds nothing to the target's own `up`.
    const { from, to } = this.#window;
    const lowest = `min_over_time({${this.#job}, ${matchers}}[${Math.ceil(to - from)}ms])`;
    return (await this.#api.query(`${lowest} != 1`, to)).length > 0;
  }
}
