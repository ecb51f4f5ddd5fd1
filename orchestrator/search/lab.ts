/** What a search does with a design. The loops know only this, so their tests need no processes. */
import type { TrialResult } from '../model/trial.ts';
import type { Design } from './design.ts';

export interface Lab {
  /** Milliseconds on a clock that never steps. */
  now(): number;
  /** Runs the design as a trial. Rejects when the search is interrupted. */
  trial(design: Design, seed: number): Promise<TrialResult | Refusal>;
  /** Runs a scenario file as `gameday run` does. Resolves with the path of its report if the alert has failed it. */
  report(file: string, alert: string, seed: number): Promise<string | undefined>;
}

/** The checks of scenarios, or this machine, do not allow the design. Nothing was started. */
export interface Refusal {
  readonly refused: string;
}

/** What a search is doing, for its progress. */
export interface Watcher {
  began(label: string, text: string): void;
  /** @param isGrave whether a checker objected, or the trial broke off */
  ended(text: string, isGrave?: boolean): void;
  /** @param scenario the path of the finding's file */
  found(scenario: string): void;
}
