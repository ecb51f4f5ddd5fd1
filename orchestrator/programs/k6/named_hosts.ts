/** Finds the hosts that a script names, in its text or through its variables, so that a run can keep its load from them. */

import { isIPv4 } from 'node:net';
import { isAddressName, variablesIn } from './address_variables.ts';

/** Matches a URL that is no import, or a text such as `'orders.example.org:443'`, and captures the host. */
const WRITTEN =
  /(?<!\b(?:from|import|require\()\s*['"])\b(?:https?|wss?):\/\/(?:[^\s/@'"`]*@)?([\w.-]+)|['"`]([\w-]+(?:\.[\w-]+)+):\d+['"`]/g;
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

/** Returns the source of the options with which k6 refuses these hosts, in addition to those that the module `script` refuses. */
export function blockingOptions(hosts: readonly string[] = []): string[] {
  const added = (option: string, values: readonly string[]) =>
    values.length === 0 ? [] : [`${option}: [...(script.options?.${option} ?? []), ...${JSON.stringify(values)}]`];
  const names = hosts.filter((host) => !isIPv4(host));
  const ranges = hosts.filter((host) => isIPv4(host)).map((address) => `${address}/32`);
  return [...added('blockHostnames', names), ...added('blacklistIPs', ranges)];
}
