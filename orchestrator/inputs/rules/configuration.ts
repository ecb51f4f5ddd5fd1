/** Reads the scrape interval, evaluation interval and rule files that the run's Prometheus was configured with. */

import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { parseRules, type RuleSet, readRuleSources } from './rule_set.ts';

export interface RunConfiguration {
  readonly scrapeIntervalMs: number;
  readonly evaluationIntervalMs: number;
  /** `rule_query_offset`: how far in the past rules are evaluated, so that late samples have arrived. */
  readonly queryOffsetMs: number;
  /** Absolute paths. */
  readonly ruleFiles: readonly string[];
}

interface RawConfiguration {
  readonly global?: {
    readonly scrape_interval?: unknown;
    readonly evaluation_interval?: unknown;
    readonly rule_query_offset?: unknown;
  };
  readonly rule_files?: readonly string[];
}

/** Reads the `prometheus.yml` of a run. Defaults are Prometheus' own. */
export async function readConfiguration(file: string): Promise<RunConfiguration> {
  const text = await readFile(file, 'utf8').catch((cause: unknown) => {
    throw new GamedayError(
      'RUN_DIRECTORY_FOREIGN',
      `${file} is missing: this is not the directory of a run, or it is incomplete (runs are in .gameday/runs)`,
      { cause },
    );
  });
  const { global = {}, rule_files = [] } = (parseDocument(text).toJS() ?? {}) as RawConfiguration;
  const duration = (value: unknown, otherwise: number): number => {
    const ms = value === undefined ? otherwise : parsePrometheusDuration(String(value));
    if (ms === null) throw new GamedayError('RUN_DIRECTORY_FOREIGN', `${file}: \`${String(value)}\` is not a duration`);
    return ms;
  };
  return {
    scrapeIntervalMs: duration(global.scrape_interval, 60_000),
    evaluationIntervalMs: duration(global.evaluation_interval, 60_000),
    queryOffsetMs: duration(global.rule_query_offset, 0),
    ruleFiles: rule_files.map((path) => resolve(dirname(file), path)),
  };
}

/** Reads the rules that a `prometheus.yml` names. A rule that cannot be parsed does not keep the others from loading. */
export async function readConfiguredRules(file: string): Promise<{ rules: RuleSet; queryOffsetMs: number }> {
  const { ruleFiles, evaluationIntervalMs, queryOffsetMs } = await readConfiguration(file);
  const sources = ruleFiles.length === 0 ? [] : await readRuleSources(ruleFiles, { isStored: true });
  return { rules: parseRules(sources, evaluationIntervalMs, { tolerant: true }), queryOffsetMs };
}
