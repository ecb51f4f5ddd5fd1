/** Was every target looked at, all the time? `up` has a sample for each scrape, also for one that failed. */

import { instanceOf } from '../model/node_address.ts';
import type { NodeRecord } from '../model/record.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { union } from './spans.ts';

/** So many scrape intervals may pass between two samples: one lost scrape is bridged by windows of at least four. */
export const INTERVALS_MAX = 3;

/** The job name of the orchestrator's own metrics: phases, faults, objectives. */
const OWN_JOB = 'gameday';

/**
 * Stretches of the window without scrapes. A node may be down (`up` is 0: an alert's business), but must have been asked; the orchestrator must have answered, since
 * without its series no rule knows the objectives or the faults.
 */
export async function scrapeGaps(
  api: PromApi,
  nodes: readonly NodeRecord[],
  window: Span,
  intervalMs: { readonly nodes: number; readonly orchestrator: number },
): Promise<(Span & { readonly target: string })[]> {
  const reachMs = window.to - window.from + INTERVALS_MAX * Math.max(intervalMs.nodes, intervalMs.orchestrator);
  const up = await api.samples('up', window.to, reachMs);
  const targets = nodes.map(({ url }) => ({
    target: instanceOf(url),
    everyMs: intervalMs.nodes,
    times: up
      .filter(({ labels }) => labels.instance === instanceOf(url))
      .flatMap(({ points }) => points.map(([time]) => time)),
  }));
  const own = up
    .filter(({ labels }) => labels.job === OWN_JOB)
    .flatMap(({ points }) => points.filter(([, value]) => value === 1).map(([time]) => time));
  const orchestrator = { target: 'the orchestrator', everyMs: intervalMs.orchestrator, times: own };
  return [...targets, orchestrator].flatMap(({ target, everyMs, times }) =>
    gaps(
      times.sort((a, b) => a - b),
      window,
      INTERVALS_MAX * everyMs,
    ).map((span) => ({ ...span, target })),
  );
}

/** Where consecutive times, or the window's edges, lie further apart than `apartMs`. */
export function gaps(times: readonly number[], window: Span, apartMs: number): Span[] {
  const inside = times.filter((time) => time >= window.from - apartMs && time <= window.to);
  const edges = [inside[0] !== undefined && inside[0] < window.from ? inside[0] : window.from, ...inside, window.to];
  return union(
    edges.slice(1).flatMap((time, i) => (time - edges[i]! > apartMs ? [{ from: edges[i]!, to: time }] : [])),
  );
}
