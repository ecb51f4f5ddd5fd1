/** Places times on the timeline. The page's script includes this file, so it imports nothing. */

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** A bar of one moment is still this many percent wide. */
const BAR_WIDTH_MIN = 0.3;

/** The position of a time, in percent of the width. */
export function percentAt(time: number, { from, to }: TimeRange): number {
  return ((time - from) / (to - from)) * 100;
}

/** Returns the visible part of a bar in percent, or null if there is none. */
export function barPlace(bar: TimeRange, shown: TimeRange): { readonly x: number; readonly width: number } | null {
  if (bar.from >= shown.to || (bar.to <= shown.from && bar.from < shown.from)) return null;
  const x = Math.max(0, percentAt(bar.from, shown));
  const width = Math.max(BAR_WIDTH_MIN, Math.min(100, percentAt(bar.to, shown)) - x);
  return { x: Number(x.toFixed(3)), width: Number(width.toFixed(3)) };
}

const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
const TICK_MS = [1, 2, 5, 10, 20, 50, 100, 200, 500, ...TICK_SECONDS.map((seconds) => seconds * 1000)];
const HOUR_MS = 3_600_000;

/** Returns round times in milliseconds, and the decimals of a second that tell them apart. */
export function roundTicks({ from, to }: TimeRange, most: number): { times: number[]; decimals: number } {
  const least = (to - from) / most;
  const step = TICK_MS.find((each) => each >= least) ?? Math.ceil(least / HOUR_MS) * HOUR_MS;
  const times: number[] = [];
  for (let time = Math.ceil(from / step) * step; time <= to; time += step) times.push(time);
  return { times, decimals: Math.max(0, 3 - Math.floor(Math.log10(step))) };
}
