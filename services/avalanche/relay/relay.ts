import type { Id, Input, NodeIndex, Vertex } from '../core/types.ts';
import type { SealedVotes } from '../wire/envelope.ts';
import type { RelayParts } from './parts.ts';

/** A vertex that this process has passed on. */
interface Passed {
  readonly issuer: number;
  readonly tick: number;
  /** By process: how many more nodes it may vote for. */
  readonly room: Map<number, number>;
  /** Processes that have not voted. */
  readonly silent: Set<number>;
  votes: SealedVotes[];
}

/** A vertex that the core was asked about in the name of its issuer. */
interface Asked {
  readonly vertex: Id;
  readonly issuer: number;
  readonly relay: number;
  readonly tick: number;
}

/** The part of a group: its relay passes a vertex on, every member votes on it, and the relay brings the votes to the issuer in one message. */
export class Relay {
  readonly #parts: RelayParts;
  /** Both in the order in which they came. */
  readonly #passed = new Map<Id, Passed>();
  /** By the number of the poll, which is negative, unlike all that other processes send. */
  readonly #asked = new Map<number, Asked>();
  /** Those with votes that are not sent yet. */
  readonly #gathering = new Set<Id>();
  #poll = 0;
  #tick = 0;

  constructor(parts: RelayParts) {
    this.#parts = parts;
  }

  /** Whether a process may bring this one a vertex as its relay; it may be this process. */
  mayRelay(relay: number, { id, issuer }: Vertex): boolean {
    const { process, hostNodes, groups } = this.#parts;
    const from = Math.floor(issuer / hostNodes);
    return from !== process && groups.mayRelay(relay, id, from);
  }

  /** As the relay. @param vertex with valid signatures, from the process of its issuer */
  pass(vertex: Vertex): void {
    const { process, hostNodes, groups, isConnected, post } = this.#parts;
    const issuer = Math.floor(vertex.issuer / hostNodes);
    if (this.#passed.has(vertex.id)) return;
    const others = groups.othersFor(issuer, isConnected);
    const members = [process, ...others];
    const room = new Map(members.map((member) => [member, hostNodes]));
    this.#passed.set(vertex.id, { issuer, tick: this.#tick, room, silent: new Set(members), votes: [] });
    post({ type: 'relayed', vertex }, others);
  }

  /**
   * Builds the query that asks the core for its votes on a vertex.
   * @param relay the process that collects the votes; it may be this one
   */
  queryAbout({ id, issuer }: Vertex, relay: number): Input {
    const { hostNodes } = this.#parts;
    this.#poll -= 1;
    this.#asked.set(this.#poll, { vertex: id, issuer: Math.floor(issuer / hostNodes), relay, tick: this.#tick });
    return { type: 'message', from: issuer, message: { type: 'query', poll: this.#poll, vertices: [id] } };
  }

  /** Takes the answer of this process's nodes to a query from `queryAbout`. */
  answer(poll: number, voters: readonly NodeIndex[], preferred: number): void {
    const { process, seals, post } = this.#parts;
    const asked = this.#asked.get(poll);
    const seal = asked && seals.seal(asked.issuer, asked.vertex, { voters, preferred });
    if (asked === undefined || !seal) return;
    const votes = [{ voters, preferred, seal }];
    if (asked.relay === process) this.gather(process, asked.vertex, votes);
    else post({ type: 'vote', vertex: asked.vertex, votes }, [asked.relay]);
  }

  /** As the relay: takes the votes of a member. They go on when all have voted, or with the next tick. */
  gather(member: number, vertex: Id, votes: readonly SealedVotes[]): void {
    const passed = this.#passed.get(vertex);
    if (passed === undefined) return;
    for (const each of votes) {
      const room = (passed.room.get(member) ?? 0) - each.voters.length;
      if (room < 0) return;
      passed.room.set(member, room);
      passed.votes.push(each);
      this.#gathering.add(vertex);
    }
    passed.silent.delete(member);
    if (passed.silent.size === 0) this.#bring(vertex);
  }

  tick(): void {
    this.#tick += 1;
    for (const vertex of this.#gathering) this.#bring(vertex);
    for (const kept of [this.#passed, this.#asked] as Map<unknown, { readonly tick: number }>[])
      for (const [key, { tick }] of kept) {
        if (tick > this.#tick - this.#parts.pollTimeoutTicks) break;
        kept.delete(key);
      }
  }

  #bring(vertex: Id): void {
    if (!this.#gathering.delete(vertex)) return;
    const passed = this.#passed.get(vertex)!;
    this.#parts.post({ type: 'votes', vertex, votes: passed.votes }, [passed.issuer]);
    passed.votes = [];
  }
}
