/** The checkers' results in `run.json`. The results of the checkers of histories have the types of their library. */
import type { Claims, ParameterValues, SystemCheckers } from '../../api/system.ts';
import type {
  ClockStep,
  DurabilityResult,
  LinearizabilityResult,
  Occurrences,
  ReadsResult,
} from '../../checkers/index.ts';

/** The name of a checker in `inputs/checkers/list.ts`. */
export type CheckerName = string;

/** `record.checkers` in run.json: null for a checker that did not run. */
export interface CheckersRecord {
  /** The consistency model from the system's manifest, which selects the checkers. */
  readonly model: SystemCheckers['model'];
  /** The manifest's `claims` for the run's parameters. Absent if it has none. */
  readonly claims?: Claims;
  readonly history: {
    readonly operations: number;
    /** How many of the operations are not the load's: those of the reader at each node, and the final reads. Absent in older records. */
    readonly besideLoad?: { readonly readers: number; readonly finalReads: number };
    readonly files: number;
    /** The number of files whose last line was cut off because the writer was killed. */
    readonly truncatedLines: number;
    readonly clockSteps: readonly ClockStep[];
  };
  /** For a system with `connect`: a clause that says whose entries were judged, and what the other nodes held. */
  readonly finalReads?: string;
  /** With `routes`, if each node returned only its own entries: how many of the load's keys it had, by its index. */
  readonly ownKeys?: Readonly<Record<string, number>>;
  readonly linearizability: LinearizabilityResult | null;
  /** Absent where reads are linearizable. */
  readonly reads?: ReadsResult | null;
  readonly durability: DurabilityResult | null;
  readonly states: StateComparison | null;
  /** Absent in models without entries, and in the records of older versions. */
  readonly convergence?: ConvergenceResult | null;
  /** Absent unless the manifest has `ownCheckers`. */
  readonly own?: OwnCheckersResult | null;
}

export interface NodeState {
  /** The index of the node. */
  readonly node: number;
  /** The index of the last applied entry of the log. */
  readonly index: number;
  readonly hash: string;
}

export interface StateComparison {
  readonly result: 'equal' | 'different' | 'not comparable';
  /** The log index at which all nodes were compared; null if their indices differ. */
  readonly index: number | null;
  /** The number of different hashes at that index; null when they are not comparable. */
  readonly distinct: number | null;
  /** Nodes that differ from the most common hash; all of them when no hash is the most common. */
  readonly odd: readonly number[];
  readonly states: readonly NodeState[];
  /** One sentence that explains the result. */
  readonly reason: string;
  readonly writes?: DifferingWrites;
}

/** The clients' writes in which replicas differ. Absent if the replicas' entries do not show them, and in older records. */
export interface DifferingWrites {
  readonly count: number;
  /** The nodes that lack acknowledged writes. If none does, the writes are those whose values only some nodes hold. */
  readonly lacking: readonly number[];
  /** Whether there may be more, because a later write to an entry hides the earlier ones. */
  readonly isLowerBound: boolean;
  readonly occurrences: Occurrences;
}

/** Whether the replicas came to hold the same after the load. */
export interface ConvergenceResult {
  readonly converged: boolean;
  /** Set if the nodes differ at the same applied index, so that waiting longer would not have helped. */
  readonly hasDiverged?: true;
  /** The nodes that were compared. */
  readonly nodes: readonly number[];
  /** The nodes that differ from the leader, or else from the largest group; all of them if there is neither. */
  readonly odd: readonly number[];
  /** One sentence that explains the result. */
  readonly reason: string;
  /** The number of entries in which they differ, if entries were compared. `differences` describes the first. */
  readonly differentEntries: number;
  readonly differences: readonly string[];
  readonly writes?: DifferingWrites;
}

/** Tells a thread where to find a manifest's `ownCheckers`. */
export interface OwnCheckersSource {
  /** The manifest's file, absolute. */
  readonly file: string;
  readonly names: readonly string[];
  readonly parameters: ParameterValues;
  /** The time limit of each checker. The default is 60 s. */
  readonly withinMs?: number;
}

export interface OwnCheck {
  readonly name: string;
  /** The number of its findings, of which `findings` are the first. */
  readonly count: number;
  readonly findings: readonly string[];
  /** Why the checker has no result. */
  readonly problem?: string;
}

/** The results of the manifest's `ownCheckers`. */
export interface OwnCheckersResult {
  readonly operations: number;
  readonly seconds: number;
  readonly checks: readonly OwnCheck[];
  /** The clients' operations that the findings name. */
  readonly occurrences?: Occurrences;
}
