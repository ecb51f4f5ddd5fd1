/** The objects that events carry between the processes of the scaled mode. */
import type { Candidate } from '../../../../services/avalanche/core/conflicts.ts';
import type { Input } from '../../../../services/avalanche/core/types.ts';
import type { SharedVertex } from './ledger.ts';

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
  isOpen: boolean;
}

/** A vertex with its first query, on one way: to the processes that get it directly, or through one relay. */
export interface Visit {
  readonly vertex: SharedVertex;
  readonly poll: Poll;
  /** -1: there is none. */
  readonly relay: number;
  /** At the relay: members that have not voted, and those whose votes it has not sent yet. */
  silent: number;
  gathered: number[];
}

export interface Brought {
  readonly visit: Visit;
  readonly voters: readonly number[];
}

/** A signed statement, once for all processes. */
export interface Said {
  readonly input: Input & { readonly type: 'statement' };
  readonly height: number;
  readonly bytes: number;
  /** By process: whether its core has had it. */
  readonly taken: Uint8Array;
}
