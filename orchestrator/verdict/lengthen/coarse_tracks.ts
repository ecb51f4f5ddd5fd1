/** Makes the counters of cAdvisor, which has a new value only every 10 to 20 s, read like those of a page. Pure. */

import type { Ticks, Track } from './tracks.ts';

const STEADY = /^container_(cpu|network|fs|pressure)_/;
/** After this time without a change, a counter has stopped, and is not only waiting for its next sample. */
const APART_MS_MAX = 25_000;

/** Spreads each step over the ticks since the one before. The first and the last pace also hold beyond their steps. */
export function withSpreadSteps(track: Track, { grid }: Ticks): Track {
  const { kind, labels, values, totals, bornAt } = track;
  if (kind !== 'counter' || !STEADY.test(labels.__name__ ?? '')) return track;
  const steps = [...totals.keys()].filter((tick) => tick > bornAt && totals[tick] !== totals[tick - 1]);
  const isNear = (one: number, other: number) => Math.abs(one - other) * grid.stepMs <= APART_MS_MAX;
  const gains = totals.map((total, tick) => {
    const last = Math.min(
      steps.length - 2,
      Math.max(
        0,
        steps.findLastIndex((step) => step <= tick),
      ),
    );
    const [from, to] = [steps[last], steps[last + 1]];
    if (from === undefined || to === undefined || tick < bornAt || !isNear(from, to)) return 0;
    const reached = tick > to ? Math.min(tick, to + APART_MS_MAX / grid.stepMs) : tick;
    const spread = totals[from]! + ((totals[to]! - totals[from]!) * (reached - from)) / (to - from);
    return Math.max(spread - total, -values[tick]!);
  });
  const withGains = (numbers: Float64Array) => numbers.map((each, tick) => each + gains[tick]!);
  return { ...track, values: withGains(values), totals: withGains(totals) };
}
