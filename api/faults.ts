/** The kinds of faults, and how a manifest's nodes are told to misbehave. */

export const PROCESS_FAULTS = ['kill', 'pause', 'restart', 'upgrade'] as const;
export const LINK_FAULTS = ['partition', 'latency', 'bandwidth', 'reset', 'stall'] as const;
/** By the machine's own network stack, whatever the system is. */
export const NETWORK_FAULTS = ['packet_loss'] as const;
export const NODE_FAULTS = [
  'message_loss',
  'message_duplication',
  'message_reordering',
  'disk_full',
  'slow_fsync',
  'lying_fsync',
  'torn_write',
  'flipped_bit',
  'clock_skew',
  'misbehave',
] as const;
/** Faults that run one of the manifest's `operations` on a running node. */
export const OPERATOR_FAULTS = ['operate'] as const;
/** Faults that change the members of the cluster, through the manifest's `membership`. */
export const MEMBERSHIP_FAULTS = ['add', 'remove', 'replace'] as const;
/** Faults of the run's own monitoring. They work with every system. */
export const OBSERVATION_FAULTS = ['silence'] as const;
/** Whom `silence` may silence: the orchestrator's own metrics, or k6. */
export const OBSERVERS = ['orchestrator', 'load'] as const;
export type Observer = (typeof OBSERVERS)[number];
/** How a disk may lie about its fsyncs; see `NodeFaultSet`. */
export const FSYNC_LIES = ['skip', 'skip-some', 'skip-and-claim'] as const;
export type FsyncLie = (typeof FSYNC_LIES)[number];
export type ProcessFaultKind = (typeof PROCESS_FAULTS)[number];
export type LinkFaultKind = (typeof LINK_FAULTS)[number];
export type NetworkFaultKind = (typeof NETWORK_FAULTS)[number];
export type NodeFaultKind = (typeof NODE_FAULTS)[number];
export type OperatorFaultKind = (typeof OPERATOR_FAULTS)[number];
export type MembershipFaultKind = (typeof MEMBERSHIP_FAULTS)[number];
export type ObservationFaultKind = (typeof OBSERVATION_FAULTS)[number];
export type FaultKind =
  | ProcessFaultKind
  | LinkFaultKind
  | NetworkFaultKind
  | 'failover'
  | NodeFaultKind
  | OperatorFaultKind
  | MembershipFaultKind
  | ObservationFaultKind
  | 'spike';

/** Everything that one node is told to do wrong, at once; `{}` is a healthy node. Shares are in [0, 1]. */
export interface NodeFaultSet {
  readonly disk?: {
    /** Every write fails with ENOSPC. */
    readonly full?: boolean;
    readonly slow_fsync_ms?: number;
    /** Share of the fsyncs that are slow; 1 when absent. */
    readonly slow_fsync_probability?: number;
    /**
     * An fsync returns at once, and what it should have made durable is lost with the process. `skip` (as true) counts as no fsync
     * at all, `skip-some` lies every second time, `skip-and-claim` is counted as if it had been made.
     */
    readonly lie_about_fsync?: boolean | 'skip' | 'skip-some' | 'skip-and-claim';
    /** The next record is cut in the middle of its write, and the process dies of it. */
    readonly torn_write?: boolean;
    /** One bit of the log or the snapshot changes on disk. */
    readonly flip_bit?: boolean;
  };
  readonly clock?: { readonly skew_ms?: number; readonly rate?: number };
  readonly messages?: {
    readonly loss?: number;
    readonly duplicate?: number;
    readonly reorder?: number;
    /** Positions of the nodes to which messages suffer; all when absent. */
    readonly to?: readonly number[];
  };
  /** Names from `SystemManifest.nodeFaults.misbehaviours`. */
  readonly misbehaviour?: readonly string[];
  /** The share of a process's hosted nodes that misbehaves; all when absent. */
  readonly hosting?: { readonly misbehaving_share?: number };
}

/** How a system's nodes are told to misbehave, once they were started with `ClusterPlan.faultToken`. */
export interface NodeFaults {
  /** The fault kinds that they implement. @see `docs/reference/faults.md` */
  readonly kinds: readonly NodeFaultKind[];
  /** Names for the fault `misbehave`. */
  readonly misbehaviours: readonly string[];
  /** Replaces a node's active faults. @remarks It rejects, with the reason, if the node refuses them. */
  apply(nodeUrl: string, token: string, set: NodeFaultSet): Promise<void>;
  /** Returns a node's active faults. */
  read(nodeUrl: string, token: string): Promise<NodeFaultSet>;
}
