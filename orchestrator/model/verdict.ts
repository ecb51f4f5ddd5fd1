/** What the judge concludes about a run, and why. All times are epoch milliseconds, all lengths of time milliseconds. */
import type { Evidence } from './evidence.ts';
import type { AlertNotJudged } from './scenario.ts';
import type { SlowTraces } from './traces.ts';

export type Result = 'pass' | 'fail' | 'inconclusive';

/** `from` is the first evaluation in the state, `to` the first one no longer in it (or the end of the judged window). */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** A stretch in which one label set of an alert was pending or firing. */
export interface Interval extends Span {
  /** Labels of the alert without `alertname` and those that the rule adds; without the metric's name. */
  readonly labels: Readonly<Record<string, string>>;
  /** The value furthest on the wrong side: the lowest one for a rule that compares with `<`, else the highest; null when unknown. */
  readonly peak: number | null;
}

export interface Verdict {
  readonly result: Result;
  readonly criteria: readonly CriterionResult[];
  /** Alerts that say nothing about the run: left out by the scenario, or not named in it and unable to fire. */
  readonly notJudged?: readonly AlertNotJudged[];
  /** One entry of each kind; a run passes only if all do. Absent in the records of older versions. */
  readonly evidence?: readonly Evidence[];
  /** Why the result is not `pass`: one sentence each, first what makes the run fail, then what makes it inconclusive; of each the gravest first. */
  readonly reasons: readonly string[];
  /** How many of the reasons make the run fail. Absent in the records of older versions. */
  readonly failures?: number;
  /** Absent when no criterion about latency or errors failed, or the run has no traces. */
  readonly slowTraces?: readonly SlowTraces[];
  /** Epoch milliseconds. The only field in which two judgements of one run may differ. */
  readonly judgedAt: number;
}

export interface CriterionResult {
  readonly alert: string;
  readonly expect: 'silent' | 'firing';
  readonly during?: string;
  readonly outside?: string;
  readonly withinMs?: number;
  /** Judged as if the run had lasted so many times as long. Times here are the run's own; lengths in `reason` are virtual. */
  readonly stretch?: number;
  /** The scenario does not name the alert. */
  readonly byDefault?: true;
  /** False for an inconclusive criterion whose rule could not have fired in this run. */
  readonly couldFire?: false;
  readonly result: Result;
  /** One sentence for a person. */
  readonly reason: string;
  /** From the start of the load to the end of settling. */
  readonly window: Span;
  readonly pending: readonly Interval[];
  readonly firing: readonly Interval[];
  /** Firing stretches of the `ALERTS` series that the run's own Prometheus recorded. */
  readonly alertsSeries: readonly Interval[];
  /** Of an alert that a checker raises: when the operations ran that prove it, and at which nodes. The checker itself runs after the load. */
  readonly provenBy?: Span & { readonly nodes: readonly number[] };
  /** Names of the faults in force while the alert fired, or when that happened which proves it. */
  readonly faultsActive: readonly string[];
  readonly expr: string;
  /** The rule's `for`, in milliseconds. */
  readonly for: number;
  /** The rule's annotations as written (templates not expanded): summary, description, runbook_url, dashboard_url. */
  readonly annotations: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
}

/** The moments of evaluation: `fromMs`, `fromMs + stepMs` … up to and including `toMs`. Epoch milliseconds. */
export interface Grid {
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
}
