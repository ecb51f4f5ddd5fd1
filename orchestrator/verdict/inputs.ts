/** What a criterion is judged by: facts of the run, of the rule, and what the stored series show. */

import type { Pause } from '../model/record.ts';
import type { Objective } from '../model/scenario.ts';
import type { Grid, Interval, Span } from '../model/verdict.ts';
import type { Disagreement } from './agreement.ts';
import type { AlertLife } from './alert_state.ts';
import type { MachineSeries } from './machine.ts';

/** A fault as far as alerts may show it: from the injection to the end of the recovery, but no later than the objective allows. */
export interface FaultWindow extends Span {
  readonly name: string;
  /** What follows until the end is the recovery. */
  readonly healedAt?: number;
}

/** What holds for the whole run. */
export interface RunFacts {
  /** From the start of the load to the end of settling. */
  readonly window: Span;
  readonly loading: Span;
  readonly faults: readonly FaultWindow[];
  /** Of a run that was resumed: times in which only alerts that stay are judged. */
  readonly pauses?: readonly Pause[];
  /** The scenario's, which reasons name beside a value. */
  readonly objectives: Readonly<Record<string, Objective>>;
  /** Those that hold at a time, which differ during faults with objectives of their own. */
  readonly objectivesAt?: (time: number) => RunFacts['objectives'];
  /** Targets whose scrapes failed or are missing, with the stretch. */
  readonly scrapeGaps: readonly (Span & { readonly target: string })[];
  /** From one scrape of a node to the next. */
  readonly scrapeIntervalMs: number;
  /** A signal ended the run: what has not happened yet might have. */
  readonly interrupted: boolean;
  /** What the machine did; absent where nobody looked. */
  readonly machine?: MachineSeries;
}

export interface RuleFacts {
  readonly expr: string;
  readonly forMs: number;
  readonly keepFiringForMs: number;
  /** How far back the rule looks, recording rules included. */
  readonly spanMs: number;
  readonly intervalMs: number;
  readonly lowIsBad: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** What the stored data says of one rule. */
export interface Observation {
  readonly grid: Grid;
  readonly life: AlertLife;
  /** What `ALERTS` says; empty when there is nothing to compare with. */
  readonly recorded: readonly Interval[];
  readonly disagreement: Disagreement | null;
  /** Required selectors that matched no series anywhere in the window. */
  readonly missing: readonly string[];
  /** For each thing the rule cannot be decided without, when it had a value. */
  readonly evidence: readonly (readonly Span[])[];
  /** When it did not fire, but might have if its histograms had larger buckets; see capped.ts. */
  readonly capped?: readonly Span[];
  readonly missedEvaluations: readonly Span[];
  /** Of an existing system: selectors, required or not, that matched no series anywhere in the window. */
  readonly unmatched?: readonly string[];
  /** Those are all of its selectors. */
  readonly matchesNothing?: boolean;
}

/** A rule that cannot be observed: unknown, or its expression fails. */
export interface Unobservable {
  readonly because: string;
  /** It is a sound rule, and only this judgement failed. */
  readonly mayHaveFired?: boolean;
}
