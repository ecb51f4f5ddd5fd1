/**
 * A heartbeat is a recording rule, added to every group, that stores the time of each evaluation to the millisecond. It
 * reveals missed evaluations, which `ALERTS` cannot, since a silent alert stores nothing.
 */

import { type FileRule, readRuleFile, rulesYaml } from './file.ts';
import { groupKey } from './rule_set.ts';

export const HEARTBEAT = 'gameday:rule_group_evaluation:timestamp';

/**
 * Rewrites a rule file for a run's Prometheus, with a heartbeat at the end of each group. A group's `query_offset` is
 * dropped, because the run's configuration sets the offset.
 * @param file the path of the rule file; only its last two parts matter
 * @param adapt returns each rule as the run evaluates it
 */
export function withHeartbeats(text: string, file: string, adapt = (rule: FileRule) => rule): string {
  const { groups } = readRuleFile({ name: file, text });
  const beating = groups.map(({ query_offset: _, ...group }) => {
    const labels = { rule_group: groupKey(file, group.name) };
    return { ...group, rules: [...group.rules.map(adapt), { record: HEARTBEAT, expr: 'vector(time())', labels }] };
  });
  return rulesYaml({ groups: beating });
}
