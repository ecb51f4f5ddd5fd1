/** Names the worst route and the worst check, which stand beside the figures of a run. */

import { counted, grouped } from '../../../basics/counted.ts';
import { formatValue } from '../../model/format.ts';
import type { LoadSummary } from '../../programs/k6/summary.ts';
import type { RouteRow } from './breakdown.ts';
import type { Limit } from './limits.ts';
import { failedChecks } from './tables.ts';
import type { Worst } from './types.ts';

interface Candidates {
  readonly rows: readonly RouteRow[];
  /** The requests that crossed a threshold on failures, or else all. */
  readonly failing: readonly RouteRow[];
  /** The requests that crossed a threshold on latency. */
  readonly slow: { readonly limit: Limit; readonly rows: readonly RouteRow[] } | undefined;
  readonly hasFailed: boolean;
  readonly summary: LoadSummary | null;
}

export function worstOf(candidates: Candidates): Worst[] {
  const worst = [...failingRoute(candidates), ...slowRoute(candidates), ...failedCheck(candidates)];
  return worst.length === 0 && candidates.hasFailed ? slowestRoute(candidates) : worst;
}

function inGroup(name: string, group: string): string {
  return group === '' ? name : `${name} in group "${group}"`;
}

function othersText(count: number, noun: string): string {
  return count > 0 ? `; ${counted(count, `other ${noun}`)} also had failures` : '';
}

function failingRoute({ rows, failing: [worst] }: Candidates): Worst[] {
  const [most, next] = worst?.failures ?? [];
  if (worst === undefined || most === undefined) return [];
  const { name, group, tally } = worst;
  const failed = `${grouped(tally.failed)} of ${counted(tally.count, 'request')} failed`;
  const why = next === undefined ? ` with ${most.error}` : `, ${grouped(most.count)} of them with ${most.error}`;
  const others = othersText(rows.filter((row) => row.tally.failed > 0).length - 1, 'route');
  return [['Worst route', `${inGroup(name, group)}: ${failed}${why}${others}`]];
}

/** The route with the most requests over the limit. One slow request of setup() does not cross a percentile. */
function slowRoute({ slow }: Candidates): Worst[] {
  if (slow === undefined || !slow.limit.operator.startsWith('<')) return [];
  const { limit, statistic } = slow.limit;
  const over = slow.rows.filter(({ tally }) => (tally.statistic(statistic) ?? 0) > limit);
  const [worst] = over.sort((a, b) => b.tally.slowerThan(limit) - a.tally.slowerThan(limit));
  if (worst === undefined) return [];
  const text = `${latencyText(worst, statistic)}, and the threshold is ${formatValue(limit, 's')}`;
  return [['Slow route', `${inGroup(worst.name, worst.group)}: ${text}`]];
}

/** For a run that failed for another reason, such as an alert on latency. */
function slowestRoute({ rows }: Candidates): Worst[] {
  const [slowest, next] = rows.filter(({ group }) => !/^(setup|teardown)\b/.test(group));
  if (slowest === undefined || next === undefined) return [];
  return [['Slowest route', `${inGroup(slowest.name, slowest.group)}: ${latencyText(slowest, 'p95')}`]];
}

function latencyText({ tally }: RouteRow, statistic: string): string {
  return `${statistic} is about ${formatValue(Number(tally.statistic(statistic)!.toPrecision(2)), 's')}`;
}

function failedCheck({ summary }: Candidates): Worst[] {
  const [worst, ...others] = failedChecks(summary);
  if (!worst?.name) return [];
  const { name, group, passes, fails } = worst;
  const failed = `failed ${grouped(fails)} of ${counted(passes + fails, 'time')}`;
  return [['Failed check', `${inGroup(`"${name}"`, group)} ${failed}${othersText(others.length, 'check')}`]];
}
