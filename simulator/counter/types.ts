import type { DeltaLimits, Reply } from '../../services/counter/core/author.ts';
import type { Micros, NodeNumber, Plan, Scheduled, Target } from '../types.ts';

/** The same for all nodes. */
export interface CounterSetup {
  /** Whether an operation is acknowledged once it is in the stream, or once it is in the node's own journal. */
  readonly durability: 'stream' | 'journal';
  /** Idempotency keys that the replicated table keeps. */
  readonly keysMax: number;
  /** Whether the stream begins with a full table of keys, so that each new key displaces an old one. */
  readonly isTableFull: boolean;
  readonly delta: DeltaLimits;
  /** Counters that may wait for their hash. */
  readonly unhashedMax: number;
  /** The server's limit on a message. A node asks for it at each message, and gets one of these in turn. */
  readonly messageBytes: readonly number[];
  /** A snapshot is stored, and what is older than the one before deleted, after so many messages. */
  readonly snapshotMessages: number;
  /** The server knows the ids of messages for so long. */
  readonly duplicateWindowUs: Micros;
  /** After this long, a node resends unanswered messages and asks for missing entries. */
  readonly resendUs: Micros;
  /** A client gives up waiting for a node after this long. */
  readonly attemptUs: Micros;
  /** Share of the nodes' answers that never reach the client. */
  readonly answerLoss: number;
  /** Share of the messages that nobody can read once they are stored. */
  readonly unreadable: number;
  /** Share of the messages that the server does not store, and says so: its disk may be full. */
  readonly rejected: number;
  /** The share of publications of which a copy comes much later, as over a connection that its node has given up. */
  readonly straggling: number;
}

/** A client adds 4^`digit` to a counter, or subtracts it from one with an odd number: the value tells how often each operation was counted. */
export interface CounterOperation extends Scheduled {
  /** `reuse` adds with the idempotency key of another operation that was counted, and must be refused. */
  readonly type: 'add' | 'reuse' | 'read';
  readonly counter: number;
  /** Each digit below `TOP_DIGIT` is added once to a counter. 0 for a read. */
  readonly digit: number;
  /** The node that is asked first; later attempts go round. */
  readonly node: Target;
  /** With an idempotency key: repeated until it succeeds. */
  readonly idempotent: boolean;
}

/**
 * - `retire`: a node is taken for gone, and another one retires its actor.
 * - `leave`: a node is shut down in good order, and started again.
 * - `twin`: a second process joins under the number of a node, and ends. The node must start again.
 */
export type CounterAction = { readonly type: 'retire' | 'leave' | 'twin'; readonly node: Target };

export type CounterPlan = Plan<CounterSetup, CounterOperation, CounterAction>;

export type CounterMessage =
  | {
      readonly type: 'publish';
      readonly from: NodeNumber;
      readonly ticket: number;
      readonly subject: NodeNumber;
      readonly after: number;
      readonly id: string;
      readonly bytes: Uint8Array;
    }
  | { readonly type: 'reply'; readonly ticket: number; readonly reply: Reply }
  /** Everything after this sequence is wanted. */
  | { readonly type: 'follow'; readonly from: NodeNumber; readonly after: number }
  /** `last`: where the stream ended when this was sent. */
  | { readonly type: 'entry'; readonly sequence: number; readonly bytes: Uint8Array; readonly last: number }
  | { readonly type: 'end'; readonly last: number }
  | { readonly type: 'snapshot'; readonly bytes: Uint8Array }
  | { readonly type: 'store'; readonly sequence: number; readonly bytes: Uint8Array };

/** The changes that plant a bug in a run. Create a new variation for each run. */
export interface CounterVariation {
  /** Whether the server compares `after` with the end of the subject. */
  readonly compares?: boolean;
  /** Whether a node remembers which operations of its journal were counted. */
  readonly knowsJournal?: boolean;
  /** How many idempotency keys the replicas keep. */
  readonly keysMax?: number;
  /** When a node acknowledges: once the operation was applied, or as soon as it is under way. */
  readonly acknowledges?: 'applied' | 'published';
  /** Whether messages are put into the stream's order. */
  readonly sorts?: boolean;
}
