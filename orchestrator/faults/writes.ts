/** Follows the history of a running load for the writes that are acknowledged. It reads only when it is asked. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readNewLines } from '../files/growing_file.ts';
import { parseTimedLine } from '../inputs/history/timings.ts';
import { historyFile } from '../model/segment.ts';

/**
 * Resolves with the start of the latest write that was acknowledged, in epoch milliseconds. That is undefined before the first, and 0
 * while there are fewer than `countMin`.
 */
export type LastWrite = (countMin?: number) => Promise<number | undefined>;

export function followWrites(runDirectory: string): LastWrite {
  const file = (segment: number) => join(runDirectory, historyFile(segment));
  const positions: number[] = [];
  let last: number | undefined;
  let count = 0;
  const take = (line: string) => {
    const write = line.startsWith('{"timed":"write"') ? parseTimedLine(line) : undefined;
    if (write?.outcome !== 'ok') return;
    last = Math.max(last ?? 0, write.start);
    count += 1;
  };
  return async (countMin = 0) => {
    // A segment's file exists before its turn, so the one before it may still grow.
    for (let segment = Math.max(0, positions.length - 2); existsSync(file(segment)); segment += 1)
      positions[segment] = await readNewLines(file(segment), positions[segment] ?? 0, take);
    return last !== undefined && count < countMin ? 0 : last;
  };
}
