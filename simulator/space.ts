/** All that can happen to a system within some bounds, as states and the moves between them. */
export interface Space<State extends object = object, Move = unknown> {
  readonly name: string;
  /** A name that earlier releases had, and that selects this space too. */
  readonly formerName?: string | undefined;
  /** The bounds, in words. */
  readonly bounds: string;
  /** Names of fields that only say whether a cache is fresh. States that differ in nothing else count as one. */
  readonly cacheFields: readonly string[];
  start(): State;
  /** States with the same key count as one. Without it, states are compared field by field. */
  keyOf?(state: State): string;
  /** They must lead to a finite number of states. */
  moves(state: State): readonly Move[];
  /**
   * Changes the state by a move.
   * @returns false if the move turns out to be impossible
   * @throws InvariantError when something forbidden happens
   */
  apply(state: State, move: Move): boolean;
  describe(move: Move): string;
}

/** The moves that lead to something forbidden. */
export interface Counterexample {
  readonly invariant: string;
  readonly message: string;
  readonly moves: readonly string[];
}

/** How far the search of a space has got. */
export interface Explored {
  readonly name: string;
  readonly bounds: string;
  readonly states: number;
  readonly moves: number;
  /** Whether every state was visited. A counterexample ends the search. */
  readonly isComplete: boolean;
  readonly counterexample: Counterexample | null;
}
