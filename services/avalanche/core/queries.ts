import type { Graph } from './graph.ts';
import type { Outbox, Requests } from './outbox.ts';
import type { Id, Limits, Message, NodeIndex } from './types.ts';
import type { Voter } from './voter/voter.ts';

interface Held {
  readonly from: NodeIndex;
  readonly poll: number;
  readonly tick: number;
}

/**
 * Answers the polls of others. A query about one vertex that cannot be voted on yet waits for it: its issuer may know a checkpoint or a parent
 * a moment earlier than this node, or a lock may be on its way to the disk. A "no" would cost its clients a further poll.
 */
export class Queries {
  readonly #limits: Limits;
  readonly #graph: Graph;
  readonly #voter: Voter;
  readonly #requests: Requests;
  readonly #held = new Map<Id, Held[]>();
  /** Number of queries in `#held`, by the process that sent them. */
  readonly #counts = new Map<number, number>();
  readonly #hostNodes: number;

  constructor(limits: Limits, graph: Graph, voter: Voter, requests: Requests, hostNodes: number) {
    this.#limits = limits;
    this.#hostNodes = hostNodes;
    this.#graph = graph;
    this.#voter = voter;
    this.#requests = requests;
  }

  take(from: NodeIndex, { poll, vertices }: Message & { type: 'query' }, tick: number, outbox: Outbox): void {
    const graph = this.#graph;
    const missing = vertices.filter((id) => graph.isMissing(id));
    const room = Math.max(0, this.#limits.namedVertices - this.#requests.countOf(from));
    outbox.want(missing.slice(0, room), from);
    const [id] = vertices;
    const isEarly = vertices.length === 1 && (!graph.isKnown(id!) || this.#voter.isStoring(id!));
    if (isEarly && this.#count(from, 0) < this.#limits.heldQueries) {
      if (!this.#held.get(id!)?.push({ from, poll, tick })) this.#held.set(id!, [{ from, poll, tick }]);
      this.#count(from, 1);
    } else
      outbox.vote(
        from,
        poll,
        vertices.map((each) => this.#voter.votesOn(each)),
      );
  }

  /** The vertex is attached, or a lock in it is durable. */
  answer(id: Id, outbox: Outbox): void {
    if (!this.#held.has(id) || this.#voter.isStoring(id)) return;
    for (const { from, poll } of this.#release(id)) outbox.vote(from, poll, [this.#voter.votesOn(id)]);
  }

  /** Drops the queries about vertices that have not come since this tick. */
  forget(tick: number): void {
    for (const [id, [first]] of this.#held) if (first!.tick <= tick) this.#release(id);
  }

  #release(id: Id): readonly Held[] {
    const held = this.#held.get(id) ?? [];
    this.#held.delete(id);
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
