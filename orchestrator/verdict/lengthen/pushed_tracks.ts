/** Makes the tracks of pushed series read like scraped ones. Pure. */

import { firstWhere } from '../../../basics/first_where.ts';
import { type Pusher, silenceMsMax } from '../pushes.ts';
import type { Ticks, Track } from './tracks.ts';

/**
 * Returns the track without the ticks at which Prometheus only repeats the sample of a silent process. Pushes do not keep
 * in step with the ticks, so that one tick may see none and the next two: a counter gets its value between two pushes.
 */
export function asPushed(track: Track, pusher: Pusher, ticks: Ticks): Track {
  const { times, intervalMs, intervalAtHomeMs } = pusher;
  const lastPush = Array.from({ length: ticks.count }, (_, tick) =>
    Math.max(0, firstWhere(times, (time) => time > ticks.timeOf(tick)) - 1),
  );
  const isPresent = track.isPresent.map((wasPresent, tick) => {
    const [last, next = Number.POSITIVE_INFINITY] = [times[lastPush[tick]!]!, times[lastPush[tick]! + 1]];
    const isRepeated = next - last > silenceMsMax(intervalMs) && ticks.timeOf(tick) - last > ticks.grid.stepMs;
    return isRepeated ? 0 : wasPresent;
  });
  const pushed = { ...track, isPresent, pushedAtHomeMs: intervalAtHomeMs };
  if (track.kind !== 'counter') return pushed;
  const gains = track.totals.map((total, tick) => {
    if (!isPresent[tick]) return 0;
    const next = firstWhere(lastPush, (push) => push > lastPush[tick]!);
    if (!isPresent[next] || !isPresent[next - 1] || track.lastSetAt[next] === next) return 0;
    const [from, to] = [times[lastPush[tick]!]!, times[lastPush[next]!]!];
    const gain = track.totals[next]! - total;
    const share = (gain * Math.max(0, ticks.timeOf(tick) - from)) / (to - from);
    // A rare event stays one event.
    return Number.isInteger(gain) ? Math.round(share) : share;
  });
  const withGains = (numbers: Float64Array) => numbers.map((each, tick) => each + gains[tick]!);
  return { ...pushed, values: withGains(track.values), totals: withGains(track.totals) };
}
