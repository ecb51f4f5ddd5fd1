import type { CheckpointAttack, VoteAttack } from '../../services/avalanche/core/byzantine/misbehave.ts';
import type { Rules } from '../../services/avalanche/core/rules.ts';
import type {
  Certificate,
  ConsensusConfig,
  Height,
  Id,
  Message,
  NodeIndex,
  Report,
  Statement,
  Vertex,
} from '../../services/avalanche/core/types.ts';
import type { Micros, Plan, Scheduled } from '../types.ts';

/**
 * What the adversary's nodes answer in polls, beside the plain patterns. They see what every honest node prefers.
 * `hold`: whatever the asker prefers is right, so that it stays so and is accepted. `split`: what fewer honest nodes prefer than its rivals.
 * `divide`: one rival to half of the nodes, another to the others.
 */
export type AdaptivePolls = 'hold' | 'split' | 'divide';

/**
 * What they do about checkpoints, beside the plain patterns. `twins`: each runs twice, with one key, and either half of the honest nodes knows
 * one of the two (Bano and others, "Twins: BFT Systems Made Robust", 2021). `hostile`: they report what was accepted by nobody, propose the reports
 * that suit them, and vote for everything that there is.
 */
export type AdaptiveCheckpoints = 'twins' | 'hostile';

/**
 * What the adversary does to messages until everything is mended. `sides`: nothing passes between two halves of the honest nodes; `seasons`: only now
 * and then. `late`: ballots, and now and then all else, arrive when views are over. `ambush`: they come when it is too late for all but one. `siege`: each
 * honest node hears first what it shall prefer, so that a transaction may be accepted that a checkpoint can reverse. `steer`: the same, but the
 * adversary chooses when it has seen whom a poll asks, and needs no leader of its own; see `steering.ts`.
 */
export type Schedule = 'fair' | 'sides' | 'seasons' | 'late' | 'ambush' | 'siege' | 'steer';

export interface Adversary {
  /** The nodes that it owns, ascending. */
  readonly nodes: readonly NodeIndex[];
  readonly polls: VoteAttack | AdaptivePolls | null;
  readonly checkpoints: CheckpointAttack | AdaptiveCheckpoints | null;
  readonly schedule: Schedule;
  /** Its nodes are honest once everything is mended: a third or more would stop the others for ever. */
  readonly repents: boolean;
  /** Its nodes are in processes with honest ones, and misbehave there by plain patterns. Otherwise each has a core of its own. */
  readonly sharesCores?: boolean;
}

export interface AvalancheSetup {
  readonly core: Omit<ConsensusConfig, 'index' | 'nodes'>;
  /** Nodes in one process, which share a core, an archive and their fate. */
  readonly hostNodes: number;
  /** By the node's own clock. */
  readonly tickUs: Micros;
  /** A node writes down the state of its chain after so many checkpoints. */
  readonly snapshotHeights: number;
  /** A client looks so often whether the node that it asked still knows of its transaction. */
  readonly patienceUs: Micros;
  readonly adversary: Adversary | null;
}

/** A client asks a node for a transaction. Those that share a sequence of an account are rivals. */
export interface AvalancheOperation extends Scheduled {
  readonly account: number;
  readonly sequences: readonly number[];
  /** Tells rivals apart. The same transaction may be asked for again, also when it has long been final. */
  readonly payload: number;
  /** Among the honest processes that are up, modulo their number. */
  readonly nth: number;
  /** So many of the next honest processes have a client that waits for the transaction. */
  readonly watchers: number;
}

export type AvalanchePlan = Plan<AvalancheSetup, AvalancheOperation, never>;

/** What processes send each other. */
export type Letter =
  | { readonly type: 'statement'; readonly statement: Statement }
  | {
      readonly type: 'message';
      readonly from: NodeIndex;
      readonly senders?: readonly NodeIndex[];
      readonly message: Message;
    }
  | { readonly type: 'want'; readonly from: NodeIndex; readonly ids: readonly Id[] }
  | { readonly type: 'found'; readonly vertices: readonly Vertex[]; readonly reports: readonly Report[] }
  | { readonly type: 'wantCertificates'; readonly from: NodeIndex; readonly height: Height }
  | { readonly type: 'certificates'; readonly certificates: readonly Certificate[] };

/** What is different in a run with a planted bug. */
export interface AvalancheVariation {
  readonly rules?: Partial<Rules>;
  /** Whether a node that starts again is told what it had signed. */
  readonly remembers?: boolean;
  /** Units of stake that both thresholds of polls are too low. */
  readonly votesMissing?: number;
  /** Whether a snapshot is stored whatever `snapshotHeightMax` says. */
  readonly storesEverySnapshot?: boolean;
  /** Whether votes are sent although a certificate before them is not durable. */
  readonly votesEarly?: boolean;
  /** Whether a start reads the void parents of vertices. */
  readonly restoresParents?: boolean;
  /** An invariant that would notice the mistake before it does any harm. */
  readonly overlooks?: 'evidence' | 'quorum' | 'votes';
}
