/** What a search may try. `capabilities.ts` reads it from the manifest and the connection. */
import type { ParameterValues, SearchUpgrade, SystemManifest } from '../../api/system.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { Load } from './design.ts';

export interface Space {
  /** The numbers of nodes, the usual one first. */
  readonly sizes: readonly number[];
  /** The most nodes that faults may make of a cluster. */
  readonly nodesMax: number;
  readonly upgrades: readonly Required<SearchUpgrade>[];
  /** The nodes in each process. Faults strike processes. */
  readonly hostNodes: number;
  /**
   * The manifest's defaults with the values of `--set`. If `varied` does not list a default, its first value is used.
   */
  readonly parameters: ParameterValues;
  /** The values to try, by parameter. */
  readonly varied: Readonly<Record<string, readonly string[]>>;
  /** What the system offers, and claims to survive, with these parameters. */
  choices(parameters: ParameterValues): Choices;
}

export interface Choices {
  /** The one that the connection most likely offers comes first. */
  readonly workloads: readonly WorkloadChoice[];
  /** For a system without `connect`: the loads of its scenarios. */
  readonly scripts: readonly Load[];
  readonly faults: readonly FaultChoice[];
  /** Whether faults can wait for system calls here. */
  readonly hasCrashPoints: boolean;
  readonly hasLeader: boolean;
  /** The manifest's roles other than `leader`. */
  readonly roles: readonly string[];
  /** The groups that a fault can name. Empty if all members are nodes of one kind. */
  readonly groups: readonly GroupChoice[];
  readonly sidecars: readonly string[];
  /** It says which faults can meet on a node. */
  readonly manifest: Pick<SystemManifest, 'nodeFaults'>;
}

export interface GroupChoice {
  readonly name: string;
  readonly takesLoad: boolean;
  /** Whether its members say which of them leads. */
  readonly hasRoles: boolean;
  readonly size: number;
}

export interface WorkloadChoice {
  readonly name: string;
  /** The names for `mix`; both are empty until the connection's methods are known. */
  readonly writes: readonly string[];
  readonly reads: readonly string[];
  /** The most keys that are worth trying; 0 if their number cannot be chosen. */
  readonly keysMax: number;
  /** Default: 1. */
  readonly keysMin?: number;
  /** With fewer clients than this, its checker has nothing to judge. */
  readonly clientsMin: number;
  /** A kind that is in every mix, because the others only add to it. */
  readonly core?: string;
  /** It is set if the bugs that the workload finds are races, which need many operations and no fault. */
  readonly isRacy?: true;
  /** What a trial with faults has in place of the usual values. */
  readonly underFaults?: Pick<Load, 'keys' | 'clients' | 'mix'>;
  readonly hasValueSize: boolean;
}

export interface FaultChoice {
  readonly kind: FaultKind;
  /** The values of `as`. */
  readonly variants: readonly string[];
  readonly takesServers: boolean;
}
