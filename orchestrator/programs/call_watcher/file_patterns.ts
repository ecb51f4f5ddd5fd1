/** Turns the names of a node's files into globs, and globs into regular expressions. Pure. */
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { CallCount } from '../../model/crash_points.ts';

const GLOB_PART = /\*\*\/|\*\*|\*|\?|\[[!^]?[\w.-]+\]|\{[^{}]*\}|./gs;
/** A random part may happen to have no digit. Capitals before a number are a name, as in `MANIFEST-000005`. */
const CAPITALS_AFTER_RANDOM = /(?<=\*[-_])[A-Z]{6,}\b/g;

/**
 * Returns an expression that means the same in Go and JavaScript. A glob has `*`, `**`, `?`, `[0-9]` and `{a,b}`. Without one,
 * every name matches.
 */
export function expressionOf(glob = '**'): string {
  return `^${translate(glob.replace(/^\.\/(?=.)/, '').replace(/\/$/, ''))}$`;
}

/** Every text is one, unless it has a range such as `[9-0]`. */
export function isGlob(glob: string | undefined): boolean {
  return orUndefined(() => new RegExp(expressionOf(glob))) !== undefined;
}

function translate(glob: string): string {
  return glob.replaceAll(GLOB_PART, (part) => {
    if (part === '**/') return '(?:.*/)?';
    if (part === '**') return '.*';
    if (part === '*') return '[^/]*';
    if (part === '?') return '[^/]';
    if (part.length === 1) return part.replace(/[$()+.[\\\]^{|}]/, '\\$&');
    if (part.startsWith('[')) return part.replace('[!', '[^');
    return `(?:${part.slice(1, -1).split(',').map(translate).join('|')})`;
  });
}

/** Returns a glob that matches the name, and those that differ only in numbers and random parts: `wal/*-*.wal`. */
export function generalise(name: string): string {
  return name
    .replaceAll(/[*?[\]{}\\]|^!|\.(?=\.)|\p{Cc}/gu, '?')
    .replaceAll(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi, '0')
    .replaceAll(/[\da-z]+/gi, (word) => {
      // In `index12` the letters are a name. In `abc12` they may be hexadecimal digits, and in `x1f3` they are random.
      const [, stem] = /^([a-z]+|[A-Z]+)\d+$/.exec(word) ?? [];
      if (stem !== undefined && (word.length < 4 || /[g-z]/i.test(stem))) return `${stem}*`;
      const isRandom = /\d|^[a-f]{8,}$|^[A-F]{8,}$/.test(word) || (word.length >= 6 && /[a-z][A-Z]/.test(word));
      return isRandom ? '*' : word;
    })
    .replaceAll(CAPITALS_AFTER_RANDOM, '*');
}

/** Adds up the counts of equal rows. The rarest come first. */
export function mergeCounts(counts: readonly CallCount[]): CallCount[] {
  const rows = new Map<string, CallCount>();
  for (const row of counts) {
    const key = `${row.call} ${row.file} ${row.during ?? ''} ${row.isByChild ?? ''}`;
    rows.set(key, { ...row, count: row.count + (rows.get(key)?.count ?? 0) });
  }
  return [...rows].sort(([a, one], [b, other]) => one.count - other.count || (a < b ? -1 : 1)).map(([, row]) => row);
}
