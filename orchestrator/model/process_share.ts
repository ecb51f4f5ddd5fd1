/** A target such as `30%`: this share of the processes, each of them whole. */
import { percent } from './scenario.ts';

/** As a ratio; undefined for a target that is no share. */
export function shareOf(target: string): number | undefined {
  return /^\d+(\.\d+)?\s*%$/.test(target) ? Number.parseFloat(target) / 100 : undefined;
}

/**
 * The indices of the processes, spread evenly, and the same for every fault with this target. Rounded down, so that less than a third stays less.
 * Undefined for a target that is no share.
 */
export function processesIn(target: string, processes: number): number[] | undefined {
  const share = shareOf(target);
  if (share === undefined) return undefined;
  const length = Math.floor(Math.min(1, share) * processes + 1e-9);
  return Array.from({ length }, (_, place) => Math.floor(((place + 1) * processes) / length) - 1);
}

/** What is struck in place of a share that whole processes do not make; undefined where they do. */
export function roundingOf(target: string, processes: number): string | undefined {
  const struck = processesIn(target, processes)?.length;
  if (struck === undefined || Math.abs(shareOf(target)! * processes - struck) < 1e-9) return undefined;
  return `${target} is rounded down to ${struck} of ${processes} processes (${percent(Math.round((1000 * struck) / processes) / 1000)})`;
}
