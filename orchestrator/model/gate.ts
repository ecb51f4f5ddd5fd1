/** `gate.json`: everything that one `gameday gate` measured and decided. */
import type { Verdict } from './verdict.ts';

export const GATE_FILE = 'gate.json';

/**
 * `throughput`: operations a second of clients that wait for their answers. `cpu`: seconds of the nodes for each of those operations.
 * `p50`, `p95`, `mean`: seconds at a fixed rate below saturation. `mean` stands in for `throughput` where the script pauses.
 */
export const FIGURES = ['throughput', 'cpu', 'p50', 'p95', 'mean'] as const;
export type Figure = (typeof FIGURES)[number];
export type Side = 'base' | 'head';

/** One version on a new cluster. A figure that could not be measured is absent. */
export interface Trial extends Readonly<Partial<Record<Figure, number>>> {
  /** Seconds for a fixed computation, while no node ran. */
  readonly control?: number;
  /** Share of the processors that other programs used at that time. */
  readonly others?: number;
  /** It could not keep up with the fixed rate. */
  readonly isSaturated?: boolean;
  /** A load of it did not end in time. Requests that were still open are in no figure. */
  readonly isCutShort?: boolean;
}

/** When they are paired, trials at the same position were made together, in turns. */
export interface Trials extends Readonly<Record<Side, readonly Trial[]>> {
  readonly isPaired: boolean;
}

/** By how much the head is worse: 0.1 is 10 % more time for the same work. Each bound is one-sided. */
export interface Estimate {
  readonly change: number;
  readonly lower: number;
  readonly upper: number;
}

export interface FigureResult extends Estimate, Readonly<Record<Side, number>> {
  readonly figure: Figure;
}

/** The load for one scenario of the script. */
export interface ScenarioLoad {
  /** Of the closed load. */
  readonly operations: number;
  readonly ratePerSecond: number;
  /** Seconds of its longest iteration, if it has think time. */
  readonly pausingSeconds?: number;
}

/** The same for both sides. */
export interface GateLoad {
  /** Of the closed load. */
  readonly operations: number;
  readonly turnMs: number;
  readonly ratePerSecond: number;
  /** Present when each request is timed: by the names of the script's scenarios, or `default` for an only one. The numbers above are their sums. */
  readonly scenarios?: Readonly<Record<string, ScenarioLoad>>;
}

export interface SystemResult {
  readonly system: string;
  readonly result: Verdict['result'] | 'skipped' | 'error';
  readonly reason: string;
  /** The evidence that a pass would need and that is missing. It is part of `reason`, too. */
  readonly doubts?: readonly string[];
  /** Script and size of the cluster. */
  readonly workload?: string;
  readonly load?: GateLoad;
  /** The first round, and its repeat if there was one. */
  readonly rounds: readonly Trials[];
  /** Of all rounds together, with bounds at 95 %. */
  readonly figures: readonly FigureResult[];
}

export interface GateRecord {
  readonly version: 1;
  readonly id: string;
  readonly startedAt: number;
  readonly machine: string;
  /** `commit` is absent for uncommitted changes and for stored runs. */
  readonly sides: Readonly<Record<Side, { readonly name: string; readonly commit?: string }>>;
  /** Who said that a regression is expected: a commit, or the flag. */
  readonly expected?: string;
  readonly systems: readonly SystemResult[];
}
