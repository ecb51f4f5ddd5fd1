/** The types of `gate.json`, which holds everything that one `gameday gate` measured and decided. */
import type { Verdict } from '../model/verdict.ts';

export const GATE_FILE = 'gate.json';

/**
 * The figures that the gate compares.
 * - `throughput`: operations per second under a closed load, whose clients wait for their responses.
 * - `cpu`: the nodes' CPU seconds for each of those operations.
 * - `p50`, `p95`, `mean`: latency in seconds at a fixed rate below saturation. `mean` replaces `throughput` if the
 * script has think time.
 */
export const FIGURES = ['throughput', 'cpu', 'p50', 'p95', 'mean'] as const;
export type Figure = (typeof FIGURES)[number];
export type Side = 'base' | 'head';

/** One measurement of one version on a new cluster. A figure that could not be measured is absent. */
export interface Trial extends Readonly<Partial<Record<Figure, number>>> {
  /** The seconds that a fixed computation took while no node was running. */
  readonly control?: number;
  /** Share of the processors that other programs used at that time. */
  readonly others?: number;
  /** Whether the system could not keep up with the fixed rate. */
  readonly isSaturated?: boolean;
  /** Whether one of the trial's loads did not end in time. Requests that were still open count in no figure. */
  readonly isCutShort?: boolean;
}

/** The trials of both sides. If they are paired, trials at the same index ran together, taking turns. */
export interface Trials extends Readonly<Record<Side, readonly Trial[]>> {
  readonly isPaired: boolean;
}

/** How much worse the head is than the base: 0.1 is 10 % more time for the same work. Each bound is one-sided. */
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
  /** The number of operations in the closed load. */
  readonly operations: number;
  readonly ratePerSecond: number;
  /** The duration of the scenario's longest iteration, if it has think time. */
  readonly pausingSeconds?: number;
}

/** The load of a comparison, which is the same for both sides. */
export interface GateLoad {
  /** The number of operations in the closed load. */
  readonly operations: number;
  readonly turnMs: number;
  readonly ratePerSecond: number;
  /**
   * The load by k6 scenario (`default` if there is only one); present when each request is timed. The numbers above are
   * the sums.
   */
  readonly scenarios?: Readonly<Record<string, ScenarioLoad>>;
}

export interface SystemResult {
  readonly system: string;
  readonly result: Verdict['result'] | 'skipped' | 'error';
  readonly reason: string;
  /** The evidence that a pass would need and that is missing. It is part of `reason`, too. */
  readonly doubts?: readonly string[];
  /** The load script and the size of the cluster. */
  readonly workload?: string;
  readonly load?: GateLoad;
  /** The first round, and its repeat if there was one. */
  readonly rounds: readonly Trials[];
  /** The figures over all rounds, with bounds at 95 % confidence. */
  readonly figures: readonly FigureResult[];
}

export interface GateRecord {
  readonly version: 1;
  readonly id: string;
  readonly startedAt: number;
  readonly machine: string;
  /** `commit` is absent for uncommitted changes and for stored runs. */
  readonly sides: Readonly<Record<Side, { readonly name: string; readonly commit?: string }>>;
  /** The commit or the flag that declared a regression to be expected. */
  readonly expected?: string;
  readonly systems: readonly SystemResult[];
}
