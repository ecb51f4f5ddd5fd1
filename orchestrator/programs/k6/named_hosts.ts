/** Finds the hosts that a script names, in its text or through its variables, so that a run can keep its load from them. */

import { isIP, isIPv4 } from 'node:net';
import { isAddressName, variablesIn } from './address_variables.ts';

/** Matches a URL that is no import, or a text such as `'orders.example.org:443'`, and captures the host. */
const WRITTEN =
  /(?<!\b(?:from|import|require\()\s*['"])\b(?:https?|wss?):\/\/(?:[^\s/@'"`]*@)?([\w.-]+)|['"`]([\w-]+(?:\.[\w-]+)+):\d+['"`]/g;
/** Matches the scheme, host and port of a URL that is no import, or captures a text such as `'orders:50051'`. */
const ORIGIN =
  /(?<!\b(?:from|import|require\()\s*['"])\b(?:https?|wss?):\/\/(?:[^\s/@'"`]*@)?(?:[\w.-]+|\[[\da-f:]+\])(?::\d+|(?![\w.:-]))|['"`]([\w.-]+:\d+)['"`]/g;
/** The names that k6 accepts in its options. */
const HOST = /^(?!-)[a-z0-9-]+(?<!-)(\.(?!-)[a-z0-9-]+(?<!-))*$/;
const THIS_MACHINE = /^(localhost|.+\.localhost|127\.0\.0\.1|0\.0\.0\.0)$/;
/** Matches the names of login servers. A script may get its tokens from a server that is no part of the system. */
const LOGIN = /auth(?!ors?(\b|_))|token|login|issuer|keycloak|okta|cognito|(\b|_)sso(\b|_)/i;

/** Returns the host of a URL or of a text such as `shop.example.org:443`, and undefined for any other text. */
export function hostOf(address: string): string | undefined {
  const host = /^(?:\w+:\/\/)?(?:[^/@]*@)?([^/:?#]*)/.exec(address)![1]!.toLowerCase();
  return HOST.test(host) && /\D/.test(host) ? host : undefined;
}

/**
 * Returns the hosts on other machines to which the script could send requests, except login servers.
 * @param source the script without comments
 * @param given the variables that k6 gets
 */
export function namedHosts(source: string, given: Readonly<Record<string, string | undefined>>): string[] {
  const written = [...source.matchAll(WRITTEN)].map(([, ofUrl, bare]) => (ofUrl ?? bare)!);
  const variables = [...variablesIn(source)].flatMap(([name, fallback]) => {
    const value = given[name] || fallback || '';
    return /^(https?|wss?):\/\//.test(value) || (isAddressName(name) && value.includes('.')) ? [{ name, value }] : [];
  });
  const logins = variables.filter(({ name }) => LOGIN.test(name)).map(({ value }) => hostOf(value));
  const hosts = [...written, ...variables.map(({ value }) => value)].flatMap((address) => hostOf(address) ?? []);
  return [...new Set(hosts)].filter((host) => !THIS_MACHINE.test(host) && !LOGIN.test(host) && !logins.includes(host));
}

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

/** Returns the source of the options with which k6 refuses these hosts, in addition to those that the module `script` refuses. */
export function blockingOptions(hosts: readonly string[] = []): string[] {
  const added = (option: string, values: readonly string[]) =>
    values.length === 0 ? [] : [`${option}: [...(script.options?.${option} ?? []), ...${JSON.stringify(values)}]`];
  const names = hosts.filter((host) => !isIP(host));
  const ranges = hosts.filter(isIP).map((address) => `${address}/${isIPv4(address) ? 32 : 128}`);
  return [...added('blockHostnames', names), ...added('blacklistIPs', ranges)];
}
