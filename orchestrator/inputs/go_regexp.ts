/** Regular expressions with the syntax and meaning that they have in Go (RE2), and so in Prometheus and Docker. */
import { createRequire } from 'node:module';
import type { RE2JS } from 're2js';

/** Matches `$$`, `$name` and `${name}`. A name is as long as possible, so `$1x` is not `${1}x`. */
const REFERENCE = /\$(?:\$|([\p{L}\p{Nd}_]+)|\{([\p{L}\p{Nd}_]+)\})/gu;
const GROUP_NUMBER = /^(0|[1-9]\d*)$/;
/** Captures the name of a group. The first two alternatives skip quoted and escaped text. */
const GROUP_NAME = /\\Q.*?(?:\\E|$)|\\.|\(\?P?<(\w+)>/gs;

/** Throws if the pattern is not valid. The library is loaded on first use, since most commands do not need it. */
export function goRegexp(pattern: string): RE2JS {
  const library: typeof import('re2js') = createRequire(import.meta.url)('re2js');
  // Go lets groups share a name, and the library does not. So each name gets its offset as a suffix.
  const unique = pattern.replaceAll(GROUP_NAME, (all, name: string | undefined, offset: number) =>
    name === undefined ? all : `(?P<${name}_${offset}>`,
  );
  return library.RE2JS.compile(unique);
}

/** Fills a template with the groups that the pattern finds in the text, as Go's `Expand` does. Returns undefined without a match. */
export function expand(template: string, pattern: RE2JS, text: string): string | undefined {
  const match = pattern.matcher(text);
  if (!match.find()) return undefined;
  const named = Object.entries(pattern.namedGroups());
  return template.replaceAll(REFERENCE, (_, plain?: string, braced?: string) => {
    const name = plain ?? braced;
    if (name === undefined) return '$';
    if (GROUP_NUMBER.test(name)) return Number(name) > pattern.groupCount() ? '' : (match.group(Number(name)) ?? '');
    const groups = named.filter(([unique]) => unique.replace(/_\d+$/, '') === name);
    return groups.flatMap(([, number]) => match.group(number) ?? [])[0] ?? '';
  });
}
