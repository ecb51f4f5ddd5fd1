/** The test files that do not fit into every run of CI take turns. One round of turns runs each of their tests. */
import type { Durations } from './durations.ts';
import type { JestFile } from './jest.ts';
import type { Needs } from './needs.ts';
import type { Part } from './test_tree.ts';

/** The seconds of tests in one turn. */
const TURN_S = 200;

type Candidate = JestFile & Pick<Needs, 'isOnePiece'>;

/** Packs the files into turns. A longer file is sliced, or has a turn to itself if it is one piece. */
export function turnsOf<File extends Candidate>(files: readonly File[], stored: Durations): (File & Part)[][] {
  const pieces = files.flatMap((file) => {
    const seconds = stored[file.path] ?? TURN_S;
    const count = file.isOnePiece ? 1 : Math.ceil(seconds / TURN_S);
    if (count === 1) return [{ file, seconds }];
    const slices = Array.from({ length: count }, (_, index) => ({ index, count }));
    return slices.map((slice) => ({ file: { ...file, slice }, seconds: seconds / count }));
  });
  const turns: { files: File[]; seconds: number }[] = [];
  for (const { file, seconds } of pieces.toSorted((a, b) => b.seconds - a.seconds)) {
    const turn = turns.find((each) => each.seconds + seconds <= TURN_S);
    if (turn === undefined) {
      turns.push({ files: [file], seconds });
    } else {
      turn.files.push(file);
      turn.seconds += seconds;
    }
  }
  return turns.map((turn) => turn.files);
}
