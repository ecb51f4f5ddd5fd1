/** Finds, from a script's source, the variables in which it expects the address of its system, such as `BASE_URL`. */

import type { Code } from '../../files/javascript/code.ts';
import { codeOf, importsModule } from './imports.ts';

export interface AddressVariable {
  readonly name: string;
  /** `http://127.0.0.1:8080`, `127.0.0.1:8080`, `127.0.0.1` or `8080`. */
  readonly form: 'url' | 'address' | 'host' | 'port';
  /** The script's own default, such as `http://localhost:8080/v1`. */
  readonly fallback?: string | undefined;
}

/** The usual names of the address, the most telling first. */
const USUAL = ['BASE_URL', 'BASEURL', 'API_BASE_URL', 'API_URL', 'TARGET_URL', 'TARGET', 'URL', 'TARGET_HOST', 'HOST'];
const URL_NAME = /(URL|URI|ENDPOINT|(?<!DATA)BASE|TARGET|ORIGIN)$/i;
const HOST_NAME = /(HOST|HOSTNAME|ADDR|ADDRESS|SERVER|DOMAIN)$/i;
const PORT_NAME = /(^|_)PORT$/i;
/** Matches the names of other servers that a script may use besides the one under test. */
const OTHER_SERVER =
  /AUTH|TOKEN|LOGIN|ISSUER|KEYCLOAK|SLACK|HOOK|CALLBACK|REDIRECT|PROXY|REPORT|INFLUX|PROM|GRAFANA|OTEL|DATABASE|(^|_)(DB|K6|CI)_/i;
/** A computed path may follow the host. A host of which a part is computed does not count. */
const WRITTEN_ORIGIN = /\b(?:https?|wss?):\/\/[\w.-]+(?::\d+)?(?=[/'"]|$|(?<![.-])\$\{\w*\}(?![\w.-]))/g;

/** Returns the variables that hold the address. A script that takes its addresses from `GAMEDAY_LOAD` has none. */
export function addressVariables(script: string): AddressVariable[] {
  return addressVariablesIn(codeOf(script));
}

export function addressVariablesIn(code: Code): AddressVariable[] {
  const read = variablesIn(code);
  if (read.has('GAMEDAY_LOAD')) return [];
  const main = mainVariable(read);
  if (main === undefined) return [];
  // A variable with the same default server, such as `WS_URL`, means the same system.
  const server = hostAndPort(read.get(main));
  const alike = [...read.keys()].filter((name) => server !== undefined && hostAndPort(read.get(name)) === server);
  const prefix = main.replace(HOST_NAME, '');
  const port = [...read.keys()].find((name) => PORT_NAME.test(name) && [prefix, ''].includes(name.slice(0, -4)));
  const variables = [...new Set([main, ...alike])].map((name): AddressVariable => {
    const fallback = read.get(name);
    if (isUrl(name, fallback, code)) return { name, form: 'url', fallback };
    return { name, form: port === undefined || /:\d+/.test(fallback ?? '') ? 'address' : 'host', fallback };
  });
  const needsPort = variables.some(({ form }) => form === 'host');
  return needsPort ? [...variables, { name: port!, form: 'port', fallback: read.get(port!) }] : variables;
}

/** Returns the variables that the code reads from `__ENV`, with their defaults. */
export function variablesIn({ variables }: Code): Map<string, string | undefined> {
  const read = new Map<string, string | undefined>();
  for (const { name, from, fallback } of variables)
    if (from === '__ENV') read.set(name, read.get(name) || fallback || undefined);
  return read;
}

function mainVariable(read: ReadonlyMap<string, string | undefined>): string | undefined {
  const hasUrl = (name: string) => /^(https?|wss?):\/\//.test(read.get(name) ?? '');
  // A default such as `100` shows that `TARGET` is a number of users.
  const names = [...read.keys()].filter((name) => !/^(\d*$|\/)/.test(read.get(name) ?? 'none'));
  const usual = USUAL.flatMap((each) => names.filter((name) => name.toUpperCase() === each));
  const others = names.filter((name) => !OTHER_SERVER.test(name));
  return usual[0] ?? others.find(hasUrl) ?? others.find(isAddressName);
}

export function isAddressName(name: string): boolean {
  return URL_NAME.test(name) || HOST_NAME.test(name);
}

/** Returns the host and port of a default: `localhost:8080` for `ws://localhost:8080/feed`. */
function hostAndPort(fallback: string | undefined): string | undefined {
  return /^(?:\w+:\/\/([^/]+)|([\w.-]+:\d+)$)/
    .exec(fallback ?? '')
    ?.slice(1)
    .find(Boolean);
}

/** Whether the variable holds the scheme, too. It does not where the script puts one before it, or speaks only gRPC. */
function isUrl(name: string, fallback: string | undefined, code: Code): boolean {
  // A default such as `${base}/v1` does not show it.
  if (fallback !== undefined && !/^\$\{\w*\}(\/|$)/.test(fallback)) return fallback.includes('://');
  const aliases = code.variables.flatMap((each) => (each.name === name ? (each.alias ?? []) : []));
  const followsScheme = [name, ...aliases].some((each) => code.texts.some((text) => text.includes(`://\${${each}}`)));
  const isGrpc = importsModule(code, /^k6\/net\/grpc$/) && !importsModule(code, /^k6\/http$/);
  return !followsScheme && !isGrpc;
}

/** Returns the values that send the script to a base URL. The path of a variable's default stays, unless the URL has one. */
export function addressValues(variables: readonly AddressVariable[], baseUrl: string): Record<string, string> {
  const { host, hostname, port, protocol, pathname } = new URL(baseUrl);
  const valueFor = ({ form, fallback = '' }: AddressVariable): string => {
    if (form === 'port') return port || (protocol === 'https:' ? '443' : '80');
    if (form === 'host') return hostname;
    const path = /^(?:\w+:\/\/)?[^/]*(.*)$/.exec(fallback)![1]!;
    if (form === 'address') return host + path;
    const base = fallback.startsWith('ws') ? baseUrl.replace(/^http/, 'ws') : baseUrl;
    return base + (pathname === '/' ? path : '');
  };
  return Object.fromEntries(variables.map((variable) => [variable.name, valueFor(variable)]));
}

/** Returns the addresses that are written in the script, those of its defaults first. */
export function writtenAddresses(script: string): string[] {
  const code = codeOf(script);
  const variables = addressVariablesIn(code);
  const port = variables.find(({ form }) => form === 'port')?.fallback;
  const defaults = variables.flatMap(({ form, fallback }) => {
    if (fallback === undefined || form === 'port') return [];
    return form === 'host' && port !== undefined ? `${fallback}:${port}` : fallback;
  });
  return [...defaults, ...code.texts.flatMap((text) => text.match(WRITTEN_ORIGIN) ?? [])];
}
