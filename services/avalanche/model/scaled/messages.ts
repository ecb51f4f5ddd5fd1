/** The objects that events carry between the processes of the scaled mode. */
import type { Candidate } from '../../core/conflicts.ts';
import type { Statement } from '../../core/types.ts';
import type { SharedVertex } from './shared_vertex.ts';

export interface Question {
  readonly vertex: SharedVertex;
  readonly bit: number;
  readonly candidate: Candidate;
  votes: number;
}

export interface Poll {
  readonly process: number;
  readonly vertices: number;
  readonly questions: readonly Question[];
  readonly isRepeat: boolean;
  readonly endTick: number;
  /** By process: whether its votes have come. */
  readonly heard: Uint8Array;
  unitsLeft: number;
  /** See `core/polls.ts`. */
  isAnswered: boolean;
  isOpen: boolean;
}

/** A vertex with its first query, on one way: to the processes that get it directly, or through one relay. */
export interface Visit {
  readonly vertex: SharedVertex;
  readonly poll: Poll;
  /** -1: there is none. */
  readonly relay: number;
  /** At the relay: members that have not voted. */
  silent: number;
  /** The voters in the order in which they came to the relay. All visits of a vertex share the array, each with its own range. */
  readonly voters: Uint16Array;
  /** The range of those whose votes the relay has not sent yet. */
  begin: number;
  end: number;
  /** The next in the relay's list of visits with such votes. */
  next: Visit | null;
}

/** Votes on their way from a relay: a range of the visit's voters. */
export interface Brought {
  readonly visit: Visit;
  readonly begin: number;
  readonly end: number;
}

/** A signed statement, once for all processes. */
export interface Said {
  readonly statement: Statement;
  readonly type: Statement['type'];
  /** The process that has signed it, and the stake of its signers. */
  readonly process: number;
  readonly stake: number;
  readonly height: number;
  readonly bytes: number;
  /** By process: whether its core has had it. */
  readonly taken: Uint8Array;
}
