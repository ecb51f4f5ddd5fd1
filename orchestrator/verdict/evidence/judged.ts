/**
 * Evidence that the run was monitored to its end, and that the criteria, the system's own alerts and the objectives
 * were judged.
 */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { sentenceOf } from '../../model/reasons.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { runReasons } from '../facts.ts';
import { canFail } from '../thresholds.ts';
import { type EvidenceInput, isLeftOpen, isUndecided, missing, type RawFinding, shown, wasJudged } from './inputs.ts';
import { objectiveFindings, relativeFindings } from './objectives.ts';
import { safetyFindings } from './safety.ts';

const ALERTS_SHOWN = 3;

export function judgedFindings(input: EvidenceInput): RawFinding[] {
  const { record, results, alerts } = input;
  const ofRun = runReasons(record).map(missing);
  // No rule was evaluated, and the reasons say why.
  if (alerts.length === 0 && ofRun.length > 0) return ofRun;
  return [
    ...ofRun,
    ...results.filter(isUndecided).map((result) => missing(sentenceOf(result))),
    ...safetyFindings(input),
    ...writtenCriteria(results),
    ...ownAlerts(input),
    ...objectiveFindings(input),
    ...relativeFindings(input),
  ];
}

/**
 * Whether the alert reports a gap in the test's own monitoring (annotation `watches`) rather than a failure of the
 * system. If the scenario names it, it is judged like any other alert.
 */
export function watchesTest({ byDefault, annotations }: CriterionResult): boolean {
  return byDefault === true && annotations.watches !== undefined;
}

function writtenCriteria(results: readonly CriterionResult[]): RawFinding[] {
  const written = results.filter(({ byDefault }) => byDefault === undefined);
  if (written.length === 0 || written.some(({ result }) => result === 'inconclusive')) return [];
  return [shown(`${counted(written.length, 'criterion', 'criteria')} from the scenario`)];
}

/** Whether a script that keeps its own executors could have failed the run, by a threshold or by `availability`. */
function isJudgedByK6({ record: { scenario }, load }: EvidenceInput): boolean {
  if (scenario.judge === 'recovery') return true;
  if (scenario.load.own === undefined || load === null) return false;
  return scenario.objectives.availability !== undefined || load.summary.thresholds.some(canFail);
}

function ownAlertsText(judged: readonly string[], total: number): string {
  if (judged.length < total) return `${judged.length} of the system's ${total} alerts`;
  if (total > ALERTS_SHOWN) return `all ${total} of the system's alerts`;
  return `the system's ${total === 1 ? 'alert' : 'alerts'} ${listText(judged)}`;
}

function ownAlerts(input: EvidenceInput): RawFinding[] {
  const { alerts, results } = input;
  const own = alerts.filter(({ isOwn }) => isOwn).map(({ name }) => name);
  const asked = results.filter(({ alert }) => own.includes(alert));
  const judged = own.filter((name) => wasJudged(input, name));
  if (judged.length > 0) return [shown(ownAlertsText(judged, own.length))];
  if (asked.some(isUndecided)) return [];
  if (asked.length > 0) {
    const names = asked.slice(0, ALERTS_SHOWN).map(({ alert }) => alert);
    const listed = listText(asked.length > ALERTS_SHOWN ? [...names, `${asked.length - ALERTS_SHOWN} more`] : names);
    const next = 'make the run longer, use `stretch: auto`, or let the nodes export their series from the start';
    return [missing(`none of the system's own alerts could be judged (${listed}): ${next}`)];
  }
  const shared = results.filter((result) => !isLeftOpen(result) && !watchesTest(result));
  if (shared.length === 0 && own.length === 0 && isJudgedByK6(input))
    return [shown('the system has no alerts, so k6 alone judged the load')];
  const canK6Judge = own.length === 0 && input.record.scenario.load.own !== undefined;
  const remedy = canK6Judge ? ': give the script a threshold, or state the objective `availability`' : '';
  if (shared.length === 0) return results.length === 0 ? [] : [missing(`none of the alerts could have fired${remedy}`)];
  const why = own.length === 0 ? 'the system has none of its own' : "the scenario excludes the system's alerts";
  return [shown(`only Gameday's shared alerts: ${why}`)];
}
