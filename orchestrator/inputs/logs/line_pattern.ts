/** Turns a line of a log into the regular expression by which a fault can wait for such a line. */
import { isMasked, WORD } from './patterns.ts';
import { readableLine } from './readable.ts';

/** A pattern has the longest stretches of a line's fixed text. With more than two, matching could take cubic time. */
const STRETCHES_MAX = 2;
const STRETCH_LENGTH_MAX = 80;
/** A scenario has to work in another folder, and on another day. */
const PATH_OR_DATE =
  /(?<![\w.])\/[\w./-]+|\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b/g;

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
