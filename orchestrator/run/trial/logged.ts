/** The patterns of what the members of a trial have logged. A search tells new behaviour by them, and times faults by them. */
import { join } from 'node:path';
import { mask } from '../../../basics/secrets/mask.ts';
import { readExcerpts } from '../../inputs/logs/excerpts.ts';
import { patternOfLine } from '../../inputs/logs/line_pattern.ts';
import { isMasked, WORD } from '../../inputs/logs/patterns.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import type { LoggedPattern } from '../../model/trial.ts';

const LINE_LENGTH_MAX = 400;
/** A log that has more kinds of line in one window is mostly data. */
const KINDS_MAX = 40;
/** The lines of a stack trace, or of a printed object, are no events of their own. */
const CONTINUATION = /^\s/;
const BEFORE_LOAD_MS = -1;

/** @param members their names, by position */
export async function loggedIn(
  { faults, load, startedAt }: Pick<RunRecord, 'faults' | 'load' | 'startedAt'>,
  members: readonly string[],
  runDirectory: string,
): Promise<LoggedPattern[]> {
  if (load?.to === undefined) return [];
  const steps = faults.flatMap(({ injectedAt, healedAt }) => [injectedAt ?? [], healedAt ?? []].flat());
  const edges = [...new Set([startedAt, load.from, ...steps, load.to])].sort((a, b) => a - b);
  const spans = edges.slice(1).map((to, place) => ({ from: edges[place]!, to }));
  const patterns = new Map<string, string | undefined>();
  const logged: LoggedPattern[] = [];
  for await (const { member, excerpts } of readExcerpts(join(runDirectory, RUN_FILES.logs), spans)) {
    const node = members.indexOf(member);
    for (const [place, { lines }] of node < 0 ? [] : excerpts.entries()) {
      // A private key spans several lines, so they are masked together.
      const shown = mask(lines.join('\n'), 'message').split('\n');
      const events = shown.filter((line) => !CONTINUATION.test(line)).map((line) => line.slice(0, LINE_LENGTH_MAX));
      const kinds = [...Map.groupBy(events, withoutNumbers)].slice(0, KINDS_MAX);
      const own = kinds.map(([kind, [line]]) => patterns.getOrInsertComputed(kind, () => patternOfLine(line!)));
      const fromMs = Math.max(BEFORE_LOAD_MS, spans[place]!.from - load.from);
      for (const pattern of new Set(own)) if (pattern !== undefined) logged.push({ pattern, node, fromMs });
    }
  }
  return logged;
}

function withoutNumbers(line: string): string {
  return line.replace(WORD, (word) => (isMasked(word) ? '' : word));
}
