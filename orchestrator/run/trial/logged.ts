/** The patterns of what the members of a trial have logged. A search tells new behaviour by them, and times faults by them. */
import { join } from 'node:path';
import { mask } from '../../../basics/secrets/mask.ts';
import { readExcerpts } from '../../inputs/logs/excerpts.ts';
import { isMasked, WORD } from '../../inputs/logs/patterns.ts';
import { readableLine } from '../../inputs/logs/readable.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import type { LoggedPattern } from '../../model/trial.ts';

/** A pattern has the longest stretches of a line's fixed text. With more than two, matching could take cubic time. */
const STRETCHES_MAX = 2;
const STRETCH_LENGTH_MAX = 80;
const LINE_LENGTH_MAX = 400;
/** A log that has more kinds of line in one window is mostly data. */
const KINDS_MAX = 40;
/** The lines of a stack trace, or of a printed object, are no events of their own. */
const CONTINUATION = /^\s/;
/** A scenario has to work in another folder, and on another day. */
const PATH_OR_DATE =
  /(?<![\w.])\/[\w./-]+|\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b/g;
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

/** Returns a regular expression for the lines that differ from this one only in numbers, ids and secrets. Undefined if it has no text. */
export function patternOfLine(line: string): string | undefined {
  // Of a line of JSON, only the message counts.
  const message = /"(?:msg|message)": ?"([^"\\]+)/.exec(line)?.[1];
  const stretches = (message ?? readableLine(line))
    .replace(PATH_OR_DATE, '\n')
    .replace(WORD, (word) => (isMasked(word) ? '\n' : word))
    .split('\n')
    .map((stretch) =>
      stretch
        .replace(/^\P{L}+/u, '')
        .slice(0, STRETCH_LENGTH_MAX)
        .replace(/\P{L}+$/u, ''),
    )
    .filter((stretch) => /\p{L}{3}/u.test(stretch) && line.includes(stretch));
  const longest = stretches.toSorted((a, b) => b.length - a.length).slice(0, STRETCHES_MAX);
  const kept = [...new Set(stretches)].filter((stretch) => longest.includes(stretch));
  const pattern = kept.map((stretch) => stretch.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('.*');
  return kept.length > 0 && new RegExp(pattern).test(line) ? pattern : undefined;
}
