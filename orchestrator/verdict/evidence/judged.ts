/**
 * Evidence that the run was monitored to its end, and that the criteria, the system's own alerts and the objectives
 * were judged.
 */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { CHECKERS, recordedResult } from '../../inputs/checkers/list.ts';
import { lackOfCores } from '../../model/cores.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { operationsOf } from '../../programs/k6/summary.ts';
import { runReasons } from '../facts.ts';
import { canFail } from '../thresholds.ts';
import {
  type EvidenceInput,
  isLeftOpen,
  isUndecided,
  missing,
  type RawFinding,
  shown,
  wasJudged,
  watchesTest,
} from './inputs.ts';
import { objectiveFindings, relativeFindings } from './objectives.ts';

const ALERTS_SHOWN = 3;
/** With fewer acknowledged operations, finding nothing wrong says nothing. */
const OPERATIONS_MIN = 20;

export function runFindings({ record }: EvidenceInput): RawFinding[] {
  return [...runReasons(record), lackOfCores(record) ?? []].flat().map(missing);
}

/** The run has scraped the pods all the same, so the alerts' results do not show this. */
export function monitorFindings({ record }: EvidenceInput): RawFinding[] {
  return (record.deadMonitors ?? []).map(({ kind, name, cause }) => ({
    ...missing(`the ${kind} ${name} scrapes nothing, so in your cluster no alert on its series can fire: ${cause}`),
    subject: name,
  }));
}

export function judgedFindings(input: EvidenceInput): RawFinding[] {
  const { record, results, alerts } = input;
  // No rule was evaluated, and the reasons say why.
  if (alerts.length === 0 && runReasons(record).length > 0) return [];
  return [
    ...(record.scenario.ignores?.includes('objective') ? safetyFindings(input) : []),
    ...writtenCriteria(results),
    ...ownAlerts(input),
    ...objectiveFindings(input),
    ...relativeFindings(input),
  ];
}

/** Says that only safety was judged, and by what. */
function safetyFindings({ record: { checkers }, load }: EvidenceInput): RawFinding[] {
  const names = CHECKERS.filter((checker) => recordedResult(checkers, checker) != null).map(({ name }) => name);
  if (names.length === 0) return [missing('only safety is judged, and no checker has a result')];
  if (load === null) return [];
  const { all, failed } = operationsOf(load.summary);
  const acknowledged = counted(all - failed, 'acknowledged operation');
  if (all - failed < OPERATIONS_MIN) {
    const next = 'leave more time between the faults, or make the load longer';
    return [missing(`the checkers had only ${acknowledged}, and a pass needs ${OPERATIONS_MIN}: ${next}`)];
  }
  const leftOut = "availability, latency, recovery and k6's thresholds were not judged";
  return [shown(`only safety: ${acknowledged}, checked for ${listText(names)}; ${leftOut}`)];
}

function writtenCriteria(results: readonly CriterionResult[]): RawFinding[] {
  const written = results.filter(({ byDefault }) => byDefault === undefined);
  if (written.length === 0 || written.some(({ result }) => result === 'inconclusive')) return [];
  return [shown(`${counted(written.length, 'criterion', 'criteria')} from the scenario`)];
}

/** Whether a script that keeps its own executors could have failed the run, by a threshold or by `availability`. */
function isJudgedByK6({ record: { scenario }, load }: EvidenceInput): boolean {
  if (scenario.load.endsAtRecovery) return true;
  if (scenario.load.own === undefined || load === null) return false;
  return scenario.objectives.availability !== undefined || load.summary.thresholds.some(canFail);
}

function ownAlertsText(judged: readonly string[], total: number): string {
  if (judged.length < total) return `${judged.length} of the system's ${total} alerts`;
  if (total > ALERTS_SHOWN) return `all ${total} of the system's alerts`;
  return `the system's ${total === 1 ? 'alert' : 'alerts'} ${listText(judged)}`;
}

function ownAlerts(input: EvidenceInput): RawFinding[] {
  const { alerts, results, record } = input;
  if (record.scenario.load.capacity !== undefined) return [];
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
  const remedy = canK6Judge ? ': give the script a threshold, or set the `availability` objective' : '';
  if (shared.length === 0) return results.length === 0 ? [] : [missing(`none of the alerts could have fired${remedy}`)];
  const why = own.length === 0 ? 'the system has none of its own' : "the scenario excludes the system's alerts";
  return [shown(`only Gameday's shared alerts: ${why}`)];
}
