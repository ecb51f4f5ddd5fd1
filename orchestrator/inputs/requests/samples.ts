/** The one reader of the lines that k6 writes with `--out json`, for runs and for the gate. */
import type { Tags } from '../../model/traffic.ts';
import { parsed } from '../history/timings.ts';

export interface Sample {
  readonly metric: string;
  /** Epoch milliseconds, with fractions. */
  readonly at: number;
  readonly value: number;
  readonly tags: Tags;
  /** Such as `vu` and `iter`. */
  readonly metadata: Tags;
}

/** k6 describes a metric before its first sample. */
export interface MetricDescription {
  readonly metric: string;
  /** Such as `counter` or `trend`. */
  readonly type: string;
  readonly isTime: boolean;
  readonly thresholds: readonly string[];
}

interface Line extends Pick<Sample, 'metric'> {
  readonly type: 'Metric' | 'Point';
  readonly data: Partial<Pick<Sample, 'metadata'>> & {
    readonly type: string;
    readonly contains: string;
    readonly thresholds?: readonly (string | { readonly threshold: string })[] | null;
    readonly time: string;
    readonly value: number;
    readonly tags?: Tags | null;
  };
}

/**
 * Returns a function that turns a line into a sample. It returns undefined for any other line, and for a damaged one.
 * @param metrics a pattern for the names that are needed. Most lines are of other metrics, and need not be parsed.
 */
export function sampleParser(metrics = '[^"]+', describe?: (description: MetricDescription) => void) {
  const wanted = new RegExp(`"metric":"(?:${metrics})"`);
  return (line: string): Sample | undefined => {
    const { type, metric, data } = wanted.test(line) ? parsed<Line>(line) : {};
    if (metric === undefined || data === undefined) return undefined;
    if (type === 'Point')
      return {
        metric,
        at: epochMs(data.time),
        value: data.value,
        tags: data.tags ?? {},
        metadata: data.metadata ?? {},
      };
    const thresholds = (data.thresholds ?? []).map((each) => (typeof each === 'string' ? each : each.threshold));
    describe?.({ metric, type: data.type, isTime: data.contains === 'time', thresholds });
    return undefined;
  };
}

/** Parses a time, keeping the fractions of a millisecond that `Date` drops. */
function epochMs(time: string): number {
  return Date.parse(time) + Number(`0.${/\.\d{3}(\d+)/.exec(time)?.[1] ?? 0}`);
}
