/** Resolves a fault target such as `30%` to whole processes. */
import { percent } from './scenario.ts';

/** Returns the target as a ratio, or undefined if it is not a percentage. */
export function shareOf(target: string): number | undefined {
  return /^\d+(\.\d+)?\s*%$/.test(target) ? Number.parseFloat(target) / 100 : undefined;
}

/**
 * The indices of the targeted processes, spread evenly and the same for every fault with this target. The count is
 * rounded down, so that less than a third stays less than a third. Undefined if the target is not a percentage.
 */
export function processesIn(target: string, processes: number): number[] | undefined {
  const share = shareOf(target);
  if (share === undefined) return undefined;
  const length = Math.floor(Math.min(1, share) * processes + 1e-9);
  return Array.from({ length }, (_, place) => Math.floor(((place + 1) * processes) / length) - 1);
}

/** Describes how the share was rounded down to whole processes; undefined if it was not rounded. */
export function roundingOf(target: string, processes: number): string | undefined {
  const struck = processesIn(target, processes)?.length;
  if (struck === undefined || Math.abs(shareOf(target)! * processes - struck) < 1e-9) return undefined;
  return `${target} is rounded down to ${struck} of ${processes} processes (${percent(Math.round((1000 * struck) / processes) / 1000)})`;
}
