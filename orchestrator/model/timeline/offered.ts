/** The load that a run asks for over time, and whether a rise of it explains an incident. Pure. */
import { levelAt } from '../../../loadtests/lib/levels.ts';
import { PROFILES, rateAt } from '../../../loadtests/profiles.ts';
import { loadedMs, type RunRecord } from '../record.ts';
import type { Span } from '../verdict.ts';

/** A system that has served a level for this long can take it. */
const PROVEN_MS = 5000;
/** A level is a peak if it is this many times the median. */
const PEAK_FACTOR = 1.2;
const STEP_MS = 250;
const MEDIAN_OF = 101;

/** Returns iterations a second, or virtual users for an executor without a rate. It is constant if the plan is not known. */
export function offeredAt(record: RunRecord, at: number): number {
  const { own, profile, ratePerSecond, durationMs, segmentMs = durationMs, spikes } = record.scenario.load;
  const elapsedMs = Math.max(0, Math.min(loadedMs(record, at), durationMs - 1));
  const ms = elapsedMs % segmentMs || 0;
  if (own?.executors !== undefined) return own.executors.reduce((sum, { levels }) => sum + levelAt(levels, ms), 0);
  if (!Object.hasOwn(PROFILES, profile)) return 1;
  const segment = Math.floor(elapsedMs / segmentMs);
  const left = spikes?.map((spike) => ({ ...spike, atMs: spike.atMs - segment * segmentMs }));
  return rateAt({ profile, ratePerSecond, durationSeconds: segmentMs / 1000, segment, spikes: left }, ms / 1000);
}

/**
 * Returns the record with the real end of each executor that runs a number of iterations, as a burst of users does.
 * @param lastAt returns when the last request of a scenario began
 */
export function withRealEnds(record: RunRecord, lastAt: (scenario: string) => number | undefined): RunRecord {
  const { scenario } = record;
  const { own } = scenario.load;
  if (own?.executors === undefined || own.executors.length === 1) return record;
  const executors = own.executors.map((executor) => {
    const [end, [first]] = [executor.endsWhenDone && lastAt(executor.name), executor.levels];
    return end
      ? { ...executor, levels: [first!, [Math.max(first![0], loadedMs(record, end)), first![1]] as const] }
      : executor;
  });
  return { ...record, scenario: { ...scenario, load: { ...scenario.load, own: { ...own, executors } } } };
}

/**
 * Returns undefined if the load had not risen when an incident began. Otherwise `relievedAt` is when it was back at the level
 * that the system had served.
 */
export function riseAt(record: RunRecord, onset: number, end: number): { readonly relievedAt?: number } | undefined {
  const level = (at: number) => offeredAt(record, at);
  const recent = Array.from({ length: (PROVEN_MS + 2000) / STEP_MS }, (_, step) => onset - PROVEN_MS + step * STEP_MS);
  const peakAt = recent.reduce((highest, at) => (level(at) > level(highest) ? at : highest));
  const median = medianLevel(record, end);
  const earlier = recent.filter((at) => at <= peakAt).map(level);
  const proven = 1.01 * Math.min(...earlier, ...(level(peakAt) > PEAK_FACTOR * median ? [median] : []));
  if (level(peakAt) <= proven) return undefined;
  for (let at = peakAt; at < end; at += STEP_MS) if (level(at) <= proven) return { relievedAt: Math.round(at) };
  return {};
}

/** Returns when the last peak of the load was over, or undefined if the load has none. */
export function endOfPeaks(record: RunRecord, end: number): number | undefined {
  const usualMax = PEAK_FACTOR * medianLevel(record, end);
  for (let at = end; at > record.load!.from; at -= STEP_MS) if (offeredAt(record, at) > usualMax) return at;
  return undefined;
}

export function medianLevel(record: RunRecord, end: number): number {
  const start = record.load!.from;
  const all = Array.from({ length: MEDIAN_OF }, (_, step) =>
    offeredAt(record, start + ((end - start) * step) / MEDIAN_OF),
  );
  return all.sort((one, other) => one - other)[Math.floor(MEDIAN_OF / 2)]!;
}

/** Whether the load is clearly higher at the later time. */
export function hasRisen(record: RunRecord, earlier: number, later: number): boolean {
  return offeredAt(record, later) > PEAK_FACTOR * offeredAt(record, earlier);
}

/** Whether k6 may interrupt users of a scenario in the span, while another scenario hides that from their total. */
export function mayHandOver(record: RunRecord, scenario: string | undefined, span: Span): boolean {
  const { executors = [] } = record.scenario.load.own ?? {};
  const [from, to] = [loadedMs(record, span.from) - 2000, loadedMs(record, span.to)];
  const interrupts = ({ name, levels, gracesMs }: (typeof executors)[number]) =>
    name === (scenario ?? name) && gracesMs.some((ms) => levelAt(levels, to - ms) < levelAt(levels, from - ms));
  return executors.length > 1 && executors.some(interrupts);
}
