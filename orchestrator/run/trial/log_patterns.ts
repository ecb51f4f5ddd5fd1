/** Sorts what the nodes of a trial have logged into patterns, for which later trials can wait with `when.log`. */
import { join } from 'node:path';
import { groupBy } from '../../../basics/group_by.ts';
import { readLogMarks } from '../../files/log_marks.ts';
import { listLogs, readLogLines } from '../../inputs/logs/lines.ts';
import { gistOf, patternRegex } from '../../inputs/logs/pattern_regex.ts';
import { LogPatterns } from '../../inputs/logs/patterns.ts';
import type { LogPattern } from '../../model/trial.ts';

/** These bound the time that a talkative system costs, and the size of the result. */
const LINES_PER_LOG_MAX = 20_000;
const GIST_LENGTH_MAX = 400;
const PATTERNS_MAX = 300;

interface Tally {
  readonly id: number;
  readonly gists: string[];
  count: number;
  isUnderLoad: boolean;
}

/** A few lines of a pattern show which of its words vary. */
const SAMPLES_MAX = 4;

/**
 * Returns the patterns, the rarest first.
 * @param members the names of the members whose logs count
 * @param isUnderLoad whether the member served the load at that time, in epoch milliseconds
 */
export async function readLogPatterns(
  directory: string,
  members: readonly string[],
  isUnderLoad: (member: string, at: number) => boolean,
): Promise<LogPattern[]> {
  const patterns = new LogPatterns();
  const tallies = new Map<number, Tally>();
  const marks = readLogMarks(directory);
  for (const { file, member } of listLogs(directory)) {
    if (member === undefined || !members.includes(member)) continue;
    for await (const lines of readLogLines(join(directory, file), marks.get(file) ?? [])) {
      for (const { at, text } of lines) {
        const gist = gistOf(text).slice(0, GIST_LENGTH_MAX);
        const id = patterns.add(gist);
        const tally = tallies.get(id) ?? { id, gists: [], count: 0, isUnderLoad: false };
        tallies.set(id, tally);
        tally.count += 1;
        tally.isUnderLoad ||= isUnderLoad(member, at);
        if (tally.gists.length < SAMPLES_MAX && !tally.gists.includes(gist)) tally.gists.push(gist);
      }
      if ((lines.at(-1)?.number ?? 0) >= LINES_PER_LOG_MAX) break;
    }
  }
  const families = [...groupBy([...tallies.values()], ({ id }) => patterns.resolve(id)).values()];
  const found = families.flatMap((family) => {
    const regex = patternRegex(family.flatMap(({ gists }) => gists));
    return regex === undefined ? [] : family.map((tally) => ({ ...tally, regex }));
  });
  return [...groupBy(found, ({ regex }) => regex)]
    .map(([regex, alike]) => ({
      regex,
      count: alike.reduce((sum, { count }) => sum + count, 0),
      isUnderLoad: alike.some((tally) => tally.isUnderLoad),
    }))
    .sort((one, other) => one.count - other.count || one.regex.localeCompare(other.regex))
    .slice(0, PATTERNS_MAX);
}
