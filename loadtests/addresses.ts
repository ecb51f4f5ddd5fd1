/**
 * Tags named HTTP requests with the address that they go to. k6 replaces the tag `url` by the tag `name` where a script sets one, so nothing
 * else would show whether such requests reach the nodes. `orchestrator/programs/k6/entry.ts` loads this before a user's script.
 */
import execution from 'k6/execution';
import http from 'k6/http';
import type { Options } from 'k6/options';
import { originOf, POSITIONS, withoutIds } from './request_origin.ts';

/** `orchestrator/model/traffic.ts` has the same three names. */
const ADDRESS_TAG = 'gameday_address';
const OUTSIDE_LOAD = 'setup';
const PATH_TAG = 'gameday_path';
/** A script turns `name` and `url` off to have few series. So each virtual user tags no more than this many paths. */
const PATHS_MAX = 30;

interface Params {
  readonly tags?: { readonly name?: unknown };
}

type Call = (...parameters: unknown[]) => unknown;

let hosts: Readonly<Record<string, string>> = {};
let lacksUrls = false;
let lacksNames = false;
const paths = new Set<string>();

/** Undefined where k6's own tags say it. They are better, since they follow redirects. */
function addressOf(url: unknown, tags: Params['tags']): string | undefined {
  // setup() and teardown() run as the virtual user 0.
  if (__VU === 0) return OUTSIDE_LOAD;
  const origin = originOf(url, hosts);
  const isNamed = typeof url !== 'string' || (tags?.name ?? execution.vu.metrics.tags.name) !== undefined;
  return isNamed || lacksUrls || origin !== originOf(url, {}) ? origin : undefined;
}

/** Lets the report tell routes apart if none of k6's tags does. */
function pathTag(url: unknown): Record<string, string> {
  if (!lacksUrls || !lacksNames) return {};
  const path = withoutIds(url);
  if (paths.size < PATHS_MAX) paths.add(path);
  return paths.has(path) ? { [PATH_TAG]: path } : {};
}

function tagged(params: unknown, url: unknown): unknown {
  const given = params as Params | null | undefined;
  const address = addressOf(url, given?.tags);
  if (address === undefined) return { ...given };
  return { ...given, tags: { ...given?.tags, ...pathTag(url), [ADDRESS_TAG]: address } };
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

/** Sets the entries of k6's option `hosts` that the tags follow. */
export function tagBy(entries: typeof hosts | null | undefined): void {
  hosts = entries ?? {};
}

/** A script that chooses its system tags keeps those that say whether a request was served, and why not. */
export function keepOutcomeTags(options: Options | undefined): void {
  if (!options?.systemTags) return;
  lacksUrls = !options.systemTags.includes('url');
  lacksNames = !options.systemTags.includes('name');
  options.systemTags = [...new Set([...options.systemTags, 'status', 'expected_response', 'error_code'])];
}
