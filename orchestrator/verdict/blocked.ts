/** Decides which of the hosts that a run has blocked may be the cause of a failure. A service may well work without one. Pure. */

import type { Blocked } from '../model/blocked.ts';
import type { RunRecord } from '../model/record.ts';
import { Counts, type Route } from '../model/timeline/counts.ts';
import type { Timeline } from '../model/timeline/timeline.ts';

/** k6 pushes its counts once a second. */
const SECOND_MS = 1000;
/** A share of the requests that is too small to matter. */
const STRAY_SHARE = 0.01;
/** A failure has begun later than the load if chance explains the successes before it less often than this. */
const CHANCE = 0.001;
/** A client may retry for this long before a request fails. */
const RETRIES_MS = 30_000;
/** A member that exits for want of a host has tried it this shortly before. */
const BEFORE_EXIT_MS = 5000;

interface Second {
  readonly at: number;
  readonly served: number;
  readonly failed: number;
}

/** Counts the served and the failed requests in each second of the load. A failed check counts as a failure. */
function secondsOf({ seconds }: Timeline): Second[] {
  return seconds.map(({ to, routes }) => {
    const of = (wanted: Route['kind']) => [...routes].flatMap(([{ kind }, counts]) => (kind === wanted ? counts : []));
    const [requests, checks] = [Counts.sum(of('request')), Counts.sum(of('check'))];
    return { at: to, served: requests.served, failed: requests.unserved + checks.failed };
  });
}

/** What has gone wrong: requests or a recovery have failed, requests were slow, or an alert on something else has fired. */
export type Symptom = 'errors' | 'slowness' | 'other';

/** Returns the hosts that the run cannot rule out. */
export function suspects({ blocked = [], faults }: RunRecord, timeline: Timeline, symptom: Symptom): Blocked[] {
  if (blocked.length === 0) return [];
  const seconds = secondsOf(timeline);
  const during = (isWanted: (at: number) => boolean) => totalOf(seconds.filter(({ at }) => isWanted(at)));
  const all = totalOf(seconds);
  const faultAt = Math.min(...faults.flatMap(({ injectedAt }) => injectedAt ?? []));
  const calm = during((at) => at <= faultAt);
  const workedUntilFault = faultAt < Number.POSITIVE_INFINITY && calm.served > 0 && !calm.isFailing;
  const followsLoad = ({ countInLoad }: Blocked) => countInLoad >= Math.max(3, STRAY_SHARE * (all.served + all.failed));
  const explainsErrors = (host: Blocked) => {
    const { firstAt } = host;
    const onset = seconds.find(({ at, failed }) => failed > 0 && at >= firstAt - SECOND_MS)?.at;
    if (onset === undefined || (workedUntilFault && firstAt < faultAt)) return false;
    if (followsLoad(host)) return onset - Math.max(firstAt, seconds[0]!.at) <= RETRIES_MS;
    // A cause comes before its effect.
    if (during((at) => at < firstAt - SECOND_MS).isFailing) return false;
    const { served } = during((at) => firstAt <= at - SECOND_MS && at < onset);
    return (1 - during((at) => at >= onset).failedShare) ** served > CHANCE;
  };
  return blocked.filter((host) => {
    if (all.served === 0) return true;
    if (symptom === 'errors') return explainsErrors(host);
    return followsLoad(host) || (symptom === 'other' && all.isFailing && explainsErrors(host));
  });
}

/** Returns the hosts that the member of this name tried shortly before it exited, or before the load that it did not survive. */
export function triedBeforeExit({ blocked = [], exits = [], load }: RunRecord, subject: string | undefined): Blocked[] {
  const exit = exits.find(({ name }) => name === subject);
  if (exit === undefined) return [];
  const isSoon = (after: number) => exit.at <= after + BEFORE_EXIT_MS;
  return blocked.filter(
    ({ by, firstAt, lastAt }) =>
      exit.name.split(':')[0] === by && firstAt <= exit.at && (isSoon(lastAt) || isSoon(load?.from ?? 0)),
  );
}

function totalOf(seconds: readonly Second[]) {
  const served = seconds.reduce((sum, second) => sum + second.served, 0);
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0);
  const failedShare = failed / (served + failed + 1);
  return { served, failed, failedShare, isFailing: failed > 2 && failedShare > STRAY_SHARE };
}
