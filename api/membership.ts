/** The hooks by which the faults `add`, `remove` and `replace` change a running cluster. See `docs/reference/clusters.md`. */

/** `others` are the running members of the node's group, without the node. A hook talks to one of them. */
type Hook<Place, Plan, Answer> = (node: Place, plan: Plan, others: readonly [Place, ...Place[]]) => Answer;

/** A step of a change returns the commands to run, or does the work itself with a driver. */
type Step<Place, Plan, Command> = Hook<Place, Plan, readonly Command[] | Promise<unknown>>;

export interface Membership<Place, Plan, Command> {
  /** Asks the other members whether they count the node as one of them. It is the evidence that a change took place. */
  readonly isMember: Hook<Place, Plan, Promise<boolean>>;
  /** Announces a new node before its set-up and its start, as `etcdctl member add` does. */
  readonly beforeJoin?: Step<Place, Plan, Command>;
  /** Takes a new node in once it listens on its first port, as `CLUSTER MEET` does. */
  readonly join?: Step<Place, Plan, Command>;
  /** Takes a node out. Gameday stops the node afterwards, unless it has ended by itself. */
  readonly leave?: Step<Place, Plan, Command>;
  /** How long each hook may take, and `isMember` to show a change; 60 when absent. */
  readonly withinSeconds?: number;
}
