import type { CoreLimits } from '../../services/graph/core/limits.ts';
import type { Letter } from '../../services/graph/core/messages.ts';
import type { Micros, NodeNumber, Plan, Scheduled, Target } from '../types.ts';

export interface GraphSetup {
  readonly limits: CoreLimits;
  /** By which the nodes' clocks differ, beside what the weather says: in turn none, so much ahead, and so much behind. */
  readonly skewUs: Micros;
  /** The interval at which a node announces its state to the others. */
  readonly helloUs: Micros;
  /** A client gives up waiting for a node after this long, and asks the next one. */
  readonly attemptUs: Micros;
  /** Share of the nodes' answers that never reach the client. */
  readonly answerLoss: number;
  /** Whether clients send the header `Graph-Sent`. */
  readonly sendsTime: boolean;
  /** Share of the transactions that a disk refuses, as a full one does. */
  readonly refusedWrites: number;
  /** Share of the nodes' greetings after which the relay passes on a message that no node may take. */
  readonly noise: number;
  /** Whether the disks begin with old removals, which the nodes forget during the run. */
  readonly hasPast: boolean;
}

/**
 * Elements below `GraphSetup`'s sessions belong to one client each, which does one thing after the other; all others are everybody's. Every write has a
 * value of its own: its place in the plan.
 */
export interface GraphOperation extends Scheduled {
  readonly type: 'put' | 'change' | 'remove' | 'read';
  readonly element: 'node' | 'edge';
  readonly id: string;
  readonly value: number;
  /** What a write has beside its value. `many` properties in a change, and a `long` text, must be refused. */
  readonly extra?: 'list' | 'unset' | 'many' | 'long' | 'created-once';
  /** The client that does it, whose operations come one after the other; null for one that does nothing else. */
  readonly session: number | null;
  /** The node that is asked first; later attempts go round. */
  readonly node: Target;
}

export type GraphPlan = Plan<GraphSetup, GraphOperation, never>;

/** A node sends it to the relay, which passes it on to all other nodes. */
export type GraphMessage = { readonly letter: Letter; readonly text: string; readonly sender: NodeNumber };

/** The changes that plant a bug in a run. */
export interface GraphVariation {
  /** When a node answers a client: once the change is on its disk, or as soon as it has begun to write. */
  readonly acknowledges?: 'stored' | 'begun';
  /** Whether nodes compare their states. */
  readonly compares?: boolean;
  /** Whether a node's clock goes on from the latest time that it has heard of. */
  readonly hears?: boolean;
  /** Whether removals are remembered. */
  readonly remembers?: boolean;
  /** Whether a replaced entry stays on the disk until its replacement is stored. */
  readonly keeps?: boolean;
}
