import { assert } from '../../basics/assert.ts';
import type { Counterexample, Explored, Space } from '../space.ts';
import { InvariantError } from '../types.ts';
import { copyState, Fingerprints } from './states.ts';

/** After so many new states the search reports its progress, and checks that copies behave like the original. */
const STATES_BETWEEN_CHECKS = 1024;

type Breach = Omit<Counterexample, 'moves'>;

/** Visits every state of a space, depth first, until one breaks an invariant. */
export function explore<State extends object, Move>(
  space: Space<State, Move>,
  onProgress: (sofar: Explored) => void,
): Explored {
  const fingerprints = new Fingerprints(space.cacheFields);
  const fingerprintOf = (state: State) => space.keyOf?.(state) ?? fingerprints.of(state);
  const visited = new Set<number | string>();
  const path: Move[] = [];
  let moves = 0;
  const sofar = () => ({ name: space.name, bounds: space.bounds, states: visited.size, moves });

  const visit = (state: State): void => {
    const fingerprint = fingerprintOf(state);
    if (visited.has(fingerprint)) return;
    visited.add(fingerprint);
    if (visited.size % STATES_BETWEEN_CHECKS === 0) {
      const replayed = space.start();
      for (const move of path) space.apply(replayed, move);
      assert(fingerprintOf(replayed) === fingerprint, `${space.name}: a copied state differs from its replay`);
      onProgress({ ...sofar(), isComplete: false, counterexample: null });
    }
    const offered = space.moves(state);
    for (const move of offered) {
      // Nothing needs the state after its last move.
      const next = move === offered.at(-1) ? state : copyState(state);
      moves += 1;
      path.push(move);
      if (space.apply(next, move)) visit(next);
      path.pop();
    }
  };

  try {
    visit(space.start());
  } catch (error) {
    // Only what happens again without any copy is reported.
    const breach = replay(space, path);
    if (breach === null) throw error;
    return { ...sofar(), isComplete: false, counterexample: shorten(space, path, breach) };
  }
  return { ...sofar(), isComplete: true, counterexample: null };
}

/** Makes the moves from the start. @returns what they break; null if nothing, or if one of them is not possible */
function replay<State extends object, Move>(space: Space<State, Move>, path: readonly Move[]): Breach | null {
  const state = space.start();
  try {
    for (const move of path) {
      const isOffered = space.moves(state).some((offered) => space.describe(offered) === space.describe(move));
      if (!isOffered || !space.apply(state, move)) return null;
    }
    return null;
  } catch (error) {
    const { message } = error as Error;
    return { invariant: error instanceof InvariantError ? error.invariant : 'assertion', message };
  }
}

/** Leaves out one move or two in a row, for as long as the same invariant still breaks. */
function shorten<State extends object, Move>(
  space: Space<State, Move>,
  path: readonly Move[],
  breach: Breach,
): Counterexample {
  for (const count of [2, 1])
    for (let place = 0; place < path.length; place++) {
      const shorter = path.toSpliced(place, count);
      const again = replay(space, shorter);
      if (again?.invariant === breach.invariant) return shorten(space, shorter, again);
    }
  return { ...breach, moves: path.map((move) => space.describe(move)) };
}
