import type { Prng } from '../../../basics/prng.ts';
import type { Chain } from './chain.ts';
import type { Candidate, Conflicts } from './conflicts.ts';
import { consensusRules, type Rules } from './rules.ts';
import type { Height, Id, Limits, NodeIndex, Report, Transaction, TransactionPlace, Vertex } from './types.ts';

/** Vertices of one issuer that wait to be decided; an honest one has no more. Further ones are ignored until a report shows them. */
export const VERTICES_OF_ISSUER_MAX = 512;
/**
 * Maximum number of vertices per issuer that this node votes on. It exceeds `VERTICES_OF_ISSUER_MAX` because other
 * nodes may build on more vertices than this node would take by itself.
 */
export const VERTICES_VOTED_MAX = 4 * VERTICES_OF_ISSUER_MAX;

/** A vertex whose parents are known. */
interface Attached {
  readonly vertex: Vertex;
  /** Its transactions and everything below it are preferred. */
  isVirtuous: boolean;
  /** One bit for each preferred transaction, valid for a value of `Conflicts.changes`. */
  votes: number;
  votesOf: number;
}

/** The vertices under way: those that are attached, parents first, and those that wait for their parents. */
export class Graph {
  readonly #limits: Limits;
  readonly #rules: Rules;
  readonly #chain: Chain;
  readonly #conflicts: Conflicts;
  readonly #attached = new Map<Id, Attached>();
  readonly #waiting = new Map<Id, Vertex>();
  /**
   * Vertices beyond `verticesVoted`, which are here only because reports of others show them. This node neither votes on them nor shows them.
   * Otherwise an issuer with different vertices for each node could make reports of honest nodes grow without end.
   */
  readonly #guests = new Set<Id>();
  /** How many there are of each issuer, without guests. */
  readonly #issued = new Map<NodeIndex, number>();
  /** Vertices that are known to be void, by the height at which that was seen: as parents they block no vertex. */
  readonly #void = new Map<Id, Height>();
  /** For a vertex that is not here: those that wait for it. */
  readonly #children = new Map<Id, Id[]>();
  /** Virtuous vertices without virtuous children. */
  readonly #frontier = new Set<Id>();
  /** `Conflicts.changes` when virtue was last looked at. */
  #seen = 0;

  constructor(limits: Limits, chain: Chain, conflicts: Conflicts, rules = consensusRules) {
    this.#rules = rules;
    this.#limits = limits;
    this.#chain = chain;
    this.#conflicts = conflicts;
  }

  get size(): number {
    return this.#attached.size + this.#waiting.size;
  }

  /** Attached or waiting. */
  get(id: Id): Vertex | undefined {
    return this.#attached.get(id)?.vertex ?? this.#waiting.get(id);
  }

  /** Whether it is here with all that is below it, and votes on it count. */
  isAttached(id: Id): boolean {
    return this.#attached.has(id);
  }

  /**
   * One bit for each of its transactions: whether it is preferred. It is 0 while something below the vertex is missing,
   * and for an old vertex or a guest: what these votes accept must be in a report before the vertex is void.
   */
  votes(id: Id): number {
    const attached = this.#attached.get(id);
    if (attached === undefined || !this.isRecent(attached.vertex)) return 0;
    if (this.#guests.has(id) && !this.#rules.votesOnGuests) return 0;
    if (attached.votesOf !== this.#conflicts.changes) {
      attached.votesOf = this.#conflicts.changes;
      attached.votes = 0;
      const { transactions } = attached.vertex;
      for (let bit = 0; bit < transactions.length; bit++) {
        const candidate = this.#conflicts.get(transactions[bit]!.id);
        if (candidate?.isPreferred === true && candidate.isStored) attached.votes |= 1 << bit;
      }
    }
    return attached.votes;
  }

  /** Whether a vote on it will change as soon as a preference is durable. */
  isStoring(id: Id): boolean {
    const transactions = this.#attached.get(id)?.vertex.transactions ?? [];
    return transactions.some((each) => this.#conflicts.get(each.id)?.isStored === false);
  }

  /** A vertex is settled or void, and need not come. */
  pass(id: Id): void {
    this.#void.set(id, this.#chain.height);
  }

  /** Whether nothing of it has come here. */
  isMissing(id: Id): boolean {
    return !this.isKnown(id) && !this.#waiting.has(id);
  }

  /** Vertices of an issuer that are not settled, without guests. */
  countOf(issuer: NodeIndex): number {
    return this.#issued.get(issuer) ?? 0;
  }

  /** Whether some issuer has as many vertices here as it may. Only checkpoints make room for more. */
  hasFullIssuer(): boolean {
    for (const count of this.#issued.values()) if (count >= this.#limits.verticesOfIssuer) return true;
    return false;
  }

  /** Whether further vertices of this issuer are guests until a checkpoint speaks of them. */
  isCrowdedBy(issuer: NodeIndex): boolean {
    return this.countOf(issuer) >= this.#limits.verticesVoted;
  }

  /** Whether this vertex and all below it have come here. */
  isKnown(id: Id): boolean {
    return this.#attached.has(id) || this.#chain.isSettled(id) || this.#void.has(id);
  }

  /** Parents that are not here, of those that wait. */
  missing(): Id[] {
    return [...this.#children.keys()].filter((id) => !this.#waiting.has(id));
  }

  /** The open transactions that a report shows. */
  shownBy({ tips, loose }: Report): Candidate[] {
    const below = this.#upTo(tips);
    const transactions = [...below].flatMap((id) => this.#attached.get(id)?.vertex.transactions ?? []);
    for (const { vertex, index } of loose)
      transactions.push(...(this.#attached.get(vertex)?.vertex.transactions.slice(index, index + 1) ?? []));
    return transactions.flatMap(({ id }) => this.#conflicts.get(id) ?? []);
  }

  /**
   * Takes a vertex that is not here yet.
   * @param isVoted never a guest: this node has preferred something in it
   * @returns those that are attached by it, parents first; none while it waits
   */
  add(vertex: Vertex, isVoted = false): Vertex[] {
    this.#waiting.set(vertex.id, vertex);
    if (!isVoted && this.isCrowdedBy(vertex.issuer)) {
      this.#guests.add(vertex.id);
      this.#conflicts.leftOut();
    } else if (!this.#chain.isVoid(vertex)) this.#count(vertex);
    const attached: Vertex[] = [];
    const ahead = [vertex.id];
    for (let id = ahead.pop(); id !== undefined; id = ahead.pop()) {
      const next = this.#waiting.get(id);
      if (next === undefined) continue;
      if (this.#chain.isVoid(next)) {
        this.#waiting.delete(id);
        this.#void.set(id, this.#chain.height);
      } else if (this.#attach(next)) attached.push(next);
      else continue;
      ahead.push(...(this.#children.get(id) ?? []));
      this.#children.delete(id);
    }
    return attached;
  }

  /** Vertices of the virtuous frontier, as many as a vertex may have as parents. */
  parents(random: Prng): Id[] {
    const tips = this.tips();
    for (let i = 0; i < Math.min(this.#limits.parents, tips.length - 1); i++) {
      const j = random.integer(i, tips.length);
      [tips[i], tips[j]] = [tips[j]!, tips[i]!];
    }
    return tips.slice(0, this.#limits.parents);
  }

  /** The virtuous frontier: everything in these vertices and below them is preferred. */
  tips(): Id[] {
    this.#refresh();
    return [...this.#frontier];
  }

  /** Preferred transactions that no virtuous vertex holds, in the order in which they came, each at one place. */
  loose(): Map<Candidate, TransactionPlace> {
    this.#refresh();
    const held = new Set<Candidate>();
    const places = new Map<Candidate, TransactionPlace>();
    if ([...this.#attached.values()].every(({ isVirtuous }) => isVirtuous)) return places;
    for (const { vertex, isVirtuous } of this.#attached.values()) {
      if (this.#guests.has(vertex.id)) continue;
      for (const [index, { id }] of vertex.transactions.entries()) {
        const candidate = this.#conflicts.get(id);
        if (candidate?.isPreferred !== true) continue;
        if (isVirtuous) held.add(candidate);
        else if (!places.has(candidate)) places.set(candidate, { vertex: vertex.id, index });
      }
    }
    for (const candidate of held) places.delete(candidate);
    return places;
  }

  /**
   * A checkpoint is known: forgets vertices that are settled or void, with transactions that are in no other vertex, and tries waiting vertices again.
   * @param reports of the checkpoint: what they show all nodes have, and vote on from now on
   * @returns vertices that are attached by this, and the undecided transactions that it has forgotten
   */
  settle(reports: readonly Report[]): { readonly attached: Vertex[]; readonly orphans: Transaction[] } {
    const { height } = this.#chain;
    for (const [id, since] of this.#void) if (since <= height - this.#limits.vertexHeights) this.#void.delete(id);
    for (const { vertex } of this.#attached.values())
      if (this.#chain.isSettled(vertex.id)) this.#attached.delete(vertex.id);
      else if (this.#chain.isVoid(vertex)) {
        this.#attached.delete(vertex.id);
        this.#void.set(vertex.id, height);
      }
    for (const id of this.#guests) if (!this.#attached.has(id)) this.#guests.delete(id);
    const welcome = this.#welcome(reports);
    const voted = [...this.#attached.values()].flatMap(({ vertex }) => (this.#guests.has(vertex.id) ? [] : [vertex]));
    const held = new Set(voted.flatMap(({ transactions }) => transactions.map(({ id }) => id)));
    const orphans = [...this.#conflicts.values()].filter(({ transaction }) => !held.has(transaction.id));
    for (const candidate of orphans) this.#conflicts.remove(candidate);
    const waiting = [...this.#waiting.values()].filter(({ id }) => !this.#chain.isSettled(id));
    this.#waiting.clear();
    this.#children.clear();
    this.#issued.clear();
    for (const vertex of voted) this.#count(vertex);
    this.#seen = -1;
    return {
      attached: [...welcome, ...waiting.flatMap((vertex) => this.add(vertex))],
      orphans: orphans.map(({ transaction }) => transaction),
    };
  }

  /** Votes on what the reports show from now on. @returns those that were guests */
  #welcome(reports: readonly Report[]): Vertex[] {
    if (this.#guests.size === 0) return [];
    const shown = this.#upTo(reports.flatMap(({ tips, loose }) => [...tips, ...loose.map(({ vertex }) => vertex)]));
    const welcome = [...this.#attached.values()].filter(
      ({ vertex: { id } }) => shown.has(id) && this.#guests.delete(id),
    );
    for (const attached of welcome) {
      this.#nominate(attached.vertex);
      attached.votesOf = -1;
    }
    return welcome.map(({ vertex }) => vertex);
  }

  /** These and all below them that are not settled. */
  #upTo(ids: readonly Id[]): Set<Id> {
    const below = new Set(ids);
    // Grows while it is walked through.
    for (const id of below) for (const parent of this.#attached.get(id)?.vertex.parents ?? []) below.add(parent);
    return below;
  }

  /** Its transactions are asked about from now on. */
  #nominate({ id, height, transactions }: Vertex): void {
    for (const [index, transaction] of transactions.entries()) {
      if (this.#chain.stateOf(transaction) !== 'open') continue;
      const candidate = this.#conflicts.get(transaction.id) ?? this.#conflicts.add(transaction);
      if (candidate.place !== null && candidate.place.height >= height) continue;
      // Votes on this vertex bind for longer than the earlier one lasts, so this one must not be a guest after a start.
      if (candidate.place !== null && this.#rules.storesLaterPlaces) this.#conflicts.storeIfDoubtful(candidate);
      candidate.place = { vertex: id, index, height };
    }
  }

  #count({ issuer }: Vertex): void {
    this.#issued.set(issuer, this.countOf(issuer) + 1);
  }

  /** @returns whether its parents are known and its transactions within reach */
  #attach(vertex: Vertex): boolean {
    const missing = vertex.parents.filter((id) => !this.isKnown(id));
    for (const parent of missing) {
      const children = this.#children.get(parent);
      if (children === undefined) this.#children.set(parent, [vertex.id]);
      else if (!children.includes(vertex.id)) children.push(vertex.id);
    }
    // This node may be behind: the next checkpoint shows.
    const isPremature =
      vertex.height > this.#chain.height ||
      vertex.transactions.some((each) => this.#chain.stateOf(each) === 'premature');
    if (missing.length > 0 || isPremature) return false;
    this.#waiting.delete(vertex.id);
    if (!this.#guests.has(vertex.id)) this.#nominate(vertex);
    const attached: Attached = { vertex, isVirtuous: false, votes: 0, votesOf: -1 };
    this.#attached.set(vertex.id, attached);
    if (this.#seen === this.#conflicts.changes) this.#judge(attached);
    return true;
  }

  /** Whether votes on it count, and others may build on it. */
  isRecent({ height }: Vertex): boolean {
    return height > this.#chain.height - this.#limits.votingHeights;
  }

  /** Looks at the virtue of all, if a preference has changed. */
  #refresh(): void {
    if (this.#seen === this.#conflicts.changes) return;
    this.#seen = this.#conflicts.changes;
    this.#frontier.clear();
    for (const attached of this.#attached.values()) this.#judge(attached);
  }

  #judge(attached: Attached): void {
    const { id, parents, transactions } = attached.vertex;
    attached.isVirtuous =
      !this.#guests.has(id) &&
      this.isRecent(attached.vertex) &&
      // One that is no candidate has been decided and blocks no vertex.
      transactions.every((transaction) => this.#conflicts.get(transaction.id)?.isPreferred !== false) &&
      parents.every((parent) => this.#attached.get(parent)?.isVirtuous !== false);
    if (!attached.isVirtuous) return;
    for (const parent of parents) this.#frontier.delete(parent);
    this.#frontier.add(id);
  }
}
