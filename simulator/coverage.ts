/** Which parts of a core the seeds have run, from V8's coverage of blocks. */

import { readdirSync, readFileSync } from 'node:fs';
import { beginsIn, OUT_OF_REACH } from './out_of_reach.ts';

/** By the URL of a file: for each character of its source, 1 if it has run. */
export type Reached = Readonly<Record<string, Uint8Array>>;

/** What V8 reports of one file. Inner ranges come after the ranges that hold them. */
export interface ScriptCoverage {
  readonly url: string;
  readonly functions: readonly {
    readonly ranges: readonly { readonly startOffset: number; readonly endOffset: number; readonly count: number }[];
  }[];
}

/** A piece of source that has never run. */
export interface Unreached {
  /** From `services/` on. */
  readonly file: string;
  /** Of its first character, from 1. */
  readonly line: number;
  /** Its first line. */
  readonly text: string;
  /** Why no seed can reach it, if none can. */
  readonly reason?: string;
}

/** The files of the cores, without those that misbehave or test. */
const CORE = /\/services\/[^/]+\/core\/(?!byzantine\/|(.*\/)?testing\/)/;

export function reachedIn(scripts: readonly ScriptCoverage[], system: string): Reached {
  const own = scripts.filter(({ url }) => CORE.test(url) && url.includes(`/services/${system}/core/`));
  return Object.fromEntries(
    own.map(({ url, functions }) => {
      const ranges = functions.flatMap((each) => each.ranges);
      const reached = new Uint8Array(Math.max(...ranges.map(({ endOffset }) => endOffset)));
      for (const { startOffset, endOffset, count } of ranges) reached.fill(Math.sign(count), startOffset, endOffset);
      return [url, reached];
    }),
  );
}

export function addReached(a: Reached, b: Reached): Reached {
  const sum = { ...a };
  for (const [url, more] of Object.entries(b)) {
    const before = a[url] ?? more;
    const length = Math.max(before.length, more.length);
    sum[url] = Uint8Array.from({ length }, (_, place) => (before[place] ?? 0) | (more[place] ?? 0));
  }
  return sum;
}

const COMMENT = /\/\*[\s\S]*?\*\/|\/\/.*/g;
/** Closing brackets, and what only throws: no seed is meant to reach a broken assertion. */
const NO_BRANCH = /^[\s});]*$|^(\?\?\s*|\{\s*|else\s+)?(throw|(return )?fail\(|assert\(\s*false)/;

/** The branches and functions of a system's core that have never run, also in files that were never loaded. */
export function unreachedBranches(system: string, reached: Reached): Unreached[] {
  const folder = new URL(`../services/${system}/core/`, import.meta.url);
  const urls = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => new URL(name, folder).href);
  return urls
    .filter((url) => CORE.test(url) && /(?<!\.test|\.d)\.[jt]s$/.test(url))
    .sort()
    .flatMap((url) => unreachedIn(url, reached[url]));
}

function unreachedIn(url: string, reached: Uint8Array | undefined): Unreached[] {
  const file = url.slice(url.lastIndexOf('services/'));
  const source = readFileSync(new URL(url), 'utf8');
  if (reached === undefined)
    return /^export (function|class)/m.test(source) ? [{ file, line: 1, text: 'the whole file' }] : [];
  const lines = source.split('\n');
  const found: Unreached[] = [];
  for (let from = reached.indexOf(0); from !== -1 && from < source.length;) {
    const next = reached.indexOf(1, from);
    const to = next === -1 ? source.length : next;
    const piece = source.slice(from, to).replaceAll(COMMENT, (comment) => comment.replaceAll(/[^\n]/g, ' '));
    const start = piece.search(/[^\s});]/);
    const code = piece.slice(Math.max(0, start));
    if (start !== -1 && !NO_BRANCH.test(code)) {
      const line = source.slice(0, from + start).split('\n').length;
      found.push({ file, line, text: code.split('\n')[0]!.trim(), reason: whyOutOfReach(file, lines, line - 1) });
    }
    from = next === -1 ? -1 : reached.indexOf(0, next);
  }
  return found;
}

/** Why no seed reaches a branch in a line of a file; undefined if one should. @param file from `services/` on */
function whyOutOfReach(file: string, source: readonly string[], index: number): string | undefined {
  const name = file.replace(/^services\//, '').replace(/\.js$/, '.ts');
  return OUT_OF_REACH.find(({ lines }) => lines[name]?.some((piece) => beginsIn(source, index, piece)))?.reason;
}
