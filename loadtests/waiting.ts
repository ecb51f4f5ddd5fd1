/**
 * Counts the HTTP requests that are waiting for their answer. k6 has no metric of a request that it interrupts, so a service that
 * hangs would otherwise seem to serve all. `orchestrator/programs/k6/entry.ts` loads this before a user's script.
 */
import execution from 'k6/execution';
import http from 'k6/http';
import { Counter } from 'k6/metrics';
import { POSITIONS, withoutIds } from './request_origin.ts';

/** `orchestrator/model/timeline/waiting.ts` reads it. */
const waiting = new Counter('gameday_waiting');
/** The seconds take turns at so many series. Each falls back to 0 before its next turn, unless a request hangs. */
const SLOTS = 8;
/** A route that was slow the last time has longer turns. */
const SLOW = { afterMs: 4000, turnMs: 10_000 };
/** Each virtual user names no more than this many routes, since each makes series. */
const NAMES_MAX = 30;
const OTHER = 'other requests';

type Call = (...parameters: unknown[]) => unknown;
type Params = { readonly tags?: { readonly name?: unknown } } | undefined;

/** A route of this virtual user, with its tags for each slot. */
interface Route {
  readonly tags: readonly Record<string, string>[];
  wasSlow: boolean;
}

const routes = new Map<string, Route>();
/** Taking the ids out of a URL costs k6 a third as much as the request, so the first URLs are remembered. */
const paths = new Map<unknown, string>();
const PATHS_MAX = 100;
let ownTags: Record<string, unknown> | undefined;

function nameOf(url: unknown, params: unknown): string {
  ownTags ??= execution.vu.metrics.tags;
  const known = (params as Params)?.tags?.name ?? ownTags.name ?? paths.get(url);
  if (known !== undefined) return String(known);
  const path = withoutIds((url as { name?: unknown })?.name ?? url).replaceAll('#', `\${}`);
  if (paths.size < PATHS_MAX) paths.set(url, path);
  return path;
}

function routeOf(method: string, name: string): Route {
  const known = routes.get(method + name);
  if (known !== undefined) return known;
  if (routes.size >= NAMES_MAX && name !== OTHER) return routeOf('', OTHER);
  const tags = Array.from({ length: 2 * SLOTS }, (_, slot) => ({ method, name, gameday_slot: String(slot) }));
  routes.set(method + name, { tags, wasSlow: false });
  return routes.get(method + name)!;
}

/** @param find returns the route of the request that the arguments make */
function counted(call: Call, find: (parameters: unknown[]) => Route, isAsync = false): Call {
  return (...parameters) => {
    // setup() and teardown() run as the virtual user 0.
    if (__VU === 0) return call(...parameters);
    const route = find(parameters);
    const began = Date.now();
    const slot = route.wasSlow ? SLOTS + (Math.floor(began / SLOW.turnMs) % SLOTS) : Math.floor(began / 1000) % SLOTS;
    const end = () => {
      waiting.add(-1, route.tags[slot]);
      route.wasSlow = Date.now() - began > SLOW.afterMs;
    };
    waiting.add(1, route.tags[slot]);
    let promise: Promise<unknown> | undefined;
    try {
      if (!isAsync) return call(...parameters);
      promise = (call(...parameters) as Promise<unknown>).finally(end);
      return promise;
    } finally {
      if (promise === undefined) end();
    }
  };
}

const calls = http as unknown as Record<string, Call>;
for (const [name, [url, params]] of Object.entries(POSITIONS)) {
  const method = name === 'del' ? 'DELETE' : name.toUpperCase();
  calls[name] = counted(
    calls[name]!,
    (given) => routeOf(url === 0 ? method : String(given[0]).toUpperCase(), nameOf(given[url], given[params])),
    name === 'asyncRequest',
  );
}
calls.batch = counted(calls.batch!, () => routeOf('', 'http.batch()'));
