import type { Observer } from '../../../kit/system.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { FaultRecord } from '../../model/record.ts';
import type { FaultParameters } from '../../model/scenario.ts';
import type { ClusterNode } from '../cluster/types.ts';

/** Undoes a fault. Called once; resolves when the cause is gone, which is before the system has recovered. */
export type Heal = () => Promise<void>;

/** What a fault has seen of its own effect. */
export type Finding = Pick<FaultRecord, 'effect' | 'noEffect' | 'deviation'>;

/** One injection, its target found. */
export interface Strike {
  /** Unique among what is in force at one time, e.g. `cut-2`; letters, digits and dashes. */
  readonly name: string;
  /** With groups: all nodes. With an observer: none. */
  readonly nodes: readonly ClusterNode[];
  /** Who is silenced, when the target is no node. */
  readonly observer?: Observer;
  /** Positions of the nodes that stay together, when the target was groups. */
  readonly groups?: readonly (readonly number[])[];
  readonly parameters: FaultParameters;
  /** Seed of the choices that are made while it is in force. */
  readonly seed: number;
  /** Aborted when the run is given up: an injection that still waits for something stops waiting. */
  readonly signal: AbortSignal;
  /** Call once the fault is applied, before it is verified: the recovery counts from here. At the latest when `inject` resolves. */
  struck(): void;
  /** Adds to the record of the injection. Each fault notes `effect` or `noEffect`, at the latest in its heal. */
  note(finding: Finding): void;
}

/** `available` is true, or the reason why this machine or this cluster cannot do it. */
export interface Fault {
  readonly kind: FaultKind;
  /** It strikes one node after the other, which takes seconds: `heal_after` counts from when it is in force everywhere. */
  readonly isGradual?: boolean;
  available(): true | string;
  /** Resolves when the fault is in force, which it has verified; rejects, with nothing left in force, when it is not. */
  inject(strike: Strike): Promise<Heal>;
}

export type Faults = Readonly<Record<FaultKind, Fault>>;
