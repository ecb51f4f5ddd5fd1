/** What the loops of a search work with. They run trials only through `TrialRunner`, so their tests need no processes. */
import type { TrialResult } from '../model/index.ts';
import type { Capabilities } from './capabilities.ts';
import type { Design } from './design.ts';
import type { SearchFolder } from './folder.ts';

export interface SearchContext {
  readonly system: string;
  readonly seed: number;
  readonly capabilities: Capabilities;
  readonly runner: TrialRunner;
  readonly folder: SearchFolder;
  readonly progress: Progress;
}

export interface TrialRunner {
  /** Returns the milliseconds of a monotonic clock. */
  now(): number;
  /** Runs the design as a trial. Rejects when the search is interrupted. */
  trial(design: Design, seed: number): Promise<TrialResult | Refusal>;
  /** Runs a scenario file as `gameday run` does. Resolves with the path of its report if the alert has failed the run. */
  report(file: string, alert: string, seed: number): Promise<string | undefined>;
}

/** The checks of scenarios, or this machine, do not allow the design. Nothing was started. */
export interface Refusal {
  readonly refused: string;
}

/** Gets told what a search is doing. */
export interface Progress {
  began(label: string, text: string): void;
  /** @param isBad whether a checker objected, or the trial broke off */
  ended(text: string, isBad?: boolean): void;
  /** @param scenario the path of the finding's file */
  found(scenario: string): void;
}
