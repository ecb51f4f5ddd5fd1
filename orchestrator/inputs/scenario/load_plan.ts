/** Turns a scenario's `load` into a plan, and computes how long the load may take. */

import { parseDuration } from '../../model/duration.ts';
import type { ClosedLoad, LoadPlan } from '../../model/scenario.ts';
import { parseDataRate, parsePercent, parseRate } from '../../model/units.ts';
import type { LoadSource, OverlaySource } from './document.ts';
import { parsed } from './parsed.ts';
import { WORKLOAD_SCRIPT } from './workload.ts';

/** The default number of clients of a closed load. */
const CONCURRENCY_DEFAULT = 10;
/** By default each operation of a burst has its own client, up to this many. */
const BURST_CONCURRENCY_MAX = 100;
/** A script reads back and repeats some of its writes within an iteration, and each operation has its own deadline. */
const OPERATIONS_PER_ITERATION_MAX = 3;

/**
 * Plans a load whose source has passed the schema. `timeScale` shortens the load and leaves its rate as it is.
 * @param wantedMs replaces the duration, and is not scaled
 */
export function loadPlan(
  source: LoadSource,
  overlay: OverlaySource['load'],
  timeScale: number,
  wantedMs?: number,
): LoadPlan {
  const { script = WORKLOAD_SCRIPT, workload, profile } = source;
  const durationText = overlay?.duration ?? source.duration;
  const durationMs = wantedMs ?? Math.round(parsed(durationText ?? '0s', parseDuration) * timeScale);
  const shared = {
    script,
    ...(workload !== undefined && { workload, sendTo: source.send_to, ...workloadOptions(source) }),
    ...(source.readers !== undefined && { readersPerSecond: parsed(source.readers, parseRate) }),
    ...(source.idle !== undefined && { idle: idleTimes(source.idle, timeScale) }),
    profile,
    durationMs,
    ...(source.ends_early && { endsEarly: true as const }),
    deadlineMs: parsed(source.deadline, parseDuration),
    history: source.history,
    via: source.via,
    hasOwnCore: source.own_core,
    ...segment(overlay?.segment ?? source.segment, durationMs, timeScale),
    readShare: source.read_share === undefined ? undefined : parsed(source.read_share, parsePercent),
  };
  if (profile !== 'count' && source.concurrency !== undefined) {
    const cap = overlay?.rate ?? source.rate;
    const ratePerSecond = cap === undefined ? 0 : parsed(cap, parseRate);
    return { ...shared, profile: 'loop', clients: source.concurrency, ratePerSecond };
  }
  if (profile !== 'count' && source.rate === undefined) {
    const own = { limitMs: durationMs, ...(profile !== 'steady' && { profile }) };
    return { ...shared, profile: 'script', ratePerSecond: 0, own };
  }
  if (profile !== 'count') {
    const ofPeak = source.of_peak === undefined ? {} : { ofPeak: parsed(source.of_peak, parsePercent) };
    const share = overlay?.of_peak_max ?? source.of_peak_max;
    const ofPeakMax = share === undefined ? {} : { ofPeakMax: parsed(share, parsePercent) };
    return { ...shared, ...ofPeak, ...ofPeakMax, ratePerSecond: parsed(overlay?.rate ?? source.rate ?? '', parseRate) };
  }
  const closed = closedLoad(source, overlay, durationText === undefined ? 1 : timeScale);
  return { ...shared, ratePerSecond: durationMs === 0 ? 0 : closed.count / (durationMs / 1000), closed };
}

function workloadOptions({ keys, value_size: size, mix }: LoadSource): Pick<LoadPlan, 'keys' | 'valueBytes' | 'mix'> {
  return { keys, mix, valueBytes: typeof size === 'string' ? Math.round(parsed(size, parseSize)) : size };
}

function idleTimes(idle: NonNullable<LoadSource['idle']>, timeScale: number): LoadPlan['idle'] {
  const scaled = (text: string) => Math.round(parsed(text, parseDuration) * timeScale);
  return idle.map((time) => ({ atMs: scaled(time.at), forMs: scaled(time.for) }));
}

function closedLoad(source: LoadSource, overlay: OverlaySource['load'], timeScale: number): ClosedLoad {
  const scaled = (count: number) => Math.max(1, Math.round(count * timeScale));
  if (source.size === undefined) {
    return {
      count: scaled(overlay?.count ?? source.count ?? 0),
      concurrency: source.concurrency ?? CONCURRENCY_DEFAULT,
    };
  }
  const { size } = source;
  return {
    count: size * scaled(overlay?.bursts ?? source.bursts ?? 0),
    concurrency: source.concurrency ?? Math.min(size, BURST_CONCURRENCY_MAX),
    burst: { size, pauseMs: source.pause === undefined ? 0 : parsed(source.pause, parseDuration) },
  };
}

/** Returns the length of a segment. It is absent if one k6 process runs the whole load. */
function segment(text: string | undefined, durationMs: number, timeScale: number): Pick<LoadPlan, 'segmentMs'> {
  if (text === undefined) return {};
  const segmentMs = Math.round(parsed(text, parseDuration) * timeScale);
  return segmentMs > 0 && segmentMs < durationMs ? { segmentMs } : {};
}

/**
 * Returns the longest time that the load can take, which is reached if every operation of every client runs into its
 * deadline.
 */
export function loadTimeMaxMs(load: LoadPlan): number {
  const { durationMs, deadlineMs, closed, own } = load;
  if (own !== undefined) return own.limitMs;
  if (closed === undefined) return durationMs + deadlineMs;
  const rounds = Math.ceil(closed.count / closed.concurrency);
  const pauses = closed.burst === undefined ? 0 : Math.ceil(closed.count / closed.burst.size) * closed.burst.pauseMs;
  return durationMs + pauses + rounds * deadlineMs * OPERATIONS_PER_ITERATION_MAX;
}

/** Parses a size into bytes: `4KB` is 4000. */
function parseSize(text: string): number | undefined {
  return parseDataRate(`${text}/s`);
}
