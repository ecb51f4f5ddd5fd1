/** The verdict of a run from its criteria and its evidence. Pure. */

import { sentenceOf } from '../model/reasons.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import { type EvidenceInput, isLeftOpen } from './evidence/inputs.ts';
import { watchesTest } from './evidence/judged.ts';
import { gatherEvidence } from './evidence/list.ts';
import { EXIT_CODE_CALLED_FAILED, EXIT_CODE_THRESHOLDS, faultWindows, runReasons } from './facts.ts';
import { thresholdReasons, withMachine } from './thresholds.ts';
import { unattendedCriterion, unattendedThreshold } from './unattended.ts';

/**
 * Fail if a criterion fails, an objective was missed, or k6 crossed a threshold that it was not meant to cross. Else pass only if every kind
 * of evidence is there. An interrupted run is always inconclusive.
 */
export function verdictOf(given: EvidenceInput): Verdict {
  const { record } = given;
  const results = given.results.map((result) => unattendedCriterion(record, whereBlind(result)));
  const criteria = results.filter((result) => !isLeftOpen(result));
  const leftOpen = results.filter(isLeftOpen).map(({ alert, reason }) => ({ alert, reason }));
  const notJudged = [...(record.scenario.notJudged ?? []), ...leftOpen];
  const evidence = gatherEvidence({ ...given, results });
  const texts = (wanted: 'fail' | 'inconclusive') =>
    evidence.flatMap(({ findings }) => findings.filter(({ result }) => result === wanted).map(({ text }) => text));
  const ofK6 = foundByK6(given, criteria);
  const failed = [
    ...criteria.filter(({ result }) => result === 'fail').map(sentenceOf),
    ...ofK6.failed,
    ...texts('fail'),
  ];
  // What ended the run explains the rest.
  const open = [...new Set([...runReasons(record), ...texts('inconclusive'), ...ofK6.open])];
  const isFailure = record.interrupted === undefined && failed.length > 0;
  return {
    result: isFailure ? 'fail' : failed.length + open.length > 0 ? 'inconclusive' : 'pass',
    criteria,
    notJudged: notJudged.length === 0 ? undefined : notJudged,
    evidence,
    reasons: [...failed, ...open],
    failures: failed.length,
    judgedAt: Date.now(),
  };
}

function whereBlind(result: CriterionResult): CriterionResult {
  return result.result === 'fail' && watchesTest(result) ? { ...result, result: 'inconclusive' } : result;
}

/** Crossed thresholds, which are `open` where the system is not their cause, and the script's own word. */
function foundByK6({ record, load, machine }: EvidenceInput, criteria: readonly CriterionResult[]) {
  const { from = 0, to = from, exitCode, logPath } = record.load ?? {};
  const crossed = withMachine(load?.crossed ?? [], machine, { from, to }, faultWindows(record, to)).map((threshold) =>
    unattendedThreshold(record, threshold),
  );
  const reasons = (isExcused: boolean) => {
    const some = crossed.filter(({ because }) => (because !== undefined) === isExcused);
    return thresholdReasons(some, criteria, record.scenario.notJudged);
  };
  const failed = reasons(false);
  if (exitCode === EXIT_CODE_THRESHOLDS && crossed.length === 0)
    failed.push(`k6 crossed a threshold that comes from the objectives: see ${logPath}`);
  if (exitCode === EXIT_CODE_CALLED_FAILED)
    failed.push(`the load script called the test failed (\`exec.test.fail()\`): see ${logPath}`);
  return { failed, open: reasons(true) };
}
