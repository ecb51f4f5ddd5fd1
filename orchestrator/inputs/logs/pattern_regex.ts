/** Turns the lines of one pattern into a regular expression that finds such lines in another run. */
import { isMasked, WORD } from './patterns.ts';
import { readableLine } from './readable.ts';

/** The message of a JSON line, as it is written there. */
const MESSAGE = /"(?:msg|message)": ?"((?:[^"\\]|\\.)+)"/;
/** A path differs from one run to the next. */
const PATH = /(?<![\w./])\/[\w.@+-]+\/[\w./@+-]*/g;
/** Each gap multiplies the time that a line may take which nearly matches. */
const GAPS_MAX = 3;
const WORDS_MAX = 12;
/** With fewer letters, an expression matches lines of all kinds. */
const LETTERS_MIN = 6;

/** Returns the part of a line that says what happened: without its time, its paths, and the other fields of JSON. */
export function gistOf(line: string): string {
  const gist = line.startsWith('{') ? (MESSAGE.exec(line)?.[1] ?? line) : readableLine(line);
  return gist.replace(PATH, '0');
}

/**
 * Returns an expression of the words that all the gists share, or undefined if those are too few.
 * @param gists at least one, all of one pattern
 */
export function patternRegex(gists: readonly string[]): string | undefined {
  const [first, ...others] = gists as [string, ...string[]];
  const wordsOfOthers = others.map((gist) => new Set(gist.match(WORD)));
  const runs: { from: number; to: number }[] = [];
  let words = 0;
  let isInRun = false;
  for (const { 0: word, index } of first.matchAll(WORD)) {
    const isKept = !isMasked(word) && wordsOfOthers.every((known) => known.has(word));
    if (words === WORDS_MAX || (isKept && !isInRun && runs.length > GAPS_MAX)) break;
    if (isKept && isInRun) runs.at(-1)!.to = index + word.length;
    else if (isKept) runs.push({ from: index, to: index + word.length });
    if (isKept) words += 1;
    isInRun = isKept;
  }
  const texts = runs.map(({ from, to }) => first.slice(from, to));
  if (texts.join('').length < LETTERS_MIN) return undefined;
  return texts.map((text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s{2,}/g, '\\s+')).join('.*');
}
