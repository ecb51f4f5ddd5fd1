/** Zod's schemas with messages for people: each mistake is one sentence with the field's path. A schema's `error` says what it expects. */
import * as z from 'zod';
import { suggestion } from './suggestion.ts';

/** One sentence for each mistake in a manifest's fields. */
export function schemaMistakes(schema: z.ZodType, it: unknown): string[] {
  const sentences = (schema.safeParse(it, { reportInput: true }).error?.issues ?? []).flatMap(describeIssue);
  // A misspelt field that is required is one mistake, not two.
  const misspelt = sentences.flatMap((each) => [
    ...each.matchAll(/^unknown field .* in (.+) — did you mean "(.+)"\?$/g),
  ]);
  return sentences.filter((each) => !misspelt.some(([, where, field]) => each === lacking(where!, field!)));
}

function describeIssue(issue: z.core.$ZodIssue): string[] {
  const { path, message, input } = issue;
  const here = nameOf(path);
  const around = nameOf(path.slice(0, -1));
  const key = path.at(-1);
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map(
      (each) => `unknown field "${each}" in ${here}${suggestion(each, message.split(', ')) || `; expected ${message}`}`,
    );
  if (issue.code === 'invalid_key') return [`"${String(key)}" in ${around} is not ${issue.issues[0]!.message}`];
  if (issue.code === 'too_small')
    return Array.isArray(input) ? [`${here} has ${input.length} entries: expected at least ${issue.minimum}`] : [];
  // Every union in the manifest's schema has an object or a list as the second of its two options.
  if (issue.code === 'invalid_union')
    return issue.errors[typeof input === 'object' ? 1 : 0]!.flatMap((inner) =>
      describeIssue({ ...inner, path: [...path, ...inner.path] }),
    );
  if (input === undefined && typeof key === 'string') return [lacking(around, key)];
  const shown = typeof input === 'function' ? 'a function' : (JSON.stringify(input) ?? 'nothing');
  return [`${here} is ${shown.length > 60 ? `${shown.slice(0, 57)}…` : shown}: expected ${message}`];
}

const nameOf = (path: PropertyKey[]) => (path.length === 0 ? 'the manifest' : `\`${z.core.toDotPath(path)}\``);
const lacking = (where: string, field: string) => `${where} has no field "${field}", which is required`;

export const text = (what = 'a text', pattern: { test(it: string): boolean } = /./s) =>
  z.string(what).refine((it) => pattern.test(it), what);

export const callable = (signature: string) =>
  z.custom<() => never>((it) => typeof it === 'function', `a function ${signature}`);

export const list = <T extends z.ZodType>(element: T, least = 0) => z.array(element, 'a list').min(least);

export function whole(least: number, most: number) {
  const what = `a whole number from ${least} to ${most}`;
  return z.number(what).refine((it) => Number.isInteger(it) && it >= least && it <= most, what);
}

export function oneOf<const T extends readonly string[]>(names: T) {
  return z.enum(names, {
    error: ({ input }) => names.join(' or ') + (typeof input === 'string' ? suggestion(input, names) : ''),
  });
}

/** A record schema that also accepts objects that are not plain, such as `process.env`. */
export function record<T extends z.ZodType>(element: T, what = 'a name', name = /./s) {
  const plain = (it: unknown) => (z.core.util.isObject(it) ? { ...it } : it);
  return z.preprocess(plain, z.record(text(what, name), element, 'an object'));
}

export function object<T extends z.ZodRawShape>(fields: T) {
  return z.strictObject(fields, {
    error: ({ code }) => (code === 'unrecognized_keys' ? Object.keys(fields).join(', ') : 'an object'),
  });
}
