/** The reason of a criterion that needs a checker's result: what the checker found and when that happened, or why there is no result. Pure. */

import type { Checker, Finding } from '../home/checkers/checker.ts';
import { CHECKERS, recordedResult } from '../home/checkers/list.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { faultWindows } from './facts.ts';
import { activeFaults, at, underFault } from './sentence.ts';

/** A rule that waits for a checker names it: `gameday_checker_pending{checker="linearizability"}`. */
const waitsFor = (expr: string, checker: string) => expr.includes(`checker="${checker}"`);

/** Adds the checkers' findings to the reasons of their criteria. Stored criteria may have them already, and do not get them twice. */
export function withCheckerReasons(record: RunRecord, criteria: readonly CriterionResult[]): CriterionResult[] {
  return criteria.map((criterion) => {
    const checkers = CHECKERS.filter(({ name }) => waitsFor(criterion.expr, name));
    if (criterion.result === 'inconclusive') return withProblems(record, criterion, checkers);
    const found = criterion.firing.length === 0 ? [] : checkers.flatMap((checker) => findingOf(record, checker) ?? []);
    return found[0] === undefined ? criterion : withFinding(record, criterion, found[0]);
  });
}

function withProblems(
  { checkers }: RunRecord,
  criterion: CriterionResult,
  awaited: readonly Checker[],
): CriterionResult {
  const because = awaited
    .filter(({ name }) => checkers?.problems[name] !== undefined)
    .map(({ name }) => `the ${name} checker has no result: ${checkers?.problems[name]}`)
    .join('; ');
  if (because === '' || criterion.reason.startsWith(because)) return criterion;
  return { ...criterion, reason: `${because} (${criterion.reason})` };
}

function findingOf({ checkers }: RunRecord, checker: Checker): Finding | null {
  const result = recordedResult(checkers, checker);
  return result == null ? null : checker.finding(result);
}

/** A fault may undo what was done right before it, such as a write that was on no disk. */
const SHORTLY_MS = 1000;

/** The alert fired when the checker had ended; what it is about happened earlier. */
function withFinding(record: RunRecord, criterion: CriterionResult, { text, operations }: Finding): CriterionResult {
  const reasonWith = (finding: string) => criterion.reason.replace(/\bfired (?!.* allowed$).*$/s, () => finding);
  const spans = operations
    .map(({ start, end, node }) => ({ from: start, to: Math.max(end ?? start, start + 1), node }))
    .sort((a, b) => a.from - b.from);
  const [first] = spans;
  const loading = record.phases.find(({ name }) => name === 'loading');
  if (first === undefined || loading === undefined) return { ...criterion, reason: reasonWith(text) };
  const faults = faultWindows(record, criterion.window.to);
  const when = `the first at ${at(first.from, { from: loading.from, to: first.to })}`;
  const moment = { from: first.from, to: first.from + 1 };
  const next = faults.find(({ from }) => from > first.from && from - first.from <= SHORTLY_MS);
  const isBefore = next !== undefined && activeFaults(moment, faults).length === 0;
  return {
    ...criterion,
    reason: reasonWith(`${text}, ${when}${isBefore ? `, right before ${next.name}` : underFault(moment, faults)}`),
    provenBy: {
      from: first.from,
      to: Math.max(...spans.map(({ to }) => to)),
      nodes: [...new Set(spans.map(({ node }) => node))].sort((a, b) => a - b),
    },
    faultsActive: [...new Set(spans.flatMap((operation) => activeFaults(operation, faults)))],
  };
}
