/** Which parts of a core the seeds have run, from V8's coverage of blocks. */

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
  /** Of its first character, from 1. */
  readonly line: number;
  /** Its first line. */
  readonly text: string;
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

/** The branches and functions of a file that have never run. */
export function unreachedIn(source: string, reached: Uint8Array): Unreached[] {
  const found: Unreached[] = [];
  for (let from = reached.indexOf(0); from !== -1 && from < source.length; ) {
    const next = reached.indexOf(1, from);
    const to = next === -1 ? source.length : next;
    const piece = source.slice(from, to).replaceAll(COMMENT, (comment) => comment.replaceAll(/[^\n]/g, ' '));
    const start = piece.search(/[^\s});]/);
    const code = piece.slice(Math.max(0, start));
    if (start !== -1 && !NO_BRANCH.test(code))
      found.push({ line: source.slice(0, from + start).split('\n').length, text: code.split('\n')[0]!.trim() });
    from = next === -1 ? -1 : reached.indexOf(0, next);
  }
  return found;
}
