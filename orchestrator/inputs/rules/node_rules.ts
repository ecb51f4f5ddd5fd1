/** Restricts the rules that detect a dead node to one system, for a Prometheus that also has other targets. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_RULES } from '../manifest/systems.ts';
import { type FileRule, type RuleSource, readRuleFile, rulesYaml } from './file.ts';

export interface WatchedNodes {
  readonly system: string;
  /** The label `job` of the system's targets. */
  readonly job: string;
  /** How many targets the system has. Without it, the rules remember how many it had in the last day. */
  readonly count?: number;
}

const ANY_JOB = 'job!="gameday"';
const MEDIAN = 'job:cluster_targets:median10m';
const EXPECTED = 'job:cluster_targets:expected';

/** @param runbook the path of the runbook, if it is not Gameday's own; null for no link */
export function nodeRules(root: string, nodes: WatchedNodes, runbook?: string | null): RuleSource {
  const { groups } = readRuleFile({ name: NODE_RULES, text: readFileSync(join(root, NODE_RULES), 'utf8') });
  const bind = (written: FileRule) => {
    const rule = { ...written, expr: written.expr.replaceAll(ANY_JOB, () => `job=${JSON.stringify(nodes.job)}`) };
    return rule.alert === undefined ? boundRecordings(rule, nodes) : [boundAlert(rule, nodes, runbook)];
  };
  const bound = groups.map((group) => ({ ...group, rules: group.rules.flatMap(bind) }));
  return { name: NODE_RULES, text: rulesYaml({ groups: bound }) };
}

function boundRecordings(rule: FileRule, { job, count }: WatchedNodes): FileRule[] {
  if (count === undefined) return [rule];
  if (rule.record === MEDIAN) return [];
  return [rule.record === EXPECTED ? { ...rule, expr: `vector(${count})`, labels: { job } } : rule];
}

function boundAlert(rule: FileRule, { system, job }: WatchedNodes, runbook: string | null | undefined): FileRule {
  const { runbook_url: own, dashboard_url: dashboard, ...texts } = rule.annotations!;
  const annotations = {
    ...texts,
    ...(runbook === null ? {} : { runbook_url: runbook ?? own! }),
    dashboard_url: `${dashboard}?var-job=${encodeURIComponent(job)}`,
  };
  return { ...rule, labels: { ...rule.labels, system }, annotations };
}
