/** The attempts of a run's containers and of k6 to reach hosts that the manifest does not allow. Pure. */

import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { allowAdvice, type Place, placeText } from './allow.ts';
import type { EpochMs } from './verdict.ts';

export interface Attempt extends Partial<Place> {
  /** The service, or `k6`. */
  readonly by: string;
}

/** All attempts of one service on one port of one host. The host is absent if the attempts did not name it. */
export interface Blocked extends Attempt {
  readonly count: number;
  /** Those that were made during the load. */
  readonly countInLoad: number;
  readonly firstAt: EpochMs;
  readonly lastAt: EpochMs;
}

/** A script may compute any number of names. Further ones count together. */
const HOSTS_MAX = 100;
const NAMED_MAX = 5;
const ERROR_TRACKER =
  /(^|\.)(sentry|glitchtip|bugsnag|rollbar|honeybadger|airbrake|raygun|datadoghq|newrelic|nr-data)\./;

export function withAttempt(all: readonly Blocked[], given: Attempt, at: EpochMs, isInLoad: boolean): Blocked[] {
  const indexOf = ({ by, host, port }: Attempt) =>
    all.findIndex((each) => each.by === by && each.host === host && each.port === port);
  const attempt = indexOf(given) < 0 && all.length >= HOSTS_MAX ? { by: given.by } : given;
  const index = indexOf(attempt);
  const { count = 0, countInLoad = 0, firstAt = at } = all[index] ?? {};
  const now = { ...attempt, count: count + 1, countInLoad: countInLoad + Number(isInLoad), firstAt, lastAt: at };
  return index < 0 ? [...all, now] : all.with(index, now);
}

/** Returns `blocked 81 attempts of api to reach pay.example.com:443`. */
export function countText(blocked: Blocked): string {
  if (blocked.host?.startsWith('/')) return `hid the socket ${blocked.host} from ${blocked.by}`;
  return `blocked ${counted(blocked.count, 'attempt')} of ${blocked.by} to reach ${hostText(blocked)}`;
}

/** A service calls an error tracker because something has failed, so that is never the cause. */
export function mayBeNeeded({ host = '' }: Attempt): boolean {
  return !ERROR_TRACKER.test(host);
}

/** Keeps the hosts that were tried most. Nobody should be told to allow a database that only a seed job has tried. */
export function likeliest(blocked: readonly Blocked[]): Blocked[] {
  const mostInLoad = Math.max(...blocked.map(({ countInLoad }) => countInLoad));
  const most = Math.max(...blocked.map(({ count }) => count));
  return blocked.filter(({ count, countInLoad }) =>
    mostInLoad > 0 ? 2 * countInLoad >= mostInLoad : 20 * count >= most,
  );
}

/** Names the hosts, and the line that allows them, in one sentence. */
export function blockedText(blocked: readonly Attempt[], allow: readonly string[] | undefined): string {
  const named = blocked.slice(0, NAMED_MAX);
  const hostsOf = (by: string) => listText(named.filter((each) => each.by === by).map(hostText));
  const clauses = [...new Set(named.map(({ by }) => by))].map((by) => `${by} from reaching ${hostsOf(by)}`);
  const more = blocked.length > NAMED_MAX ? ` (and ${blocked.length - NAMED_MAX} more)` : '';
  const places = named.map(({ host = 'HOST', port }) => ({ host, port }));
  return `the run blocked ${listText(clauses)}${more}: ${allowAdvice(allow, places)}`;
}

function hostText({ host, port }: Attempt): string {
  return host === undefined ? 'another host' : placeText({ host, port });
}
