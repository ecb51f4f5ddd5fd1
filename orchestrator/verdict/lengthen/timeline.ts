/** Writes the samples that the team's Prometheus would scrape if windows of a run followed each other and repeated. Pure. */

import type { HistogramBucket } from '../../programs/prometheus/api.ts';
import { exponentialHistogram } from '../../programs/prometheus/histogram.ts';
import { keyOf } from '../../programs/prometheus/pieces.ts';
import type { WrittenSample, WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { Reading } from './readings.ts';
import type { Track, Window } from './tracks.ts';

/** A window of the run that is played, or repeated, for some ticks. In an empty window nothing changes. */
export interface Segment {
  readonly window: Window;
  readonly ticks: number;
  /** Absent if the window is played once. */
  readonly reading?: Reading;
}

export interface Timeline {
  readonly segments: readonly Segment[];
  readonly tickMs: number;
  /** The stored time of the timeline's tick 0. Its clocks show the time of the run's tick `clockAt` then. */
  readonly startMs: number;
  readonly clockAt: number;
  /** The stored time of one scrape, from which the others are whole intervals away. */
  readonly scrapedAtMs: number;
}

/**
 * Returns the continued series, with the prefix before each metric's name.
 * @param intervalOf gives the time between two samples of a track
 */
export function continuedSeries(
  tracks: readonly Track[],
  timeline: Timeline,
  prefix: string,
  intervalOf: (track: Track) => number,
): WrittenSeries[] {
  const { segments, tickMs, startMs, scrapedAtMs } = timeline;
  const endMs = startMs + tickMs * segments.reduce((sum, { ticks }) => sum + ticks, 0);
  return [...Map.groupBy(tracks, ({ labels }) => keyOf(labels)).values()].map((parts) => {
    const { labels, part, pushedAtHomeMs } = parts[0]!;
    const intervalMs = intervalOf(parts[0]!);
    const players = parts.map((track) => new Player(track, timeline));
    const samples: WrittenSample[] = [];
    let wasPresent = false;
    const firstMs = scrapedAtMs - Math.floor((scrapedAtMs - startMs - 1) / intervalMs) * intervalMs;
    for (let timeMs = firstMs; timeMs <= endMs; timeMs += intervalMs) {
      const values = players.map((player) => player.valueAt(Math.ceil((timeMs - startMs) / tickMs)));
      const value = values[0]!;
      if (value !== null)
        samples.push(part === undefined ? { timeMs, value } : { timeMs, histogram: histogramOf(parts, values) });
      // A pushed series ends without a stale marker.
      else if (wasPresent && pushedAtHomeMs === undefined)
        samples.push({ timeMs, stale: part === undefined ? 'float' : 'histogram' });
      wasPresent = value !== null;
    }
    return { labels: { ...labels, __name__: prefix + labels.__name__ }, samples };
  });
}

/** @param parts the count, the sum and then the buckets of a native histogram */
function histogramOf(parts: readonly Track[], values: readonly (number | null)[]) {
  const buckets = parts.flatMap(({ part }, i): HistogramBucket[] =>
    typeof part === 'object' && values[i] ? [[part[0], part[1], part[2], String(values[i])]] : [],
  );
  return exponentialHistogram({ count: String(values[0]), sum: String(values[1]), buckets });
}

/** Its multiples spread more evenly than those of any other number. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Plays one track along a timeline. */
class Player {
  readonly #track: Track;
  readonly #timeline: Timeline;
  #index = 0;
  /** The tick of the timeline after which the current segment begins, and the track's value at it. */
  #begin = 0;
  #valueAtBegin: number;

  constructor(track: Track, timeline: Timeline) {
    this.#track = track;
    this.#timeline = timeline;
    this.#valueAtBegin = track.values[timeline.segments[0]!.window.from]!;
  }

  /** Returns the value at a tick from 1 on, or null where the series is absent. Ticks must not decrease. */
  valueAt(tick: number): number | null {
    const { segments } = this.#timeline;
    while (tick > this.#begin + segments[this.#index]!.ticks) {
      const { ticks } = segments[this.#index]!;
      if (ticks > 0) this.#valueAtBegin = this.#value(ticks);
      this.#begin += ticks;
      this.#index += 1;
    }
    return this.#isPresent(tick - this.#begin) ? this.#value(tick - this.#begin) : null;
  }

  /** Returns the tick of the run that is played so many ticks into the segment, and the repetitions before it. */
  #place(ticks: number): [source: number, repetitions: number] {
    const { window, reading } = this.#timeline.segments[this.#index]!;
    const length = window.to - window.from;
    if (length === 0 || reading?.slopes.has(this.#track)) return [window.to, 0];
    const repetitions = Math.floor((ticks - 1) / length);
    // The length of a window without a period is chance. Scrapes in step with it would see a noisy gauge as a steady
    // one, so each repetition of a gauge begins at another place.
    const isShifted = this.#track.kind === 'gauge' && !reading?.isPeriodic;
    const shift = isShifted ? Math.floor(((repetitions * GOLDEN_RATIO) % 1) * length) : 0;
    return [window.from + 1 + ((ticks - 1 + shift) % length), repetitions];
  }

  /** A series that began in a window, as one of errors does, does not end when the window repeats. */
  #isPresent(ticks: number): boolean {
    const { isPresent, bornAt } = this.#track;
    const [source] = this.#place(ticks);
    if (source >= bornAt) return isPresent[source] === 1;
    const { segments } = this.#timeline;
    const played = segments.slice(0, segments[this.#index]!.reading ? this.#index + 1 : this.#index);
    return isPresent[Math.max(source, ...played.map(({ window }) => window.to))] === 1;
  }

  #value(ticks: number): number {
    const { kind, values, totals, lastSetAt, perMs } = this.#track;
    const { segments, tickMs, clockAt } = this.#timeline;
    const { window, reading } = segments[this.#index]!;
    const { from, to } = window;
    const [source, repetitions] = this.#place(ticks);
    if (kind === 'gauge') {
      // The trend of the past leads up to what was measured.
      const trendTicks = this.#index === 0 ? ticks - segments[0]!.ticks : ticks;
      const value = values[source]! + (reading?.slopes.get(this.#track) ?? 0) * trendTicks;
      return values[source]! >= 0 && !this.#track.isSigned ? Math.max(0, value) : value;
    }
    const isSetNow = lastSetAt[source]! > from;
    const wasSetBefore = repetitions > 0 && lastSetAt[to]! > from;
    if (kind === 'clock') {
      if (!isSetNow && !wasSetBefore) return this.#valueAtBegin;
      const laterTicks = clockAt + this.#begin + (isSetNow ? repetitions : repetitions - 1) * (to - from) - from;
      return values[isSetNow ? source : to]! + laterTicks * tickMs * perMs;
    }
    if (isSetNow) return values[source]!;
    const before = wasSetBefore ? values[to]! : this.#valueAtBegin + repetitions * (totals[to]! - totals[from]!);
    // Rounding must not make a counter fall by its last digit, which would be a reset.
    const total = before + (totals[source]! - totals[from]!);
    return Number.isInteger(total) && total < 1e14 ? total : Number(total.toPrecision(14));
  }
}
