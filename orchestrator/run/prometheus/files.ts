/**
 * Writes the files that the run's Prometheus reads: `prometheus/prometheus.yml` from the project's template, the
 * targets, and copies of the rule files. With the copies, later edits in the project do not change how the run is
 * judged.
 */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import { readText } from '../../files/read_text.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { type RuleSource, readRuleFile } from '../../inputs/rules/file.ts';
import { withHeartbeats } from '../../inputs/rules/heartbeat.ts';
import type { TargetGroup } from '../../members/scraping.ts';
import { RUN_FILES } from '../../model/record.ts';
import { ruleOfRun } from './run_rules.ts';
import { relabelNodes, restoreNodeLabel } from './taken_names.ts';

const TEMPLATE = 'prometheus/prometheus.yml';
const TARGETS = 'targets/run.json';

export interface PrometheusFiles {
  readonly configFile: string;
  /** The paths of the copied rule files. */
  readonly ruleFiles: readonly string[];
}

/**
 * @param ruleFiles absolute, or relative to `root`. Each copy keeps the last two parts of its path, which identify its
 * groups.
 * @param more additional rules that are not in any file
 * @param change makes the final edits to the configuration
 * @param rewrite adapts each rule to the run's labels and targets
 */
export function writePrometheusFiles(
  root: string,
  runDirectory: string,
  ruleFiles: readonly string[],
  more: readonly RuleSource[] = [],
  change: (configuration: Document) => void = () => undefined,
  rewrite = ruleOfRun,
): PrometheusFiles {
  const directory = join(runDirectory, RUN_FILES.prometheus);
  const sources = [...ruleFiles.map((name) => ({ name, text: readText(resolve(root, name)) })), ...more];
  const copies = copyNames(sources.map(({ name }) => name));
  mkdirSync(join(directory, dirname(TARGETS)), { recursive: true });
  writeTargets(runDirectory, []);
  const document = parseDocument(readFileSync(join(root, TEMPLATE), 'utf8'));
  document.set('rule_files', copies);
  document.setIn(['scrape_configs', 0, 'file_sd_configs', 0, 'files'], [TARGETS]);
  document.setIn(['scrape_configs', 0, 'metric_relabel_configs'], relabelling(sources));
  change(document);
  // Without scraping, the series have no labels or targets from the run, so the rules need no rewriting.
  const adapt = document.has('scrape_configs') ? rewrite : undefined;
  for (const [index, copy] of copies.entries()) {
    mkdirSync(join(directory, dirname(copy)), { recursive: true });
    // The heartbeat tells the judge when, and whether, each group was evaluated.
    writeFileSync(join(directory, copy), withHeartbeats(sources[index]!.text, copy, adapt));
  }
  const configFile = join(directory, basename(TEMPLATE));
  writeFileSync(configFile, document.toString());
  return { configFile, ruleFiles: copies.map((copy) => join(directory, copy)) };
}

function relabelling(sources: readonly RuleSource[]): object[] {
  const rules = sources.flatMap((source) => readRuleFile(source).groups.flatMap((group) => group.rules));
  // Rules that read `exported_node` are written for a Prometheus whose targets have a label `node`, too.
  const expectsRenamed = rules.some((rule) => /\bexported_node\b/.test(JSON.stringify(rule)));
  const recorded = rules.flatMap(({ record }) => record || []);
  return [...relabelNodes(recorded), ...(expectsRenamed ? [] : restoreNodeLabel())];
}

/**
 * Returns the last two parts of each name; where several files share them, the folder gets a number:
 * `rules-2/alerts.yml`.
 */
function copyNames(names: readonly string[]): string[] {
  const taken = new Set<string>();
  return names.map((name) => {
    const folder = basename(dirname(name));
    const file = basename(name);
    let copy = join(folder, file);
    for (let count = 2; taken.has(copy); count += 1) copy = join(`${folder}-${count}`, file);
    taken.add(copy);
    return copy;
  });
}

/** Replaces the list of targets. Prometheus rereads the file every second. */
export function writeTargets(runDirectory: string, groups: readonly TargetGroup[]): void {
  const file = join(runDirectory, RUN_FILES.prometheus, TARGETS);
  // Replace atomically: a partly written file would drop every target.
  replaceFile(file, JSON.stringify(groups, null, 2));
}
