/** The interfaces that a system implements so that `gameday run --backend simulator` can run its scenarios. */

import type { NodeFaultSet } from '../../api/system.ts';
import type { Metrics } from '../../basics/metrics.ts';
import type { Micros } from '../types.ts';
import type { Machines } from './machines.ts';

/** `exact` steps the whole core of every process. `scaled` leaves out its graph, and is fast enough for hundreds of them. */
export type Mode = 'exact' | 'scaled';

export interface Size {
  readonly nodes: number;
  readonly hostNodes: number;
}

export interface RunSize {
  readonly mode: Mode;
  readonly nodes: number;
  readonly processes: number;
  readonly operations: number;
  readonly ratePerSecond: number;
}

/** What a manifest's `model` resolves with. */
export interface ClusterModel {
  /** Load scripts whose clients it imitates. */
  readonly scripts: readonly string[];
  readonly misbehaviours: readonly string[];
  /** Names of the parts for which main threads work, by their numbers in `Resources`. */
  readonly parts: readonly string[];
  /** The shortest time from the start of a process until it serves requests. */
  readonly startUs: Micros;
  /** Why a mode cannot show this misbehaviour of so large a share; undefined when it can. */
  refusal(mode: Mode, misbehaviour: string, share: number): string | undefined;
  /** Estimates the memory that the model needs for a whole run, in bytes. */
  memoryBytes(size: RunSize): number;
  create(options: ModelOptions): ModelSystem;
}

export interface ModelOptions {
  readonly machines: Machines;
  readonly mode: Mode;
  readonly hostNodes: number;
  readonly script: string;
  readonly deadlineUs: Micros;
  /** Clients talk to so many processes; to all unless given. */
  readonly entries?: number;
  /** In a sampled run, how many times as long as the simulated load the whole one is. */
  readonly wholeTime?: number;
  /** All that `obey` will be told. */
  readonly misbehaviours: readonly string[];
}

export interface ModelSystem {
  readonly processes: readonly ModelProcess[];
  readonly clients: ModelClients;
  /** Counters and histograms of all processes together. */
  readonly metrics: Metrics;
  /** Those among them that say nothing here. They are left out, so that no rule passes on them. */
  readonly unmodelled: RegExp;
  /** Share of the nodes that know what was submitted some seconds ago to be final; NaN if that is not followed. */
  acceptedShare(): number;
  figures(): ModelFigures;
}

/** The figures of a whole run. Times are in seconds, and NaN if no transaction reached that stage. */
export interface ModelFigures {
  readonly accepted: Quantiles;
  readonly confirmed: Quantiles;
  readonly final: Quantiles;
  /** The components of the time to acceptance around its p95, by name; empty if they are not tracked. */
  readonly terms: Readonly<Record<string, number>>;
  readonly vertices: number;
  /** Estimates for one process. */
  readonly memoryBytesMax: number;
  readonly storedBytes: number;
}

export interface Quantiles {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
}

export interface ModelProcess {
  start(): void;
  crash(): void;
  isReady(): boolean;
  obey(faults: NodeFaultSet): void;
  /** The metrics that rules compare between processes, by name. */
  gauges(): Readonly<Record<string, number>>;
  /** How far it has come, such as a height. */
  progress(): number;
  /** As `SystemCheckers.state`; null while work is under way. */
  state(): { readonly appliedIndex: number; readonly hash: string } | null;
  /** As `SystemCheckers.readAll`: what is on its disk. */
  entries(): Iterable<Entry>;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
}

export interface ModelClients {
  /** Counters of the script, by their names in k6. */
  readonly counts: Readonly<Record<string, number>>;
  /** Begins one iteration of the script. It ends by its deadline. */
  iterate(onEnd: (ok: boolean, acknowledged: readonly (Entry & { readonly node: number })[]) => void): void;
}
