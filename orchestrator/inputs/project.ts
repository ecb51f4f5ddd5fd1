/** Connects the scenario loader to a system's manifest, rules and scripts. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { SCRAPE_MS, scrapeTimes } from '../model/scrape_times.ts';
import { usesName } from '../programs/k6/imports.ts';
import { loadScripts, ruleFilesOfRun, type Systems } from './manifest/systems.ts';
import { alertShapes, EVALUATION_INTERVAL_MS, readRules, whyUnjudged } from './rules/catalogue.ts';
import { HomeRules } from './rules/home_rules.ts';
import type { RuleSet } from './rules/rule_set.ts';
import { seriesRules } from './rules/series_rules.ts';
import { shortRangeOfNodes } from './rules/short_range.ts';
import { type JudgedRule, limitsOf } from './scenario/limits.ts';
import { type LoadedScenario, ScenarioLoader } from './scenario/load.ts';
import { readScript } from './scenario/script_load.ts';

export { PROJECT_ROOT } from '../../basics/installation.ts';

export function scenarioLoader(
  root: string,
  systems: Systems,
  rules = new HomeRules(root, systems.home),
): ScenarioLoader {
  return new ScenarioLoader({
    home: systems.home,
    systemNames: () => systems.names(),
    manifest: (name) => systems.manifest(name),
    alerts: (manifest) => rules.alerts(manifest),
    loadScripts: (manifest) => loadScripts(systems.home, manifest),
    readScript: (...given) => readScript(systems.home, ...given),
    evaluationIntervalMs: EVALUATION_INTERVAL_MS,
  });
}

/** Returns all rules that a run of the scenario has. */
export function rulesOf(root: string, { home, manifest, scenario }: LoadedScenario): Promise<RuleSet> {
  return readRules(root, ruleFilesOfRun(root, home, manifest.files.rules, scenario), seriesRules(manifest));
}

/** Returns one sentence for each check or fault that the manifest rules out. */
export function limitsOfSystem(
  manifest: SystemManifest,
  scripts: readonly string[],
  rules: RuleSet,
  alerts: readonly JudgedRule[] = alertShapes(rules),
): string[] {
  const { intervalMs } = scrapeTimes(manifest.metrics);
  // With the default interval no range is too short.
  const atRisk = intervalMs > SCRAPE_MS ? [...rules.alerts.values()].flat() : [];
  const judged = atRisk.filter((rule) => whyUnjudged(rule, rules) === null);
  const short = judged.flatMap((rule) => shortRangeOfNodes(rule, rules, intervalMs) ?? []);
  const hasLibrary =
    manifest.checkers === undefined && scripts.some((script) => usesName(script, 'operations_succeeded'));
  return [...limitsOf(manifest, alerts, hasLibrary), ...short];
}

export function projectVersion(root: string): string {
  return (JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }).version;
}
