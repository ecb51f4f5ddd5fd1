/** The clues as the terminal and the reports show them. */
import { grouped } from '../../../basics/counted.ts';
import type { Clue } from '../../model/clues.ts';
import { formatOffset } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import { loadStart } from '../input.ts';

export const CLUES_TITLE = 'New in the logs around the failure';
export const BEST_CLUES = 3;

export function inTimeOrder(clues: readonly Clue[]): Clue[] {
  return clues.toSorted((a, b) => a.at - b.at || a.line - b.line);
}

export function similarText({ count, logs }: Clue): string {
  const where = logs === undefined ? '' : ` in ${logs} logs`;
  return count > 1 ? ` (${grouped(count)} such lines${where})` : '';
}

/** Returns the best three in the order of time, such as `+0:07.2  node 1  became leader`. */
export function clueLines(record: RunRecord): string[] {
  const best = inTimeOrder(record.clues?.slice(0, BEST_CLUES) ?? []);
  const width = Math.max(...best.map(({ source }) => source.length));
  return best.map(
    (clue) =>
      `${formatOffset(clue.at - loadStart(record), 1)}  ${clue.source.padEnd(width)}  ${clue.text}${similarText(clue)}`,
  );
}
