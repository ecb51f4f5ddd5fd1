/**
 * Many libraries count a request for `/metrics` like any other. A run scrapes each second and a team far less often, so
 * these requests would dilute a mean latency or an error ratio. They show before the load, when nothing else asks the
 * service. Pure.
 */

import { lowerMedian } from '../../../basics/median.ts';
import { mean } from '../../model/statistics.ts';
import { familyOf, increments, type Track } from './tracks.ts';

/** The fewest increments before the load that show a habit. */
const IDLE_TICKS_MIN = 2;
/** A scrape, a health probe and a probe for readiness. More than that is the service's own work. */
const REQUESTS_IN_TICK_MAX = 3;

export interface WithoutOwnScrapes {
  readonly tracks: readonly Track[];
  /**
   * False if a timer of the service could have caused the same increments: they are not exactly one for each scrape, or
   * the metric does not look like one of served requests.
   */
  readonly isCertain: boolean;
}

/**
 * Returns the tracks as they would be with fewer scrapes, or null if none of them counts scrapes.
 * @param loadAt the last tick before the load
 * @param share gives the team's scrapes for each one of the run
 */
export function withoutOwnScrapes(
  tracks: readonly Track[],
  loadAt: number,
  share: (track: Track) => number,
): WithoutOwnScrapes | null {
  const changed = new Map<Track, Track>();
  let isCertain = true;
  const counters = tracks.filter((track) => mayCountScrapes(track) && loadAt - track.bornAt >= IDLE_TICKS_MIN);
  for (const family of Map.groupBy(counters, familyOf).values()) {
    const idle = family.map((track) => usualIncrement(track, loadAt));
    const requests = Math.max(0, ...idle.filter((_, i) => !isSum(family[i]!)));
    const isOfRequests = /request|http|scrape/i.test(family[0]!.labels.__name__!);
    if (!Number.isInteger(requests) || requests < 1 || requests > (isOfRequests ? REQUESTS_IN_TICK_MAX : 1)) continue;
    isCertain &&= requests === 1 && isOfRequests;
    for (const [i, track] of family.entries()) changed.set(track, lessBy(track, idle[i]! * (1 - share(track))));
  }
  return changed.size === 0 ? null : { tracks: tracks.map((track) => changed.get(track) ?? track), isCertain };
}

/** Returns what each scrape adds, or 0 if a count moves at a pace of its own. A health check may come on top. */
function usualIncrement(track: Track, loadAt: number): number {
  const idle = increments(track, track.bornAt, loadAt);
  const usual = lowerMedian(idle);
  return isSum(track) || (usual === 1 && mean(idle) >= 0.75) || idle.every((each) => each === usual) ? usual : 0;
}

function isSum({ labels, part }: Track): boolean {
  return part === 'sum' || labels.__name__!.endsWith('_sum');
}

/** A scrape succeeds, so it is in no series of failures. Seconds go by without it. */
function mayCountScrapes({ kind, pushedAtHomeMs, labels: { __name__: name = '', ...labels } }: Track): boolean {
  if (pushedAtHomeMs !== undefined) return false;
  if (kind !== 'counter' || /uptime|_seconds_total$|err|fail/i.test(name)) return false;
  return !Object.entries(labels).some(
    ([label, value]) => label !== 'le' && /^([45](\d\d|xx)|error|fail\w*)$/i.test(value),
  );
}

function lessBy(track: Track, amount: number): Track {
  const totals = new Float64Array(track.totals.length);
  // A late scrape leaves one tick without an increment and the next with two, so one tick may be owed.
  let owed = 0;
  for (const [i, increment] of increments(track, 0, totals.length - 1).entries()) {
    const rest = increment - amount - owed;
    owed = Math.min(amount, Math.max(0, -rest));
    totals[i + 1] = totals[i]! + Math.max(0, rest);
  }
  const values = track.values.map((value, tick) => {
    const setAt = track.lastSetAt[tick]!;
    return setAt < 0 ? value : track.values[setAt]! + totals[tick]! - totals[setAt]!;
  });
  return { ...track, totals, values };
}
