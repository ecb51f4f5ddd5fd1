/** Reads the heartbeats of `inputs/rules/heartbeat.ts`, and finds the evaluations that are missing among them. */
import { HEARTBEAT } from '../inputs/rules/heartbeat.ts';
import { union } from '../model/spans.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { samplesInPieces } from '../programs/prometheus/pieces.ts';

/**
 * Evaluation times by group key, in epoch milliseconds, ascending. They are query times, so `rule_query_offset` is
 * already subtracted.
 */
export type Heartbeats = ReadonlyMap<string, readonly number[]>;

export async function readHeartbeats(api: PromApi, fromMs: number, toMs: number): Promise<Heartbeats> {
  const heartbeats = new Map<string, number[]>();
  for await (const series of samplesInPieces(api, HEARTBEAT, { from: fromMs, to: toMs })) {
    for (const {
      labels: { rule_group: group = '' },
      points,
    } of series) {
      const times = heartbeats.get(group) ?? [];
      for (const [time] of points) times.push(time);
      heartbeats.set(group, times);
    }
  }
  return heartbeats;
}

/**
 * The parts of the window in which evaluations are missing. Two intervals are allowed at the end, since the last
 * evaluation may still have been running when Prometheus stopped.
 */
export function missedEvaluations(times: readonly number[], window: Span, stepMs: number): Span[] {
  const missed: Span[] = [];
  let previous = window.from - stepMs;
  for (const time of times) {
    if (time > window.to) break;
    if (time - previous > 1.5 * stepMs && time > window.from + stepMs)
      missed.push({ from: Math.max(previous + stepMs, window.from), to: time });
    previous = Math.max(previous, time);
  }
  if (window.to - previous > 3 * stepMs) missed.push({ from: previous + stepMs, to: window.to });
  return union(missed);
}
