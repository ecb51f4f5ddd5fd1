import type { Prng } from '../../basics/prng.ts';
import type { Rules } from '../../services/kv/core/raft/rules.ts';
import type { NodeId, RaftConfig, Restored } from '../../services/kv/core/raft/types.ts';
import type { StoreLimits } from '../../services/kv/core/store/limits.ts';
import type { Core } from '../../services/kv/driver/engine.ts';
import type { Micros, Plan, Scheduled, Target } from '../types.ts';

/** How the simulated cluster is configured; the same for all nodes. */
export interface KvSetup {
  readonly raft: Omit<RaftConfig, 'id' | 'incarnation' | 'membership'>;
  /** A tick of Raft's, by the node's own clock. */
  readonly tickUs: Micros;
  /** Inputs gather in the engine for so long before the core sees them (one turn of the event loop). */
  readonly turnUs: Micros;
  /** A node takes a snapshot after so many entries. */
  readonly snapshotEntries: number;
  /** A segment of the log that has so many records is followed by a new one. */
  readonly segmentRecords: number;
  /** Idempotency keys that the replicated table keeps. */
  readonly rememberedMax: number;
  readonly store: StoreLimits;
  /** Bytes of entries in one group commit. */
  readonly groupBytes: number;
  /** Bytes in one chunk of a snapshot that the store writes. */
  readonly storeChunkBytes: number;
  /** Bytes of a snapshot that a node reads at once, wherever its rows end. */
  readonly readBytes: number;
  /** Whether a node makes the answers to the writes of all nodes, so that each is checked, or only its own, as the product does. */
  readonly answersAll: boolean;
  /** The date of the run, in milliseconds since 1970. */
  readonly epochMs: number;
  /** The share of the operator's rounds in which it gives an order that must be refused, or must do no harm. */
  readonly mistakeShare: number;
  /** A client gives up waiting for a node after this long, and asks another one if the request has an idempotency key. */
  readonly attemptUs: Micros;
  /** Share of the nodes' answers that never reach the client. */
  readonly answerLoss: number;
  /** A lost connection is noticed: what cannot be sent is refused at once. */
  readonly connectionsBreak: boolean;
}

/** One request of a client: an entry of the store is a register. Values are unique in a run. */
export interface KvOperation extends Scheduled {
  readonly type: 'create' | 'update' | 'delete' | 'read';
  /** Which entry. */
  readonly register: number;
  /** The value to write; null for `delete`, `read`, and an update that only renames. */
  readonly value: string | null;
  /** The key to write. Without it, a create takes the name of its register, and an update keeps the key. */
  readonly key?: string;
  /** Whether it takes the idempotency key of the request before it. The one that is committed second must be refused. */
  readonly reusesKey?: boolean;
  /** The node that is asked first; later attempts go round. */
  readonly node: Target;
  /** With an idempotency key: repeated after a time-out until it succeeds. Reads always are. */
  readonly idempotent: boolean;
}

/** An action of the operator. */
export type KvAction =
  | { readonly type: 'transfer'; readonly to: Target }
  | { readonly type: 'snapshot'; readonly node: Target }
  | { readonly type: 'forceSnapshot'; readonly to: Target }
  /** A new node joins as a learner and becomes a voter. */
  | { readonly type: 'grow' }
  /** A new node joins as a learner, moves to another address, and is removed again. */
  | { readonly type: 'visit' }
  /** A voter leaves; never the last three. */
  | { readonly type: 'shrink'; readonly node: Target }
  /** A new node takes the place of a voter, in one change of voters. */
  | { readonly type: 'replace'; readonly node: Target }
  /** As many new nodes as there are voters take the places of all of them at once. */
  | { readonly type: 'replaceAll' };

export type KvPlan = Plan<KvSetup, KvOperation, KvAction>;

export interface CoreParts {
  readonly config: RaftConfig;
  readonly restored: Restored | null;
  readonly random: Prng;
  /** Raft's own, with `KvVariation.rules` over them. */
  readonly rules: Rules;
}

/** The changes that plant a bug in a run. An omitted member means the production behaviour. */
export interface KvVariation {
  /** Rules of Raft that are replaced. */
  readonly rules?: Partial<Rules>;
  /** Wraps the core of one start of one node; default `new Raft(…)`. */
  readonly makeCore?: (parts: CoreParts) => Core;
  /** Changes a command before the store applies it. */
  readonly command?: (data: Uint8Array) => Uint8Array;
  /** When the outputs that wait for the disk are released: `synced` is correct; `written` is when the write begins. */
  readonly release?: 'synced' | 'written';
  /** Changes what a node finds at a restart. */
  readonly restored?: (restored: Restored | null, node: NodeId) => Restored | null;
  /** A node that lost its data: `replaced` under a new id by a change of membership; `sameId` starts empty under the old one. */
  readonly afterLoss?: 'replaced' | 'sameId';
}
