/**
 * Writes the reason of a criterion that needs a checker's result: what the checker found and when that happened, or why
 * there is no result. Pure.
 */

import type { CheckerFinding } from '../../checkers/index.ts';
import { CHECKERS, type Checker, recordedFinding } from '../inputs/checkers/list.ts';
import { analysisOf } from '../inputs/rules/analysis.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { watchesTest } from './evidence/inputs.ts';
import { faultWindows } from './facts.ts';
import { findingText } from './finding_text.ts';
import { activeFaults } from './sentence.ts';

/** Adds the checkers' findings to the reasons of their criteria. Stored criteria may have them already, and do not get them twice. */
export function withCheckerReasons(record: RunRecord, criteria: readonly CriterionResult[]): CriterionResult[] {
  return criteria.map((criterion) => {
    const awaited = analysisOf(criterion).checkers;
    const checkers = CHECKERS.filter(({ name }) => awaited.includes(name));
    const missing = CHECKERS.filter(({ name }) => criterion.firing.some(({ labels }) => labels.checker === name));
    if (criterion.result === 'inconclusive' || (criterion.result === 'fail' && watchesTest(criterion)))
      return withProblems(record, criterion, checkers.length > 0 ? checkers : missing);
    const found =
      criterion.firing.length === 0
        ? []
        : checkers.flatMap((checker) => recordedFinding(record.checkers, checker) ?? []);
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

/**
 * Matches the judge's description of the firing. Its time is misleading, since the alert fires only after the checker
 * has ended.
 */
const FIRING = /\bfired (?!.* allowed$).*$/s;
/** Matches a finding as older versions worded it. They dated it by its first few cases. */
const OLDER_FINDING = /(at least )?\d+ [a-z ]+, the first at .*$/s;

function withFinding(record: RunRecord, criterion: CriterionResult, finding: CheckerFinding): CriterionResult {
  const loading = record.phases.find(({ name }) => name === 'loading');
  const faults = faultWindows(record, criterion.window.to);
  const text = loading ? findingText(finding, faults, { from: loading.from, to: loading.from }) : finding.text;
  const reason = criterion.reason.replace(FIRING, () => text).replace(OLDER_FINDING, () => text);
  const { provenBy: dated, ...undated } = criterion;
  const provenBy = finding.dated?.occurrences;
  if (provenBy === undefined) return { ...undated, reason, ...(dated && { faultsActive: [] }) };
  const faultsActive = activeFaults(
    provenBy.moments.map(({ from, to }) => ({ from, to: to + 1 })),
    faults,
  );
  return { ...criterion, reason, provenBy, faultsActive };
}
