/** The hooks by which the faults `add`, `remove` and `replace` change a running cluster. See `docs/reference/clusters.md`. */

import type { MembershipFaultKind } from './faults.ts';

/** `others` are the running members of the node's group, without the node. A hook talks to one of them. */
type Hook<Place, Plan, Answer> = (node: Place, plan: Plan, others: readonly [Place, ...Place[]]) => Answer;

/** A step of a change returns the commands to run, or does the work itself with a driver. */
type Step<Place, Plan, Command> = Hook<Place, Plan, readonly Command[] | Promise<unknown>>;

export interface Membership<Place, Plan, Command> {
  /** Whether the others count the node as a member. */
  readonly isMember: Hook<Place, Plan, Promise<boolean>>;
  /** Announces a new node before it starts. */
  readonly beforeJoin?: Step<Place, Plan, Command>;
  /** Adds a new node once it listens. */
  readonly join?: Step<Place, Plan, Command>;
  /** Removes a node before Gameday stops it. */
  readonly leave?: Step<Place, Plan, Command>;
  /** The changes that the system supports: `add`, `remove`, `replace`. @defaultValue all */
  readonly faults?: readonly MembershipFaultKind[];
  /** The timeout for each hook. @defaultValue `60` */
  readonly withinSeconds?: number;
}
