/** Compares two sets of measurements: before and after a fault, or the base and the head of a gate. Pure. */
import { mean } from './statistics.ts';

/** An amount, and the number of units that share it, such as requests or seconds. A level has one unit. */
export interface Measurement {
  /** Undefined if it was not measured. */
  readonly amount: number | undefined;
  readonly units: number;
}

/** Among thousands of signals some always differ by chance, so a change has to be large. */
export interface Yardstick {
  readonly factor: number;
  /** The least difference over all units. */
  readonly least: number;
}

export interface Comparison {
  /** The amount for each unit; absent if there is none. */
  readonly before?: number | undefined;
  readonly after?: number | undefined;
  /** Whether the change is large, and has the same direction in every pair. */
  readonly hasChanged: boolean;
}

export type Pair = readonly [before: Measurement, after: Measurement];

export function compare(pairs: readonly Pair[], { factor, least }: Yardstick): Comparison {
  const before = perUnit(pairs.map(([first]) => first));
  const after = perUnit(pairs.map(([, second]) => second));
  if (before === undefined || after === undefined) return { before, after, hasChanged: false };
  const used = pairs.filter((pair) => pair.every(({ units }) => units > 0));
  const hasChanged =
    Math.max(before, after) >= factor * Math.min(before, after) &&
    Math.abs(after - before) * used.reduce((sum, [, { units }]) => sum + units, 0) >= least &&
    used.every(([first, second]) => (perUnit([second])! - perUnit([first])!) * (after - before) > 0);
  return { before, after, hasChanged };
}

function perUnit(measurements: readonly Measurement[]): number | undefined {
  const value = mean(measurements.flatMap(({ amount }) => amount ?? [])) / mean(measurements.map(({ units }) => units));
  return Number.isFinite(value) ? value : undefined;
}

/** Matches what client libraries say about the runtime. The CPU time and the memory of a member stand for that. */
export const RUNTIME_METRIC = /^(process|go|nodejs|python|jvm|dotnet|promhttp)_/;
