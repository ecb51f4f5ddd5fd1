/** Notes when the recovery from one fault only waits for the nodes of another. Pure. */
import type { Hold } from '../model/impact.ts';

/** The nodes that faults have taken out, by their positions. */
export interface Struck {
  /** By the fault whose recovery is measured. */
  readonly own: readonly number[];
  /** By other faults that are in force. */
  readonly down: readonly number[];
  /** By other faults that are healed, and not yet recovered from. */
  readonly returning: readonly number[];
}

/** One look at the cluster. */
export interface Look {
  readonly at: number;
  /** The positions of the nodes, without backing servers. */
  readonly nodes: readonly number[];
  readonly unready: readonly number[];
  /** The nodes that each say they lead, if all are ready. */
  readonly rivals?: readonly number[] | undefined;
  /** The shard that the rivals say they lead. */
  readonly shard?: string | undefined;
}

export class Holds {
  #holds: readonly Hold[] = [];
  /** The nodes without which the fault's own nodes were assumed unable to get ready. */
  #needed: readonly number[] = [];

  /** Returns the holds if the look has changed them. */
  note({ at, nodes, unready, rivals = [] }: Look, { own, down, returning }: Struck): readonly Hold[] | undefined {
    const before = this.#holds;
    const isOthers = (node: number) => down.includes(node) || (returning.includes(node) && !own.includes(node));
    const isRivalryOthers = rivals.length > 0 && rivals.filter((node) => !isOthers(node)).length <= 1;
    const isOwnPartDone = unready.length > 0 ? unready.every(isOthers) : isRivalryOthers;
    // Nodes that got ready without the others did not need them: they were slow by themselves.
    if (isOwnPartDone && this.#needed.length > 0 && this.#needed.every((node) => down.includes(node)))
      this.#holds = this.#holds.slice(0, -1);
    const lacksMajority = 2 * new Set(down).size >= nodes.length;
    const lacksServer = down.some((node) => !nodes.includes(node));
    const hurtsBystander = unready.some((node) => !isOthers(node) && !own.includes(node));
    const isBlocked = !isOwnPartDone && down.length > 0 && (lacksMajority || lacksServer || hurtsBystander);
    const last = this.#holds.at(-1);
    const wasHeld = last !== undefined && last.to === undefined;
    if (!isBlocked) this.#needed = [];
    else if (!wasHeld) this.#needed = down;
    if (isOwnPartDone || isBlocked) {
      if (!wasHeld) this.#holds = [...this.#holds, { from: at }];
    } else if (wasHeld) this.#holds = this.#holds.with(-1, { ...last, to: at });
    return this.#holds === before ? undefined : this.#holds;
  }
}
