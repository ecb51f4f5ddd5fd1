/** Says what the differences mean for the verdict: which fail the recovery, and which are shown. Pure. */

import { CALM_MS } from '../../model/clients.ts';
import { type Difference, type DifferenceKind, tellingDifferences } from '../../model/differences.ts';
import { formatDuration } from '../../model/duration.ts';
import { injectionName } from '../../model/record.ts';
import { shown } from '../../model/requests/names.ts';
import type { Result } from '../../model/verdict.ts';
import type { EvidenceInput, RawFinding } from '../evidence/inputs.ts';
import type { Found } from './find.ts';
import { figureOf } from './signal.ts';

/** The time that work gets to resume, unless the scenario has the objective `recovery`. */
const RESUME_MS = 15_000;
const MOST_TELLING_FIRST: readonly DifferenceKind[] = [
  'errors',
  'stopped',
  'backlog',
  'moved',
  'growth',
  'changed',
  'stored',
  'too short',
];
const KEPT_MAX = 15;
/** More of what moved in incidents is left to the reports. */
const MOVED_SHOWN_MAX = 3;

export function workFindings({ record, differences }: EvidenceInput): RawFinding[] {
  const { afterFault = [], fault, end = 0, problem } = differences ?? {};
  if (problem !== undefined)
    return [
      {
        kind: 'run',
        result: 'inconclusive',
        text: `the end of the run could not be compared with its beginning: ${shown(problem)}`,
      },
    ];
  if (fault === undefined) return [];
  const { recovery } = record.scenario.objectives;
  const hasObjective = recovery?.unit === 'seconds';
  const dueAt = hasObjective
    ? fault.healedAt + recovery.value * 1000
    : (fault.recoveredAt ?? fault.healedAt) + RESUME_MS;
  const when = `${formatDuration(end - fault.healedAt)} after the heal of "${injectionName(fault)}"`;
  // Errors may belong to a slow reconnect, and say nothing new about work that has stopped.
  const deciding = afterFault.filter(({ weight }) => weight === 'decides');
  const isOnlyErrors = deciding.every(({ kind }) => kind === 'errors');
  const failed = deciding.filter(({ kind }) => kind !== 'errors' || (isOnlyErrors && end >= dueAt));
  return failed.map(({ subject, text }): RawFinding => {
    if (end < dueAt) {
      const lacking = formatDuration(1000 * Math.ceil((dueAt - end + CALM_MS) / 1000));
      return { result: 'inconclusive', subject, text: `${text}; the load ended ${when}: make it ${lacking} longer` };
    }
    const advice = `if that is expected, set \`may_idle: [${subject.replace(' ', ':')}]\` in the scenario`;
    return { result: 'fail', subject, text: `${text} (${when}; ${advice})` };
  });
}

/** Returns the differences as the verdict stores them. What only explains a result is left out of a run that passes. */
export function listedDifferences(found: Found | undefined, result: Result): Difference[] | undefined {
  const { afterFault = [], moved = [], growth = [] } = found ?? {};
  const lasting = afterFault
    .filter(({ weight }) => weight !== 'explains' || result !== 'pass')
    .map(({ weight, ...difference }) => {
      const isDetail = weight === 'explains' && (result !== 'fail' || difference.kind !== 'stopped');
      const isDeciding = weight === 'decides' && difference.kind !== 'errors';
      return { isDeciding, difference: { ...difference, ...(isDetail && { isDetail }) } };
    });
  const told = tellingDifferences(lasting.map(({ difference }) => difference));
  const passing = moved
    .filter((difference) => !told.some((each) => figureOf(each) === figureOf(difference)))
    .map((each, place): Difference => (place < MOVED_SHOWN_MAX ? each : { ...each, isDetail: true }));
  const ranked = [...lasting, ...[...passing, ...growth].map((difference) => ({ isDeciding: false, difference }))];
  const rankOf = ({ isDeciding, difference }: (typeof ranked)[number]) =>
    isDeciding
      ? -1
      : MOST_TELLING_FIRST.indexOf(difference.kind) + (difference.isDetail ? MOST_TELLING_FIRST.length : 0);
  const listed = ranked.sort((a, b) => rankOf(a) - rankOf(b)).map(({ difference }) => difference);
  return listed.length === 0 ? undefined : listed.slice(0, KEPT_MAX);
}
