/** Builds the figures that a benchmark returns. */
import type { Metric } from '../orchestrator/model/benchmark.ts';

/** The result of one part of a benchmark. */
export interface Findings {
  readonly metrics: readonly Metric[];
  readonly notes: readonly string[];
}

export function alone(name: string, value: number, unit: string): Metric {
  return { name, value, unit, peer: null, peer_value: null, ratio: null };
}

export function beside(name: string, value: number, unit: string, peer: string, peerValue: number): Metric {
  return { name, value, unit, peer, peer_value: peerValue, ratio: value / peerValue };
}

/** Needs at least one value. For an even number of values, the mean of the middle two. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}
