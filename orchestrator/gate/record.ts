/** The types of `gate.json`, which holds everything that one `gameday gate` measured and decided. */
import type { Finding } from '../model/findings.ts';
import type { Verdict } from '../model/verdict.ts';
import type { Figure } from './figures.ts';

export const GATE_FILE = 'gate.json';

export type Side = 'base' | 'head';

/** What one route got at the fixed rate. A route is a request name within its group, or a kind of operation. */
export interface RouteTrial {
  /** The number of good answers. */
  readonly count: number;
  /** The geometric mean of their latencies. It scatters less than the median, and moves if only some answers become slow. */
  readonly seconds: number;
}

/** One measurement of one version, in seconds, bytes and operations per second. A figure that could not be measured is absent. */
export interface Trial extends Readonly<Partial<Record<Figure, number>>> {
  /** The seconds that a fixed computation took while no node was running. */
  readonly control?: number;
  /** Share of the processors that other programs used at that time. */
  readonly others?: number;
  /** Whether the system could not keep up with the fixed rate. */
  readonly isSaturated?: boolean;
  /** Whether one of the trial's loads did not end in time. Requests that were still open count in no figure. */
  readonly isCutShort?: boolean;
  readonly routes?: Readonly<Record<string, RouteTrial>>;
  /** The figures that are also judged for each route or service, by figure and then by name. */
  readonly parts?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The script's thresholds on trends that were crossed at the fixed rate. */
  readonly crossed?: readonly string[];
}

/** The trials of both sides. If they are paired, trials at the same index ran together, taking turns. */
export interface Trials extends Readonly<Record<Side, readonly Trial[]>> {
  readonly isPaired: boolean;
}

/** How much worse the head is than the base: 0.1 is 10 % more time or bytes for the same work. Each bound is one-sided. */
export interface Estimate {
  readonly change: number;
  readonly lower: number;
  readonly upper: number;
}

export interface FigureResult extends Estimate, Readonly<Record<Side, number>> {
  readonly figure: Figure;
}

/** The requests of one route in all loads after the warm-ups. */
export interface RouteAnswers {
  readonly all: number;
  readonly failed: number;
}

export interface RouteResult {
  readonly name: string;
  /** Only the head serves a route that is `new`, and only the base one that is `gone`. `rare` is too rare to judge. */
  readonly status: 'slower' | 'errors' | 'unclear' | 'gone' | 'new' | 'rare' | 'ok';
  readonly answers: Readonly<Partial<Record<Side, RouteAnswers>>>;
  /** In seconds; absent unless two pairs have it. The lower bound allows for the number of routes. */
  readonly latency?: Estimate & Readonly<Record<Side, number>>;
}

/** What a service uses at the fixed rate. It explains a result, and decides nothing. A side that lacks the service has no value. */
export interface Cost extends Readonly<Partial<Record<Side, number>>> {
  readonly service: string;
  /** `cpu` is in seconds for each request, `memory` in bytes, and `counter` is the increase for each request. */
  readonly kind: 'cpu' | 'memory' | 'counter';
  /** The counter's name, with labels if only some of its series have changed. */
  readonly series?: string;
  /** Set if a label of the counter names a route. The values are then for each request of that route. */
  readonly route?: string;
  /** Whether it differs by a fifth, and in the same direction in each pair. Other counters are left out. */
  readonly hasChanged: boolean;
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
  /** For how long the fixed rate lasts at least, so that each route gets enough requests. Absent before 0.6. */
  readonly routeSeconds?: number;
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
  /** Set if the head failed by its answers. No announcement excuses that. */
  readonly answersWrongly?: true;
  /** `result`, `reason`, `doubts` and `answersWrongly` derive from these. The files of earlier releases lack them. */
  readonly findings: readonly Finding[];
  /** What the gate has left out, such as the scenario's faults. */
  readonly notes?: readonly string[];
  /** How the images, files and settings of the two sides differed, where the gate can see that. */
  readonly differences?: readonly string[];
  /** The load script and the size of the cluster. */
  readonly workload?: string;
  readonly load?: GateLoad;
  /** The first round, and its repeat if there was one. */
  readonly rounds: readonly Trials[];
  /** The figures over all rounds, with bounds at 95 % confidence. */
  readonly figures: readonly FigureResult[];
  /** What needs attention comes first. */
  readonly routes?: readonly RouteResult[];
  readonly costs?: readonly Cost[];
}

export interface GateRecord {
  readonly version: 1;
  readonly id: string;
  readonly startedAt: number;
  readonly machine: string;
  /** `commit` is absent for uncommitted changes, for stored runs and for values of a parameter. */
  readonly sides: Readonly<Record<Side, { readonly name: string; readonly commit?: string }>>;
  /** The commit or the flag that declared a regression to be expected. */
  readonly expected?: string;
  readonly systems: readonly SystemResult[];
}

/** Whether the result is a failure that was announced. */
export function isExpected(
  { result, answersWrongly }: SystemResult,
  { expected }: Pick<GateRecord, 'expected'>,
): boolean {
  return result === 'fail' && !answersWrongly && expected !== undefined;
}
