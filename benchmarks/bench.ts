/** Builds the figures that a benchmark returns. */
import type { Metric } from '../orchestrator/model/benchmark.ts';

/** The result of one part of a benchmark. */
export interface Findings {
  readonly metrics: readonly Metric[];
  readonly notes: readonly string[];
}

export function merged(findings: readonly Findings[]): Findings {
  return { metrics: findings.flatMap(({ metrics }) => metrics), notes: findings.flatMap(({ notes }) => notes) };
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

export function medianOf<T>(values: readonly T[], figure: (value: T) => number): number {
  return median(values.map(figure));
}

/** Returns the value below which this share of the values lies. */
export function quantile(ascending: ArrayLike<number>, share: number): number {
  return ascending[Math.min(ascending.length - 1, Math.floor(share * ascending.length))]!;
}

/**
 * Measures each side once in each round, and every other round goes backwards. So whatever slows the machine for a while
 * slows all sides, and none always goes first.
 * @returns the results of each side, by round
 */
export async function inTurns<Side, Result>(
  sides: readonly Side[],
  rounds: number,
  measure: (side: Side, round: number) => Promise<Result>,
): Promise<Result[][]> {
  const all = sides.map((side) => ({ side, results: [] as Result[] }));
  for (let round = 0; round < rounds; round++)
    for (const { side, results } of round % 2 === 0 ? all : all.toReversed()) results.push(await measure(side, round));
  return all.map(({ results }) => results);
}

/** Makes `count` numbered calls by so many clients, of which each waits for its last one. */
export async function byClients(count: number, clients: number, call: (number: number) => Promise<void>) {
  let next = 0;
  const client = async () => {
    while (next < count) await call(next++);
  };
  await Promise.all(Array.from({ length: clients }, client));
}
