/**
 * What the backend that copies series from an external Prometheus and the judge of the copy must agree on. The interval
 * between samples is estimated, because such a Prometheus may not reveal its own.
 */

/** The name under which a target's `up` is copied, so that no rule reads a series that it did not ask for. */
export const SCRAPES = 'gameday_observed_up';

/** A series with fewer samples than this is ignored if another series has enough. */
const RELIABLE_SAMPLES_MIN = 5;

/**
 * Returns the median time between two samples in milliseconds, rounded to a likely setting: whole seconds, or tenths below one
 * second. Null for fewer than two samples. `times` must be ascending.
 */
export function cadenceMs(times: readonly number[]): number | null {
  const steps = times
    .slice(1)
    .map((time, i) => time - times[i]!)
    .sort((a, b) => a - b);
  const median = steps[steps.length >> 1];
  if (median === undefined) return null;
  return median < 950 ? Math.max(100, Math.round(median / 100) * 100) : Math.round(median / 1000) * 1000;
}

/** Returns the longest sample interval among the series; null if none has two samples. */
export function slowestCadenceMs(series: readonly (readonly number[])[]): number | null {
  const sure = series.filter((times) => times.length >= RELIABLE_SAMPLES_MIN);
  const known = (sure.length > 0 ? sure : series).flatMap((times) => cadenceMs(times) ?? []);
  return known.length === 0 ? null : known.reduce((slowest, one) => Math.max(slowest, one));
}
