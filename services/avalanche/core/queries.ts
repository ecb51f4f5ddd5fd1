import type { Graph } from './graph.ts';
import type { Outbox, Requests } from './outbox.ts';
import type { Id, Limits, Message, NodeIndex } from './types.ts';

interface Held {
  readonly from: NodeIndex;
  readonly poll: number;
  readonly tick: number;
}

/**
 * Answers the polls of others. A query about one vertex that cannot be voted on yet waits for it: its issuer may know a checkpoint or a parent
 * a moment earlier than this node, or a preference may be on its way to the disk. A "no" would cost its clients a further poll.
 */
export class Queries {
  readonly #limits: Limits;
  readonly #graph: Graph;
  readonly #requests: Requests;
  readonly #held = new Map<Id, Held[]>();
  /** The vertices in `#held` whose queries wait for a preference to become durable. */
  readonly #storing = new Set<Id>();
  /** Number of queries in `#held`, by the process that sent them. */
  readonly #counts = new Map<number, number>();
  readonly #hostNodes: number;
  /**
   * True if this core's nodes made different reports. No single answer is then true for all, so they vote for nothing.
   */
  isDivided = false;

  constructor(limits: Limits, graph: Graph, requests: Requests, hostNodes: number) {
    this.#limits = limits;
    this.#hostNodes = hostNodes;
    this.#graph = graph;
    this.#requests = requests;
  }

  take(from: NodeIndex, { poll, vertices }: Message & { type: 'query' }, tick: number, outbox: Outbox): void {
    const graph = this.#graph;
    const missing = vertices.filter((id) => graph.isMissing(id));
    const room = Math.max(0, this.#limits.namedVertices - this.#requests.countOf(from));
    outbox.want(missing.slice(0, room), from);
    const [id] = vertices;
    const isEarly = vertices.length === 1 && (!graph.isKnown(id!) || graph.isStoring(id!));
    if (isEarly && this.#count(from, 0) < this.#limits.heldQueries) {
      if (!this.#held.get(id!)?.push({ from, poll, tick })) this.#held.set(id!, [{ from, poll, tick }]);
      this.#count(from, 1);
      if (graph.isKnown(id!)) this.#storing.add(id!);
    } else outbox.send([from], { type: 'votes', poll, preferred: vertices.map((each) => this.votesOn(each)) });
  }

  votesOn(id: Id): number {
    return this.isDivided ? 0 : this.#graph.votes(id);
  }

  /** The vertex is here, with all below it. */
  attached(id: Id, outbox: Outbox): void {
    if (!this.#held.has(id)) return;
    if (this.#graph.isStoring(id)) this.#storing.add(id);
    else
      for (const { from, poll } of this.#release(id))
        outbox.send([from], { type: 'votes', poll, preferred: [this.votesOn(id)] });
  }

  /** A preference is durable. They become so in their order, so only the first vertices are looked at. */
  stored(outbox: Outbox): void {
    for (const id of this.#storing) {
      if (this.#graph.isStoring(id)) return;
      this.attached(id, outbox);
    }
  }

  /** Drops the queries about vertices that have not come since this tick. */
  forget(tick: number): void {
    for (const [id, [first]] of this.#held) if (first!.tick <= tick) this.#release(id);
  }

  #release(id: Id): readonly Held[] {
    const held = this.#held.get(id) ?? [];
    this.#held.delete(id);
    this.#storing.delete(id);
    for (const { from } of held) this.#count(from, -1);
    return held;
  }

  /** @returns the count of the node's process */
  #count(from: NodeIndex, change: number): number {
    const asker = Math.floor(from / this.#hostNodes);
    const count = (this.#counts.get(asker) ?? 0) + change;
    this.#counts.set(asker, count);
    return count;
  }
}
