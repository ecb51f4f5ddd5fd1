/** What the loops of a search work with. They run trials only through `TrialRunner`, so their tests need no processes. */
import type { TrialResult } from '../model/trial.ts';
import type { Capabilities } from './capabilities.ts';
import type { Design } from './design.ts';
import type { SearchFolder } from './folder.ts';
import type { SavedCoverage } from './saved_coverage.ts';

/** `guided` goes through the list of experiments. `random` only kills and cuts off nodes, to compare with. */
export type Strategy = 'guided' | 'random';

/** The part of the list that a search takes. `index` counts from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

export interface SearchContext {
  readonly system: string;
  readonly seed: number;
  readonly strategy?: Strategy | undefined;
  /** Whether the trials of the exploration record the nodes' calls, which become crash points. */
  readonly recordsCalls?: boolean;
  readonly shard?: Shard | undefined;
  /** Names what is searched, in `coverage.json`. */
  readonly subject: string;
  /** What the search goes on from. */
  readonly earlier?: SavedCoverage | undefined;
  readonly capabilities: Capabilities;
  readonly runner: TrialRunner;
  readonly folder: SearchFolder;
  readonly progress: Progress;
}

export interface TrialRunner {
  /** Whether a trial may begin now, beside so many others. It may if there are none. */
  hasRoom(running: number): boolean;
  /** Resolves when there may be room although no trial has ended. */
  nextLook?(): Promise<void>;
  /** Returns the milliseconds of a monotonic clock. */
  now(): number;
  /** Runs the design as a trial. Rejects when the search is interrupted. */
  trial(design: Design, seed: number, wishes?: TrialWishes): Promise<TrialResult | Refusal>;
  /**
   * Runs a scenario file as `gameday run` does. Resolves with the path of its report if the alert has failed the run.
   * @param alert empty for a member that broke down
   */
  report(file: string, alert: string, seed: number): Promise<string | undefined>;
}

export interface TrialWishes {
  /** Whether the nodes' data stay in the trial's folder if it has an objection. */
  readonly keepsData?: boolean | undefined;
  readonly recordsCalls?: boolean | undefined;
  readonly hashesCode?: boolean | undefined;
  /** Called once the cluster has recovered, or has been given up, and the checkers run. */
  readonly onChecking?: (() => void) | undefined;
  /** Ends this trial alone. It then rejects. */
  readonly signal?: AbortSignal;
}

/** The checks of scenarios, or this machine, do not allow the design. Nothing was started. */
export interface Refusal {
  readonly refused: string;
}

/** Gets told what a search is doing. */
export interface Progress {
  began(label: string, text: string): void;
  /**
   * @param isBad whether a checker objected, or the trial broke off
   * @param label which trial has ended, if not the one that began last
   */
  ended(text: string, isBad?: boolean, label?: string): void;
  /** A trial that began was refused, or is no longer needed. */
  dropped?(label: string): void;
  note?(text: string): void;
  /** @param scenario the path of the finding's file */
  found(scenario: string): void;
  /** One of several findings is about to be repeated and shrunk. */
  reducing?(scenario: string): void;
}
