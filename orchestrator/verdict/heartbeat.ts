/**
 * A recording rule in every group that says "this group was evaluated now". It shows when each group was evaluated, to the millisecond, and
 * which evaluations are missing; ALERTS cannot, since a silent alert leaves nothing behind.
 */

import { type FileRule, readRuleFile, rulesYaml } from '../home/rules/file.ts';
import { groupKey } from '../home/rules/rule_set.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { union } from './spans.ts';

const HEARTBEAT = 'gameday:rule_group_evaluation:timestamp';

/**
 * The rules as a run's Prometheus takes them, with the heartbeat at the end of each group. `file` is the path; only its last two parts matter. The
 * run's configuration says how late samples may be, so a group's own `query_offset` is left out.
 * @param adapt gives each rule as the run evaluates it
 */
export function withHeartbeats(text: string, file: string, adapt = (rule: FileRule) => rule): string {
  const { groups } = readRuleFile({ name: file, text });
  const beating = groups.map(({ query_offset: _, ...group }) => {
    const labels = { rule_group: groupKey(file, group.name) };
    return { ...group, rules: [...group.rules.map(adapt), { record: HEARTBEAT, expr: 'vector(time())', labels }] };
  });
  return rulesYaml({ groups: beating });
}

/** Times of evaluation by group key, epoch milliseconds, ascending. They are query times: what `rule_query_offset` shifts is shifted in them. */
export type Heartbeats = ReadonlyMap<string, readonly number[]>;

export async function readHeartbeats(api: PromApi, fromMs: number, toMs: number): Promise<Heartbeats> {
  const series = await api.samples(HEARTBEAT, toMs, toMs - fromMs);
  return new Map(series.map(({ labels, points }) => [labels.rule_group ?? '', points.map(([time]) => time)]));
}

/**
 * Stretches of the window without evaluations that should have been. At the end two intervals are allowed, since the last evaluation may still have been
 * under way when Prometheus stopped.
 */
export function missedEvaluations(times: readonly number[], window: Span, stepMs: number): Span[] {
  const missed: Span[] = [];
  let previous = window.from - stepMs;
  for (const time of times) {
    if (time > window.to) break;
    if (time - previous > 1.5 * stepMs && time > window.from + stepMs)
      missed.push({ from: Math.max(previous + stepMs, window.from), to: time });
    previous = Math.max(previous, time);
  }
  if (window.to - previous > 3 * stepMs) missed.push({ from: previous + stepMs, to: window.to });
  return union(missed);
}
