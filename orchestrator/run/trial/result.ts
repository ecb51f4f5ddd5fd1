/** Derives the result of a trial from its record. */
import { blockedText, likeliest } from '../../model/blocked.ts';
import { errorText } from '../../model/error.ts';
import { isReason } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { tookEffect } from '../../model/safety.ts';
import type { TrialResult } from '../../model/trial.ts';
import { findingsSoFar } from '../../verdict/index.ts';
import { objectionOf } from './objections.ts';

/** @param notAsked the checkers that had nothing to judge, such as that of equal states in a cluster of one */
export function trialResult(
  record: RunRecord,
  notAsked: ReadonlySet<string>,
): Omit<TrialResult, 'seconds' | 'directory' | 'methods' | 'hasLeader'> {
  const { casualties: nodeLosses, error, blocked, allow } = record;
  // The checkers may have read through a bridge that had failed. An ordinary run has no verdict then, either.
  const findings = findingsSoFar(record).filter(({ kind }) => kind !== 'checker' || error === undefined);
  const checkers = findings.filter(({ kind }) => kind === 'checker');
  const undecided = checkers.filter(({ result, subject }) => result === 'inconclusive' && !notAsked.has(subject!));
  const others = findings.filter((finding) => finding.kind !== 'checker' && isReason(finding));
  // A trial that broke off gave its members no time to come back.
  const texts = others.filter(({ kind }) => kind !== 'breakdown' || error === undefined).map(({ text }) => text);
  const cause =
    error === undefined ? blocked && record.servesNobody && blockedText(likeliest(blocked), allow) : errorText(error);
  const problems = [...new Set(cause ? [cause, ...texts] : texts)];
  const byKind = Map.groupBy(record.faults.filter(tookEffect), ({ kind }) => kind);
  return {
    objections: findings.filter(({ result }) => result === 'fail').map((failure) => objectionOf(failure, record)),
    judged: checkers.filter(({ result }) => result !== 'inconclusive').map(({ subject }) => subject!),
    undecided: Object.fromEntries(undecided.map(({ subject, text }) => [subject, text])),
    operations: record.checkers?.history.operations ?? 0,
    faults: Object.fromEntries([...byKind].map(([kind, faults]) => [kind, faults.length])),
    ...(problems.length > 0 && { problem: problems.join('; ') }),
    ...(nodeLosses && { nodeLosses }),
    ...(blocked && { blocked: blocked.map((each) => blockedText([each], allow)) }),
    ...(record.isLeftBroken && { isLeftBroken: true }),
  };
}
