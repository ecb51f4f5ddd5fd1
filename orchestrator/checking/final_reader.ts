/** The interface of a model's final reads. A new one is a file beside this one and a line in `stage.ts`. */
import type { Claims, SystemCheckers } from '../../api/system.ts';
import type { History, NodeEntries, Operation } from '../../checkers/index.ts';
import type { ReadNode } from './final_reads.ts';
import type { ReplicaWatch, Terms } from './replicas/watch.ts';

/** Reads what the system holds after the load. Rejects, with the reason, if that cannot be told. */
export type FinalReader = (input: FinalReaderInput) => Promise<FinalReads>;

export interface FinalReaderInput {
  /** The operations of the clients. */
  readonly history: History;
  readonly checkers: SystemCheckers;
  readonly claims: Claims;
  /** The nodes, without those that a fault has removed permanently. */
  readonly nodes: readonly ReadNode[];
  /** The number of nodes that are members in the end, with those that a fault has taken out. Default: that of `nodes`. */
  readonly memberCount?: number;
  /** The logs or queues to read. Default: all of the history. */
  readonly names?: ReadonlySet<string>;
  readonly runDirectory: string;
  /** True if the nodes were not started for this run. They may then hold what its load did not write. */
  readonly ranBefore: boolean;
  /** The name of the load's ready-made workload, if it has one. */
  readonly workload?: string | undefined;
  /** How long to wait for nodes that are behind. */
  readonly equalWithinMs: number;
  /** The conditions under which the replicas must converge. */
  readonly terms: Terms;
  readonly signal: AbortSignal;
}

export interface FinalReads {
  /** The final reads, which the stage stores and adds to the history. Their process is `FINAL_READER`. */
  readonly operations: Iterable<Operation>;
  /** The entries of each node that differs. Only a model with entries has them. */
  readonly states?: readonly NodeEntries[];
  /** Keeps reading until the entries of the nodes agree. It is absent unless every node is read. */
  readonly watch?: Pick<ReplicaWatch<NodeEntries>, 'settle'> | undefined;
  /** Without `watch`: reads the entries of each node that answers. */
  readEach?(): Promise<readonly NodeEntries[]>;
  /** A clause that says where the reads were made: `read at node 1 (the leader)`. */
  readonly text?: string | undefined;
  /** In a system with shards: those of the load whose nodes are known. Replicas are compared within each. */
  readonly shards?: readonly WatchedShard[];
  /** See `CheckersRecord.ownKeys`. */
  readonly ownKeys?: Readonly<Record<string, number>> | undefined;
}

/** One shard, as a cluster of its own. */
export interface Shard {
  readonly name: string;
  /** The nodes that hold it, without those that a fault has removed permanently. */
  readonly nodes: readonly ReadNode[];
  /** The role of each node in this shard, by its index. */
  roles(): Promise<readonly (string | null)[]>;
  readonly terms: Terms;
}

export interface WatchedShard extends Shard {
  /** Absent unless the entries of each replica were read. */
  readonly watch?: Pick<ReplicaWatch<NodeEntries>, 'settle'> | undefined;
}
