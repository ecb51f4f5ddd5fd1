/**
 * Tags each HTTP request with the address that it goes to. k6 replaces the tag `url` by the tag `name` where a script sets one, so nothing
 * else would show whether such requests reach the nodes. `orchestrator/load/entry.ts` loads this before a user's script.
 */
import execution from 'k6/execution';
import http from 'k6/http';
import type { Options } from 'k6/options';

/** `orchestrator/model/traffic.ts` has the same two names. */
const ADDRESS_TAG = 'gameday_address';
const OUTSIDE_LOAD = 'setup';

const ORIGIN = /^(\w+:\/\/)(?:[^/?#]*@)?([^/?#]*)/;

interface Params {
  readonly tags?: object;
}

type Call = (...parameters: unknown[]) => unknown;

/** Where the URL and the params stand among the arguments. */
const POSITIONS: Readonly<Record<string, readonly [url: number, params: number]>> = {
  get: [0, 1],
  head: [0, 1],
  post: [0, 2],
  put: [0, 2],
  patch: [0, 2],
  del: [0, 2],
  options: [0, 2],
  request: [1, 3],
  asyncRequest: [1, 3],
};

let hosts: Readonly<Record<string, string>> | undefined;

/** @param url a text, or what the template `http.url` returns */
function addressOf(url: unknown): string {
  // setup() and teardown() run as the virtual user 0.
  if (__VU === 0) return OUTSIDE_LOAD;
  const [, scheme = '', address = ''] = ORIGIN.exec(String((url as { url?: string } | null)?.url ?? url)) ?? [];
  return scheme + dialled(address, scheme === 'https://' ? ':443' : ':80');
}

/** The option `hosts` sends a name, with or without a port, to another address. */
function dialled(address: string, defaultPort: string): string {
  hosts ??= execution.test.options.hosts ?? {};
  const [, host = '', port = defaultPort] = /^(.*?)(:\d+)?$/.exec(address) ?? [];
  const other = hosts[host + port] ?? hosts[host];
  if (other === undefined) return address;
  return /^[^:]*:\d+$|\]:\d+$/.test(other) ? other : other + port;
}

function tagged(params: unknown, url: unknown): Params {
  const given = params as Params | null | undefined;
  return { ...given, tags: { ...given?.tags, [ADDRESS_TAG]: addressOf(url) } };
}

function withTag(parameters: readonly unknown[], url: number, params: number): unknown[] {
  const all = [...parameters];
  all[params] = tagged(all[params], all[url]);
  return Array.from(all, (each) => each ?? null);
}

/** A request of a batch is a URL, the arguments of `http.request`, or an object. */
function ofBatch(request: unknown): unknown {
  if (Array.isArray(request)) return withTag(request, 1, 3);
  const { url, params, clean } = request as { url?: unknown; params?: unknown; clean?: unknown };
  // Only the result of `http.url` has the method `clean`.
  if (typeof request === 'string' || clean !== undefined) return withTag(['GET', request], 1, 3);
  return { ...(request as object), params: tagged(params, url) };
}

const calls = http as unknown as Record<string, Call>;
for (const [name, [url, params]] of Object.entries(POSITIONS)) {
  const call = calls[name]!;
  calls[name] = (...parameters) => call(...withTag(parameters, url, params));
}
const batch = calls.batch!;
calls.batch = (requests) => {
  if (Array.isArray(requests)) return batch(requests.map(ofBatch));
  const named = Object.entries(requests as object).map(([name, request]) => [name, ofBatch(request)]);
  return batch(Object.fromEntries(named));
};

/** A script that chooses its system tags keeps those that say whether a request was served. */
export function keepOutcomeTags(options: Options | undefined): void {
  if (options?.systemTags) options.systemTags = [...new Set([...options.systemTags, 'status', 'expected_response'])];
}
