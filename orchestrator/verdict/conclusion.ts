/** The verdict of a run from its criteria and its evidence. Pure. */

import { lackOfCores } from '../model/cores.ts';
import { sentenceOf } from '../model/reasons.ts';
import { speedDependence } from '../model/speed.ts';
import type { AlertLeftOut, CriterionResult, Verdict } from '../model/verdict.ts';
import { bridgedCriterion, bridgedThreshold } from './bridge.ts';
import { cutShortCriterion, cutShortEvidence, isFinal, withCaveat } from './cut_short.ts';
import { exitFindings } from './evidence/exits.ts';
import { type EvidenceInput, isLeftOpen } from './evidence/inputs.ts';
import { watchesTest } from './evidence/judged.ts';
import { gatherEvidence } from './evidence/list.ts';
import { starvedClients } from './evidence/starved_clients.ts';
import { EXIT_CODE_CALLED_FAILED, EXIT_CODE_THRESHOLDS, runReasons } from './facts.ts';
import { type CrossedThreshold, countsWrongAnswers, thresholdReasons, withMachine } from './thresholds.ts';
import { unattendedCriterion, unattendedThreshold } from './unattended.ts';

/**
 * Returns the verdict. A run fails if a criterion fails, an objective was missed, or k6 crossed a threshold that it was
 * not meant to cross. Otherwise it passes only if it has every kind of evidence. A run that ended early can fail,
 * but never passes.
 */
export function concludeRun(given: EvidenceInput): Verdict {
  const { record } = given;
  const results = given.results.map((result) =>
    bridgedCriterion(record, unattendedCriterion(record, excuseMonitoringGap(cutShortCriterion(record, result)))),
  );
  const criteria = results.filter((result) => !isLeftOpen(result));
  const leftOpen = results.filter(isLeftOpen).map(({ alert, reason }): AlertLeftOut => {
    const known = record.scenario.inapplicable?.find((each) => each.alert === alert);
    return known === undefined ? { alert, reason } : { ...known, applies: false };
  });
  const notJudged = [...(record.scenario.notJudged ?? []), ...leftOpen];
  const evidence = gatherEvidence({ ...given, results }).map((each) => cutShortEvidence(record, each));
  const texts = (wanted: 'fail' | 'inconclusive') =>
    evidence.flatMap(({ findings }) => findings.filter(({ result }) => result === wanted).map(({ text }) => text));
  const k6Reasons = foundByK6(given, criteria);
  const failing = criteria.filter(({ result }) => result === 'fail');
  // Two criteria on one alert may fail by the same firing.
  const missed = [...new Set(failing.map(sentenceOf)), ...k6Reasons.failed, ...texts('fail')];
  const crashes = exitFindings(record).flatMap(({ result, text }) => (result === 'fail' ? [text] : []));
  const lack = lackOfCores(record);
  // A machine with too few cores excuses slow and refused requests. It excuses neither wrong answers, crashes nor critical
  // alerts on anything else.
  const broken = [...new Set(failing.filter(isBroken).map(sentenceOf)), ...k6Reasons.broken, ...crashes];
  const failed = lack === undefined ? missed : broken;
  const excused = lack === undefined ? [] : [lack, ...missed.filter((reason) => !failed.includes(reason))];
  // The run's own reasons come first, because whatever ended the run explains the others.
  const open = [...new Set([...runReasons(record), ...excused, ...texts('inconclusive'), ...k6Reasons.open])];
  const otherwise = open.length > 0 ? 'inconclusive' : 'pass';
  return {
    result: failed.length > 0 ? 'fail' : otherwise,
    criteria,
    notJudged: notJudged.length === 0 ? undefined : notJudged,
    evidence,
    reasons: [...failed, ...open],
    failures: failed.length,
    judgedAt: Date.now(),
  };
}

function isBroken(result: CriterionResult): boolean {
  return result.expect === 'silent' && result.labels.severity === 'critical' && speedDependence(result) === 'never';
}

function excuseMonitoringGap(result: CriterionResult): CriterionResult {
  return result.result === 'fail' && watchesTest(result) ? { ...result, result: 'inconclusive' } : result;
}

/**
 * The reasons that come from k6: crossed thresholds and `exec.test.fail()`. A threshold is `open` rather than `failed`
 * if the system did not cause it. `broken` are the failures that slowness does not explain. There are none where only
 * safety is judged.
 */
function foundByK6(input: EvidenceInput, criteria: readonly CriterionResult[]) {
  const { record, load, machine } = input;
  if (record.scenario.judge === 'safety') return { failed: [], broken: [], open: [] };
  const { from = 0, to = from, exitCode, logPath } = record.load ?? {};
  const starved = (metric: string) => starvedClients(input, metric);
  const crossed = withMachine(load?.crossed ?? [], machine, { from, to }, starved).map((threshold) =>
    bridgedThreshold(record, unattendedThreshold(record, threshold)),
  );
  const reasons = (some: readonly CrossedThreshold[]) => thresholdReasons(some, criteria, record.scenario.notJudged);
  const ofSystem = crossed.filter(({ because }) => because === undefined);
  const unexcused = ofSystem.filter((threshold) => isFinal(record, threshold));
  const premature = reasons(ofSystem.filter((threshold) => !isFinal(record, threshold))).map(withCaveat);
  const failed = reasons(unexcused);
  if (exitCode === EXIT_CODE_THRESHOLDS && crossed.length === 0)
    failed.push(`k6 crossed a threshold that comes from the objectives: see ${logPath}`);
  const called =
    exitCode === EXIT_CODE_CALLED_FAILED
      ? [`the load script marked the test as failed (\`exec.test.fail()\`): see ${logPath}`]
      : [];
  return {
    failed: [...failed, ...called],
    broken: [...reasons(unexcused.filter(countsWrongAnswers)), ...called],
    open: [...premature, ...reasons(crossed.filter(({ because }) => because !== undefined))],
  };
}
