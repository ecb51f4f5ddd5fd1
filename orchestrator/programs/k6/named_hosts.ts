/** Finds the addresses that a script names, in its text or through its variables, so that a run can redirect them into a copy. */

import type { Code } from '../../files/javascript/code.ts';
import { isAddressName, variablesIn } from './address_variables.ts';

/** Matches the scheme, host and port of a URL, or a whole text such as `orders:50051`. */
const ORIGIN = /\b(?:https?|wss?):\/\/(?:[^\s/@'"`]*@)?(?:[\w.-]+|\[[\da-f:]+\])(?::\d+|(?![\w.:-]))|^[\w.-]+:\d+$/g;

/** Returns the addresses that the script names: those of its variables first, and then the origins in its text. */
export function namedAddresses(code: Code, given: Readonly<Record<string, string | undefined>>): string[] {
  const read = [...variablesIn(code)];
  const values = Object.fromEntries(read.map(([name, fallback = '']) => [name, given[name] || fallback]));
  const ofVariables = read.flatMap(([name]) => variableAddress(code, name, values) ?? []);
  return [...ofVariables, ...code.texts.flatMap((text) => text.match(ORIGIN) ?? [])];
}

/** Returns the port that the script writes after a computed host, as in `${host}:8080`. */
export function fixedPort({ texts }: Code): string | undefined {
  return texts.map((text) => /\}:(\d+)/.exec(text)?.[1]).find(Boolean);
}

/** Returns the URL in a variable. A host name alone gets the scheme and the port that the script puts around it. */
export function variableAddress(
  code: Code,
  name: string,
  values: Readonly<Record<string, string>>,
): string | undefined {
  const value = values[name] ?? '';
  if (value.includes('://')) return value;
  const hasPort = /^[^/\s]+:\d+(\/|$)/.test(value);
  if (!hasPort && !(isAddressName(name) && /^\w/.test(value))) return undefined;
  const scheme = code.texts.some((text) => /\b(https|wss):\/\/(\$\{|$)/.test(text)) ? 'https' : 'http';
  const port = values[name.replace(/[A-Z]+$/, 'PORT')] || values.PORT || fixedPort(code);
  return `${scheme}://${value}${hasPort || !/^\d+$/.test(port ?? '') ? '' : `:${port}`}`;
}
