/** Ties a tile to the findings on its subject, so that the two cannot contradict each other. */

import { CHECKERS } from '../../inputs/checkers/list.ts';
import { parseExpression, selectorsOf } from '../../inputs/rules/expression.ts';
import { findingsOf, type Reason, reasonsOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { findingsSoFar } from '../../verdict/index.ts';
import type { PanelData } from '../panels.ts';

const OF_LOSSES = ['durability', 'message_delivery'];
const OF_CONSISTENCY = CHECKERS.map(({ name }) => name).filter((name) => !OF_LOSSES.includes(name));
const STALE = ['StaleRead', 'stale_reads'];

/** The subjects and kinds of findings that the shared tiles with a colour are about. Each checker counts in one of the first two. */
const SUBJECTS = new Map<string, readonly string[]>([
  ['Consistency violations', [...OF_CONSISTENCY, ...STALE, 'WriteDuplicated', 'duplicate_writes']],
  ['Acknowledged writes lost', OF_LOSSES],
  ['Stale reads', STALE],
  ['Error budget used', ['availability', 'operations', 'ErrorBudgetSpent', 'AvailabilityBelowObjective', 'recovery']],
]);

/** Returns the number of cases that the checkers of the tile found, whether or not the scenario allows them. */
export function casesOf({ title }: PanelData, record: RunRecord): number {
  return (SUBJECTS.get(title) ?? []).reduce((sum, name) => {
    const findings = record.verdict ? findingsOf(record.verdict) : findingsSoFar(record);
    // A checker has a finding for each criterion on its alert.
    return sum + (findings.find(({ kind, subject }) => kind === 'checker' && subject === name)?.count ?? 0);
  }, 0);
}

/** Words the gravest reason on the tile's subject. Any tile, a user's too, is about the alerts that read one of its metrics. */
export function caveatOf({ title, queries }: PanelData, { verdict }: RunRecord): string | undefined {
  const subjects = SUBJECTS.get(title) ?? [];
  const metrics = queries.flatMap(metricsIn);
  // Wrong data concern both tiles of the checkers: a lost write is a violation, and a replica may lack acknowledged writes.
  const isOfCheckers = CHECKERS.some(({ name }) => subjects.includes(name));
  const isAbout = ({ kind, result, subject = '', criterion }: Reason) =>
    (isOfCheckers && (kind === 'history' || (kind === 'checker' && result === 'fail'))) ||
    subjects.includes(kind) ||
    (kind !== 'fault' && subjects.includes(subject.split('{')[0]!)) ||
    metricsIn(criterion?.expr ?? '').some((name) => metrics.includes(name));
  const reason = verdict && reasonsOf(verdict).find(isAbout);
  if (reason === undefined) return undefined;
  return `but ${reason.alert ?? `the ${reason.kind}`} ${reason.result === 'fail' ? 'failed' : 'is inconclusive'}`;
}

/** Many queries read these only to know that there is a run, or to fill in a 0. */
const AUXILIARY = /^gameday_(run_info|phase|objective_|checker_pending)/;

function metricsIn(query: string): string[] {
  try {
    return selectorsOf(parseExpression(query)).flatMap(({ name }) => (name && !AUXILIARY.test(name) ? name : []));
  } catch {
    // The panel shows the error of its query.
    return [];
  }
}
