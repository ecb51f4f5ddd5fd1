/** The test files that do not fit into every run of CI take turns. A round of turns runs each file, or a slice of a long one. */
import type { Durations } from './durations.ts';
import type { JestFile } from './jest.ts';
import type { Needs } from './needs.ts';
import type { Part } from './test_tree.ts';

/** The seconds of tests in one turn. */
const TURN_S = 200;

type Candidate = JestFile & Pick<Needs, 'isOnePiece'>;

/** Returns the files of the turn with this number, and how many turns a round has. Each round takes the next slice of a long file. */
export function turnOf<File extends Candidate>(files: readonly File[], stored: Durations, number: number) {
  const pieces = files.map((file) => {
    const seconds = stored[file.path] ?? TURN_S;
    const count = file.isOnePiece ? 1 : Math.ceil(seconds / TURN_S);
    return { file, count, seconds: seconds / count };
  });
  const turns = pack(pieces);
  const round = Math.floor(number / turns.length);
  const own = (turns[number % turns.length] ?? []).map(({ file, count }): File & Part =>
    count === 1 ? file : { ...file, slice: { index: round % count, count } },
  );
  return { files: own, turns: turns.length };
}

/** A piece that is longer than a turn has one to itself. */
function pack<Piece extends { readonly seconds: number }>(pieces: readonly Piece[]): Piece[][] {
  const turns: Piece[][] = [];
  for (const piece of pieces.toSorted((a, b) => b.seconds - a.seconds)) {
    const turn = turns.find((each) => each.reduce((sum, { seconds }) => sum + seconds, piece.seconds) <= TURN_S);
    if (turn === undefined) turns.push([piece]);
    else turn.push(piece);
  }
  return turns;
}
