/** The objects that events carry between the processes of the scaled mode. */
import type { Candidate } from '../../core/candidates.ts';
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
  /** For each process, whether its votes have arrived. */
  readonly heard: Uint8Array;
  unitsLeft: number;
  /** See `core/polls.ts`. */
  isAnswered: boolean;
  isOpen: boolean;
}

/** A vertex with its first query on one route: either directly to the processes, or through one relay. */
export interface Visit {
  readonly vertex: SharedVertex;
  readonly poll: Poll;
  /** The relay's index, or -1 on the direct route. */
  readonly relay: number;
  /** The number of the group's members whose votes the relay lacks. */
  silent: number;
  /** The voters in the order in which they came to the relay. All visits of a vertex share the array, each with its own range. */
  readonly voters: Uint16Array;
  /** The range of the voters whose votes the relay has not sent yet. */
  begin: number;
  end: number;
  /** The next visit in the relay's list of visits with unsent votes. */
  next: Visit | null;
}

/** Votes on their way from a relay: a range of the visit's voters. */
export interface Brought {
  readonly visit: Visit;
  readonly begin: number;
  readonly end: number;
}

/** A signed statement. All processes share one object. */
export interface Said {
  readonly statement: Statement;
  readonly type: Statement['type'];
  /** The process that has signed it, and the stake of its signers. */
  readonly process: number;
  readonly stake: number;
  readonly height: number;
  readonly bytes: number;
  /** For each process, whether its core has received the statement. */
  readonly taken: Uint8Array;
}
