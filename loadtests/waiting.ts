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

type Call = (...parameters: unknown[]) => unknown;

/** For each route of this virtual user, whether its last request was slow. */
const wasSlow = new Map<string, boolean>();

function nameOf(url: unknown, params: unknown): string {
  const given = (params as { tags?: { name?: unknown } } | undefined)?.tags?.name ?? execution.vu.metrics.tags.name;
  const name = String(given ?? withoutIds((url as { name?: unknown })?.name ?? url).replaceAll('#', `\${}`));
  return wasSlow.has(name) || wasSlow.size < NAMES_MAX ? name : '(other)';
}

/** @param routeOf returns the method and the name of the request that the arguments make */
function counted(
  call: Call,
  routeOf: (parameters: unknown[]) => [method: string, name: string],
  isAsync = false,
): Call {
  return (...parameters) => {
    // setup() and teardown() run as the virtual user 0.
    if (__VU === 0) return call(...parameters);
    const [method, name] = routeOf(parameters);
    const began = Date.now();
    const slot = wasSlow.get(name)
      ? SLOTS + (Math.floor(began / SLOW.turnMs) % SLOTS)
      : Math.floor(began / 1000) % SLOTS;
    const tags = { method, name, group: '', gameday_slot: String(slot) };
    const end = () => {
      waiting.add(-1, tags);
      wasSlow.set(name, Date.now() - began > SLOW.afterMs);
    };
    waiting.add(1, tags);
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
    (given) => [url === 0 ? method : String(given[0]).toUpperCase(), nameOf(given[url], given[params])],
    name === 'asyncRequest',
  );
}
calls.batch = counted(calls.batch!, () => ['', 'http.batch()']);
