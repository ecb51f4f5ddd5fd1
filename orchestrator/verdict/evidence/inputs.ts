/** What the evidence is taken from, and the questions that several of its kinds ask. */
import type { Finding } from '../../model/evidence.ts';
import { OTHERS } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { objectiveMetricName } from '../../model/scenario.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import type { LoadSeen } from '../load_seen.ts';
import type { MachineSeries } from '../machine.ts';
import type { Traffic } from '../traffic.ts';

export interface AlertFacts {
  readonly name: string;
  /** The selectors without which it cannot be decided, those behind recording rules included: `up{job="kv"}`. */
  readonly selectors: readonly string[];
  /** It is a rule of the system, not one of those that every run has. */
  readonly isOwn: boolean;
}

/** All that k6 says of a load that it ran to the end. */
export interface Load extends LoadSeen {
  readonly traffic: Traffic;
}

export interface EvidenceInput {
  readonly record: RunRecord;
  /** Of every alert that was asked, also of those that could not have fired. */
  readonly results: readonly CriterionResult[];
  readonly alerts: readonly AlertFacts[];
  /** Null where k6 did not run, did not finish or left no summary. */
  readonly load: Load | null;
  readonly machine?: MachineSeries;
}

export const shown = (text: string): Finding => ({ result: 'pass', text });
export const missing = (text: string): Finding => ({ result: 'inconclusive', text });

/** The alerts that compare with the objective. */
export function readersOf({ alerts, record }: EvidenceInput, name: string): AlertFacts[] {
  const metric = new RegExp(`\\b${objectiveMetricName(name, record.scenario.objectives[name]!)}\\b`);
  // This one takes its limit from `availability`, and judges the load, not the system.
  const others = alerts.filter((alert) => alert.name !== 'LoadIterationsDropped');
  return others.filter(({ selectors }) => selectors.some((selector) => metric.test(selector)));
}

export function wasJudged({ results }: EvidenceInput, alert: string): boolean {
  return results.some((result) => result.alert === alert && result.result !== 'inconclusive');
}

/** An alert that had to be silent only because all have to be, and that could not have fired, says nothing for or against the run. */
export function isLeftOpen({ byDefault, couldFire }: CriterionResult): boolean {
  return couldFire === false && byDefault === true;
}

/** Such a criterion keeps the run from passing, with a reason of its own. */
export function isUndecided(result: CriterionResult): boolean {
  return result.result === 'inconclusive' && !isLeftOpen(result);
}

/** The scenario says `not_judged` of the alert, by its name or as one of the others. */
export function isWaived({ record, results }: EvidenceInput, alert: string): boolean {
  const names = (record.scenario.notJudged ?? []).map((each) => each.alert);
  return names.includes(alert) || (names.includes(OTHERS) && !results.some((result) => result.alert === alert));
}

/** A drill is about its own alerts, and may break everything else. */
export function isDrill({ scenario }: RunRecord): boolean {
  return scenario.notJudged?.some(({ alert }) => alert === OTHERS) === true;
}
