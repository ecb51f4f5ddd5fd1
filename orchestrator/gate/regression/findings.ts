/**
 * Derives the outcome of a system from its findings, which have the type and the rule of a run's.
 *
 * | Kind | What it says |
 * |---|---|
 * | `alert` | what the rule for regressions shows |
 * | `threshold` | that the head crosses one of the script's thresholds |
 * | `script` | that the head answers wrongly |
 * | `load` | which evidence is missing, or that a side was saturated |
 * | `change` | which cost has grown most |
 * | `run` | why the system was not measured, or not to the end |
 */
import { type Excuse, type Finding, resultOf } from '../../model/findings.ts';
import { type GateRecord, isExpected, type SystemResult } from '../record.ts';

export type Outcome = Pick<SystemResult, 'result' | 'reason' | 'doubts' | 'answersWrongly' | 'findings'>;

/** An announced regression is `expected`. */
export type Status = SystemResult['result'] | 'expected';

export function outcomeOf(findings: readonly Finding[]): Outcome {
  const seen = findings.filter((finding) => !isDoubt(finding));
  const doubts = findings.filter(isDoubt).map(({ text }) => text);
  const clauses = [seen.map(({ text }) => text).join('; '), doubts.join('; and ')].filter(Boolean);
  const unmeasured = seen.find(({ kind }) => kind === 'run');
  return {
    result: unmeasured === undefined ? resultOf(findings) : unmeasured.result === 'not judged' ? 'skipped' : 'error',
    reason: clauses.join(resultOf(seen) === 'inconclusive' ? '; and ' : '; but '),
    doubts: doubts.length > 0 ? doubts : undefined,
    answersWrongly: findings.some(({ kind }) => kind === 'script') || undefined,
    findings,
  };
}

function isDoubt({ kind, result, excuse }: Finding): boolean {
  return excuse !== undefined || (kind === 'load' && result === 'inconclusive');
}

/** Missing evidence makes a pass inconclusive, and leaves a failure as it is. Each doubt is a message with advice. */
export function withDoubts<Found extends Outcome>(found: Found, doubts: readonly string[]): Found {
  const missing = doubts.map((text): Finding => ({ kind: 'load', result: 'inconclusive', text }));
  return { ...found, ...outcomeOf([...found.findings, ...missing]) };
}

/** Makes a failure inconclusive. `cause` says what else may have made the head worse. */
export function withExcuse<Found extends Outcome>(found: Found, cause: string | undefined, excuse: Excuse): Found {
  const failure = found.findings.find(({ result }) => result === 'fail');
  if (failure === undefined || cause === undefined) return found;
  const text = found.reason.includes(cause) ? found.reason : `${cause}. As it is, ${found.reason}`;
  return { ...found, ...outcomeOf([{ ...failure, result: 'inconclusive', excuse, text }]) };
}

export function statusOf(found: SystemResult, record: Pick<GateRecord, 'expected'>): Status {
  return isExpected(found, record) ? 'expected' : found.result;
}

/** Returns the findings as they count for a job: an announced regression passes, and needs no further evidence. */
export function countedFindings(found: SystemResult, record: Pick<GateRecord, 'expected'>): readonly Finding[] {
  if (!isExpected(found, record)) return found.findings;
  return found.findings.map((finding) =>
    finding.result === 'fail' ? { ...finding, result: 'pass', isRemark: true } : { ...finding, result: 'not judged' },
  );
}
