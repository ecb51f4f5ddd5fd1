/** Says where a rising load is no longer served, and why. */
import { formatValue } from '../model/format.ts';

type Period = Readonly<Record<'offered' | 'served' | 'processors' | 'cores' | 'fsync', number>>;

/** Below this share of the offered rate the system does not keep up. */
const KEPT_UP = 0.9;
const BUSY = 0.9;
const SLOW_FSYNC_SECONDS = 0.05;
const NO_LIMIT = 'Neither the CPU nor the disk was saturated: `gameday run --capacity` looks for the limit.';

export const rateText = (perSecond: number) => (Number.isNaN(perSecond) ? '–' : `${Math.round(perSecond)}/s`);

/** Describes the rate at which throughput stops following the load, and the resource that ran out there. */
export function describeSaturation(periods: readonly Period[]): string {
  const peak = Math.max(...periods.map(({ served }) => served || 0));
  // A rate that was served later does not show saturation: the system was only warming up.
  const saturated = periods.find(({ offered, served }) => offered > peak && served < KEPT_UP * offered);
  if (saturated === undefined)
    return `The system kept up to the end, at ${rateText(peak)}. Raise the rate to find its limit.`;
  // A resource may run out only at the end of that period.
  const limit =
    describeBottleneck(saturated) ??
    describeBottleneck(periods[periods.indexOf(saturated) + 1] ?? saturated) ??
    NO_LIMIT;
  return `Throughput falls behind at a load of ${rateText(saturated.offered)}; its peak is ${rateText(peak)}. ${limit}`;
}

function describeBottleneck({ processors, cores, fsync }: Period): string | undefined {
  if (processors >= BUSY) return `The CPU was the bottleneck: ${formatValue(processors, 'percentunit', 0)} in use.`;
  if (fsync >= SLOW_FSYNC_SECONDS)
    return `The disk was probably the bottleneck: an fsync took ${formatValue(fsync, 's')}.`;
  if (cores >= BUSY) return `One process was probably the bottleneck: it used ${cores.toFixed(1)} cores.`;
  return undefined;
}
