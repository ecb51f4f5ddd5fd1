/** Finds the addresses that a script names, in its text or through its variables, so that a run can lead them into a copy. */

import { isAddressName, variablesIn } from './address_variables.ts';

/** Matches the scheme, host and port of a URL that is no import, or captures a text such as `'orders:50051'`. */
const ORIGIN =
  /(?<!\b(?:from|import|require\()\s*['"])\b(?:https?|wss?):\/\/(?:[^\s/@'"`]*@)?(?:[\w.-]+|\[[\da-f:]+\])(?::\d+|(?![\w.:-]))|['"`]([\w.-]+:\d+)['"`]/g;

/** Returns the addresses that the script names: those of its variables first, and then the origins in its text. */
export function namedAddresses(source: string, given: Readonly<Record<string, string | undefined>>): string[] {
  const read = [...variablesIn(source)];
  const values = Object.fromEntries(read.map(([name, fallback = '']) => [name, given[name] || fallback]));
  const ofVariables = read.flatMap(([name]) => variableAddress(source, name, values) ?? []);
  return [...ofVariables, ...[...source.matchAll(ORIGIN)].map(([url, bare]) => bare ?? url)];
}

/** Returns the URL in a variable. A host name alone gets the scheme and the port that the script puts around it. */
export function variableAddress(
  source: string,
  name: string,
  values: Readonly<Record<string, string>>,
): string | undefined {
  const value = values[name] ?? '';
  if (value.includes('://')) return value;
  const hasPort = /^[^/\s]+:\d+(\/|$)/.test(value);
  if (!hasPort && !(isAddressName(name) && /^\w/.test(value))) return undefined;
  const scheme = /\b(https|wss):\/\/(\$\{|['"])/.test(source) ? 'https' : 'http';
  const port = values[name.replace(/[A-Z]+$/, 'PORT')] || values.PORT || /\}:(\d+)/.exec(source)?.[1];
  return `${scheme}://${value}${hasPort || !/^\d+$/.test(port ?? '') ? '' : `:${port}`}`;
}
