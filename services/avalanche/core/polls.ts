import type { Candidate, Candidates } from './candidates.ts';
import type { Outbox } from './outbox.ts';
import type { Thresholds } from './parameters.ts';
import type { ConsensusConfig, Id, NodeIndex, TransactionPlace, Vertex } from './types.ts';

/** A transaction in a poll, and where the answers have it. */
interface Question {
  readonly candidate: Candidate;
  /** Position in the query. */
  readonly vertex: number;
  readonly bit: number;
  /** Units of stake. */
  votes: number;
}

interface Poll {
  readonly endTick: number;
  readonly questions: readonly Question[];
  /** The stake of each node that has not answered. */
  readonly waitsFor: number[];
  unitsLeft: number;
  /** It is known what the poll accepts. It stays open while further votes can confirm something. */
  isAnswered: boolean;
}

/** A transaction that a client waits for. */
interface Watched {
  readonly dueTick: number;
  readonly wasAsked: boolean;
}

export interface PollsParts {
  readonly config: ConsensusConfig;
  readonly candidates: Candidates;
  /** Returns the weight of each node's vote in the next poll. The caller may modify the list. */
  readonly weights: () => number[];
  /** Number of the first poll. It must differ from that of an earlier start, whose answers may still arrive. */
  readonly firstNumber: number;
}

/** Asks all nodes whether they prefer the transactions that clients wait for, and counts the votes. A poll changes no preference. */
export class Polls {
  readonly #parts: PollsParts;
  /** In the order in which they began. */
  readonly #open = new Map<number, Poll>();
  /** Numbers of the open polls that count for `pollsMax`. */
  readonly #regular = new Set<number>();
  /** Those that were asked about longest ago come first. */
  readonly #watched = new Map<Candidate, Watched>();
  #nextTick = 0;
  #next: number;
  readonly counts = { polls: 0, queries: 0, timeouts: 0 };

  constructor(parts: PollsParts) {
    this.#parts = parts;
    this.#next = parts.firstNumber;
  }

  get size(): number {
    return this.#open.size;
  }

  /** Asks about a new vertex of this node at once. */
  ask({ id, transactions }: Vertex, tick: number, outbox: Outbox): void {
    const places = new Map<Candidate, TransactionPlace>();
    for (const [index, transaction] of transactions.entries()) {
      const candidate = this.#parts.candidates.get(transaction.id);
      if (candidate?.isAccepted === false) places.set(candidate, { vertex: id, index });
    }
    if (places.size > 0) this.#begin(places, false, tick, outbox);
  }

  /** Regular polls ask about it from now on, until it is accepted or decided. */
  watch(candidate: Candidate): void {
    if (!this.#watched.has(candidate)) this.#watched.set(candidate, { dueTick: 0, wasAsked: false });
  }

  /** Ends what has waited too long, and begins a regular poll if one is due. */
  tick(tick: number, outbox: Outbox): void {
    for (const [number, poll] of this.#open) {
      if (poll.endTick > tick) break;
      if (!poll.isAnswered) this.counts.timeouts += 1;
      this.#open.delete(number);
      this.#regular.delete(number);
    }
    if (tick >= this.#nextTick && this.#regular.size < this.#parts.config.pollsMax) this.#beginRegular(tick, outbox);
  }

  /** @param preferred see the message `votes`; what is not there counts as 0 */
  answer(voters: readonly NodeIndex[], number: number, preferred: readonly number[], outbox: Outbox): void {
    const poll = this.#open.get(number);
    if (poll === undefined) return;
    const { waitsFor } = poll;
    let units = 0;
    for (const voter of voters) {
      // A name that is no validator's has no stake.
      if (!(voter < waitsFor.length)) continue;
      units += waitsFor[voter]!;
      waitsFor[voter] = 0;
    }
    if (units === 0) return;
    poll.unitsLeft -= units;
    const { config } = this.#parts;
    for (const question of poll.questions) {
      if ((((preferred[question.vertex] ?? 0) >>> question.bit) & 1) === 0) continue;
      question.votes += units;
      for (const type of reach(question.candidate, question.votes, config))
        outbox.tell({ type, transaction: question.candidate.transaction.id });
    }
    poll.isAnswered ||= isDecided(poll, config.alphaAccepted);
    if (!poll.isAnswered) return;
    this.#regular.delete(number);
    if (isDecided(poll, config.alphaConfirmed)) this.#open.delete(number);
  }

  #beginRegular(tick: number, outbox: Outbox): void {
    const places = new Map<Candidate, TransactionPlace>();
    const vertices = new Set<Id>();
    let isRepeat = false;
    for (const [candidate, { dueTick, wasAsked }] of this.#watched) {
      const { place, isOpen, isAccepted } = candidate;
      if (!isOpen || isAccepted) this.#watched.delete(candidate);
      else if (dueTick <= tick && place !== null) {
        if (vertices.add(place.vertex).size > this.#parts.config.limits.verticesInQuery) break;
        places.set(candidate, place);
        isRepeat ||= wasAsked;
      }
    }
    if (places.size === 0) return;
    this.#nextTick = tick + this.#parts.config.pollTicks;
    this.#regular.add(this.#begin(places, isRepeat, tick, outbox));
  }

  /** @returns the number of the poll */
  #begin(places: ReadonlyMap<Candidate, TransactionPlace>, isRepeat: boolean, tick: number, outbox: Outbox): number {
    const { pollTicks, pollTimeoutTicks } = this.#parts.config;
    const vertices: Id[] = [];
    const questions: Question[] = [];
    for (const [candidate, { vertex, index }] of places) {
      if (!vertices.includes(vertex)) vertices.push(vertex);
      questions.push({ candidate, vertex: vertices.indexOf(vertex), bit: index, votes: 0 });
      this.#watched.delete(candidate);
      this.#watched.set(candidate, { dueTick: tick + pollTicks, wasAsked: true });
    }
    const waitsFor = this.#parts.weights();
    const nodes: NodeIndex[] = [];
    let unitsLeft = 0;
    for (let node = 0; node < waitsFor.length; node++) {
      if (waitsFor[node]! > 0) nodes.push(node);
      unitsLeft += waitsFor[node]!;
    }
    const poll = this.#next++;
    this.#open.set(poll, { endTick: tick + pollTimeoutTicks, questions, waitsFor, unitsLeft, isAnswered: false });
    this.counts.polls += 1;
    this.counts.queries += nodes.length;
    outbox.send(nodes, isRepeat ? { type: 'query', poll, vertices, isRepeat } : { type: 'query', poll, vertices });
    return poll;
  }
}

const NO_TIER: readonly never[] = [];

/**
 * Notes what the votes of one poll, in units of stake, say of a transaction.
 * @returns the tiers that it reaches by them
 */
export function reach(
  candidate: Candidate,
  votes: number,
  thresholds: Thresholds,
): readonly ('accepted' | 'confirmed')[] {
  const becomesAccepted = votes >= thresholds.alphaAccepted && !candidate.isAccepted;
  const becomesConfirmed = votes >= thresholds.alphaConfirmed && !candidate.isConfirmed;
  if (!candidate.isOpen || !(becomesAccepted || becomesConfirmed)) return NO_TIER;
  candidate.isAccepted = true;
  candidate.isConfirmed ||= becomesConfirmed;
  if (!becomesConfirmed) return ['accepted'];
  return becomesAccepted ? ['accepted', 'confirmed'] : ['confirmed'];
}

/** Whether the answers that are missing cannot change which of a poll's transactions reach a threshold. */
export function isDecided(
  { questions, unitsLeft }: { readonly questions: readonly { readonly votes: number }[]; readonly unitsLeft: number },
  alpha: number,
): boolean {
  return questions.every(({ votes }) => votes >= alpha || votes + unitsLeft < alpha);
}
