/** The types that all checks of a scenario share. */
import type { SystemManifest } from '../../../api/system.ts';
import type { Place } from '../../model/capabilities.ts';
import type { Problem } from '../../model/problems.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Locator } from './document.ts';
import type { MigratedSource } from './version1.ts';

/** The properties of an alerting rule that the checks of criteria need. */
export interface AlertShape {
  readonly name: string;
  /** Metrics without which the rule cannot be decided, those behind recording rules included. */
  readonly metrics: readonly string[];
  /** True for a rule of the system, false for one that all systems share. */
  readonly isOwn: boolean;
  /** The annotations `depends_on_speed` of its rules, as written. */
  readonly declaredSpeeds?: readonly string[];
  /** True for an alert on safety, which no criterion can make depend on speed. */
  readonly isNeverExcused?: boolean;
  readonly forMs: number;
  /** How far into the past the expression looks, recording rules included. */
  readonly rangeMs: number;
  /** The reason why the rule cannot be judged after a run, although Prometheus accepts it. */
  readonly unjudged?: string;
  /** Returns the PromQL on the left of `… > metric`, if a rule of the alert has that form. */
  readonly valueAbove?: (metric: string) => string | undefined;
  /** Says why `stretch: auto` cannot judge a rule of the alert in any run. Absent if it cannot be judged at all. */
  readonly stretchObstacle?: () => string | undefined;
}

export interface CheckContext {
  readonly manifest: SystemManifest;
  /** Where the scenario is to run. */
  readonly place: Place;
  /** The rules of the system and those that all systems share. */
  readonly alerts: ReadonlyMap<string, AlertShape>;
  readonly evaluationIntervalMs: number;
  readonly loadScripts: readonly string[];
  /** See `ScenarioOptions.processesMax`. */
  readonly processesMax?: number;
}

export type Check = (input: CheckInput) => Iterable<Problem>;

export interface CheckInput extends CheckContext {
  readonly source: MigratedSource;
  readonly scenario: Scenario;
  readonly at: Locator;
}
