/** The input and the output of the producers of findings, and predicates that several of them share. */

import type { Selector } from '../../inputs/rules/expression.ts';
import type { RuleSet } from '../../inputs/rules/rule_set.ts';
import type { Capacity } from '../../model/capacity.ts';
import type { Finding } from '../../model/findings.ts';
import { OTHERS } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { objectiveMetricName } from '../../model/scenario.ts';
import type { SpeedDependence } from '../../model/speed.ts';
import type { CriterionResult, Span, UntrustedMetric } from '../../model/verdict.ts';
import type { Found } from '../differences/find.ts';
import type { MachineSeries } from '../inputs.ts';
import type { K6Output } from '../k6_output.ts';
import type { Traffic } from '../traffic.ts';

export interface AlertFacts {
  readonly name: string;
  /** The selectors that the alert requires, including those of its recording rules. */
  readonly selectors: readonly Selector[];
  /** Whether the rule belongs to the system rather than to Gameday's shared rules. */
  readonly isOwn: boolean;
  readonly dependsOnSpeed?: SpeedDependence;
}

/** Everything that k6 reported about a completed load. */
export interface Load extends K6Output {
  readonly traffic: Traffic;
}

export interface EvidenceInput {
  readonly record: RunRecord;
  /** The results of all criteria, including those whose alerts could not have fired. */
  readonly results: readonly CriterionResult[];
  readonly alerts: readonly AlertFacts[];
  /** Has the recording rules that the results' expressions read. */
  readonly rules?: RuleSet | undefined;
  /** Null if k6 did not run, did not finish or left no summary. */
  readonly load: Load | null;
  readonly machine?: MachineSeries;
  /** The results that are due to a dead end or to something that the run lacks, each with its new fields. */
  readonly blind?: ReadonlyMap<CriterionResult, Partial<CriterionResult>>;
  /** What is different at the end of the load than at its beginning. */
  readonly differences?: Found | undefined;
  readonly untrusted?: readonly UntrustedMetric[];
  readonly capacity?: Capacity | undefined;
  readonly nearLimits?: readonly RawFinding[];
  /** Of `recheck`: where the stored history contradicts the recorded results of the checkers. */
  readonly history?: readonly RawFinding[];
}

/** What a failure was measured by. The excuses tell from it whether something other than the system may be the cause. */
export interface Measure {
  /** k6's name of the metric, such as `operations`. Without one, the clients were served too slowly in `span`. */
  readonly metric?: string;
  /** The condition of a threshold. */
  readonly expression?: string;
  /** The duration that was too long, if the metric is one. */
  readonly seconds?: number;
  /** The time that it covers; by default the whole load. */
  readonly span?: Span;
}

/** A finding as its producer sees it, before any excuse. Its kind is by default that of the producer. */
export interface RawFinding extends Omit<Finding, 'kind'> {
  readonly kind?: Finding['kind'];
  readonly measure?: Measure;
  readonly criterion?: CriterionResult;
}

export const shown = (text: string): RawFinding => ({ result: 'pass', text });
export const missing = (text: string): RawFinding => ({ result: 'inconclusive', text });
export const failed = (text: string, measure?: Measure): RawFinding => ({ result: 'fail', text, measure });

/**
 * Whether the alert reports a gap in the test's own monitoring (annotation `watches`) rather than a failure of the
 * system. If the scenario names it, it is judged like any other alert.
 */
export function watchesTest({ byDefault, annotations }: Pick<CriterionResult, 'byDefault' | 'annotations'>): boolean {
  return byDefault === true && annotations.watches !== undefined;
}

/** The alerts that compare with the objective. */
export function alertsOnObjective({ alerts, record }: EvidenceInput, name: string): AlertFacts[] {
  const metric = objectiveMetricName(name, record.scenario.objectives[name]!);
  // LoadIterationsDropped takes its limit from `availability`, but judges the load, not the system.
  const others = alerts.filter((alert) => alert.name !== 'LoadIterationsDropped');
  return others.filter(({ selectors }) => selectors.some((selector) => selector.name === metric));
}

export function wasJudged({ results }: EvidenceInput, alert: string): boolean {
  return results.some((result) => result.alert === alert && result.result !== 'inconclusive');
}

/** Whether the result does not count: the scenario does not name the alert, and it could not have fired. */
export function isLeftOpen({ byDefault, couldFire }: CriterionResult): boolean {
  return couldFire === false && byDefault === true;
}

/** Whether the result is inconclusive and keeps the run from passing. */
export function isUndecided(result: CriterionResult): boolean {
  return result.result === 'inconclusive' && !isLeftOpen(result);
}

/** Whether the scenario marks the alert `not_judged`, by name or through `others`. */
export function isWaived({ record, results }: EvidenceInput, alert: string): boolean {
  const names = (record.scenario.notJudged ?? []).map((each) => each.alert);
  return names.includes(alert) || (names.includes(OTHERS) && !results.some((result) => result.alert === alert));
}

/** Whether the scenario is a drill, which judges only the alerts that it names and may break everything else. */
export function isDrill({ scenario }: RunRecord): boolean {
  return scenario.notJudged?.some(({ alert }) => alert === OTHERS) === true;
}

export function expectsFiringUnderLoad({ scenario }: RunRecord): boolean {
  return scenario.criteria.some(({ expect, during }) => expect === 'firing' && during === undefined);
}
