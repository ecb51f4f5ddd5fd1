/**
 * Turns `metrics.series` of a manifest into recording rules, which give a system's metrics the names that shared rules
 * use.
 */
import { stringify } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import type { NodeRecord } from '../../model/members.ts';
import type { RuleSource } from './file.ts';
import { withNodeNumbers } from './node_numbers.ts';

/** The name of the generated file. It is part of the group key, so it must be the same in a run and in a check. */
export const SERIES_FILE = 'recording/metrics.series.rules.yml';

/**
 * Returns one rule file, or none if the manifest maps no series.
 * @param nodes those of a run, for the expressions that name the label `node`
 */
export function seriesRules(
  { metrics }: Pick<SystemManifest, 'metrics'>,
  nodes: readonly NodeRecord[] = [],
): RuleSource[] {
  const rules = Object.entries(metrics?.series ?? {}).map(([record, expr]) => ({
    record,
    expr: /\bnode\b/.test(expr) ? withNodeNumbers(expr, nodes) : expr,
  }));
  return rules.length === 0 ? [] : [{ name: SERIES_FILE, text: stringify({ groups: [{ name: 'series', rules }] }) }];
}
