/** The network between the members of a cluster. A backend provides it, and `faults/network/` decides which links a fault means. */

import type { LinkFaultKind, NetworkFaultKind } from '../../api/system.ts';
import type { Link } from '../model/links.ts';
import type { FaultParameters } from '../model/scenario.ts';

export type LinkKind = LinkFaultKind | NetworkFaultKind;

/** As the `from` of a link, this stands for the load, the probes and Prometheus. Only a partition has such links. */
export const CLIENTS = -1;

/** What happens to the traffic on some directed links. */
export interface LinkRule {
  /** Unique in a run. It has only letters, digits and dashes. */
  readonly name: string;
  readonly kind: LinkKind;
  readonly parameters: Pick<FaultParameters, 'delayMs' | 'jitterMs' | 'probability' | 'bytesPerSecond'>;
  readonly links: readonly Link[];
  /** The members that a partition takes away from the others, for a network that cannot cut single links. */
  readonly cutOff: readonly number[];
  readonly seed: number;
  /** Aborted when the run is interrupted. */
  readonly signal: AbortSignal;
}

/** What met a rule, as exactly as the network can tell. Traffic that a partition has dropped counts for no other rule. */
export type Counts =
  /** `gaps` has the members that started again, each with the time for which the rule did not hold for it. */
  | { readonly packets: number; readonly gaps?: readonly { readonly name: string; readonly ms: number }[] }
  /** From proxies. `bypass` describes a connection that went past them. */
  | { readonly hasTraffic: boolean; readonly wasHidden: boolean; readonly bypass?: string | undefined }
  /** From a network that cannot count: a sentence on what it knows instead. */
  | { readonly reported: string };

/** Removes a rule. Rejects if it did not hold all the time. After an interruption there may be no counts. */
export type Lift = () => Promise<Counts | undefined>;

export interface Network {
  /** The address at which another process can take the network over. */
  readonly controlUrl?: string | undefined;
  /** Returns the reason why this machine or cluster cannot have a kind of rule that its backend offers. */
  whyNot?(kind: LinkKind): string | undefined;
  /** Resolves when the rule is in force, beside all others. If it rejects, nothing of the rule is left. */
  set(rule: LinkRule): Promise<Lift>;
  /** Throws if the network itself has broken, which must not count against the system. */
  assertWorking?(): void;
}

/** Gives members new addresses under their old names, for the fault `failover`. */
export interface Moves {
  /**
   * Takes running members off their networks, so that no peer hears of it. Their addresses drop all packets until the run ends.
   * If it rejects, the members are on their networks.
   */
  detach(members: readonly number[]): Promise<Move>;
}

export interface Move {
  /** Puts the members back on their networks. Call it when they have stopped. */
  attach(): Promise<void>;
  /** Call it when they run again. Rejects unless all addresses are new. `packets` were dropped at the old ones. */
  verify(): Promise<{ readonly from: readonly string[]; readonly to: readonly string[]; readonly packets: number }>;
}
