/** Finds gaps in the scrapes of a run from `up`, which has a sample for every scrape, even a failed one. */

import { FAULTS } from '../model/fault_kinds.ts';
import type { NodeRecord } from '../model/members.ts';
import { instanceOf } from '../model/node_address.ts';
import { type FaultRecord, struckMembers } from '../model/record.ts';
import type { MissedScrapes } from '../model/scrape_targets.ts';
import { lengthOf, subtract, union } from '../model/spans.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { samplesInPieces } from '../programs/prometheus/pieces.ts';
import type { Point, ScrapeGap } from './inputs.ts';

/**
 * The most scrape intervals between two samples. The range of a rule spans at least four, so it tolerates a lost
 * scrape.
 */
export const INTERVALS_MAX = 3;

/** The job name of the orchestrator's own metrics: phases, faults, objectives. */
const OWN_JOB = 'gameday';

type ScrapedNode = Pick<NodeRecord, 'index' | 'url' | 'target' | 'lastingLabels'> & {
  /** The times in which it was no member, and so no target. */
  readonly absences?: readonly Span[];
  /** The times in which a fault stopped it. */
  readonly stops?: readonly Span[];
};

/**
 * The parts of the window without scrapes. A node must have been scraped, but may be down, which is for alerts to
 * report. The orchestrator must also have answered, since rules read the objectives and faults from its series.
 */
export async function scrapeGaps(
  api: Pick<PromApi, 'samples'>,
  nodes: readonly ScrapedNode[],
  window: Span,
  intervalMs: { readonly nodes: number; readonly orchestrator: number },
): Promise<ScrapeGap[]> {
  const from = window.from - INTERVALS_MAX * Math.max(intervalMs.nodes, intervalMs.orchestrator);
  const targets = nodes.map(({ index, url, target, lastingLabels, absences = [], stops = [] }) => ({
    absences,
    // Kubernetes may replace a pod at any time, and TargetMissing reports one that it does not.
    isStopping: (time: number) =>
      lastingLabels !== undefined || stops.some(({ from, to }) => time >= from - intervalMs.nodes && time <= to),
    target: target?.instance ?? instanceOf(url),
    /** Whether its last scrape failed, or a fault was stopping it. The team's discovery may then drop it, which is no gap. */
    mayVanish: false,
    isOfTeam: target !== undefined,
    node: String(index),
    finder: new GapFinder(window, INTERVALS_MAX * intervalMs.nodes),
  }));
  const own = {
    target: 'the orchestrator',
    absences: [],
    finder: new GapFinder(window, INTERVALS_MAX * intervalMs.orchestrator),
  };
  for await (const up of samplesInPieces(api, 'up', { from, to: window.to })) {
    const byInstance = Map.groupBy(up, ({ labels }) => labels.instance);
    const byNode = Map.groupBy(up, ({ labels }) => labels.node);
    const scrapes = up.filter(({ labels }) => labels.job === OWN_JOB && !labels.node).flatMap(({ points }) => points);
    for (const each of targets) {
      const series = new Set([...(byInstance.get(each.target) ?? []), ...(byNode.get(each.node) ?? [])]);
      const own = new Set([...series].flatMap(({ points }) => points));
      const all = [...own, ...(each.isOfTeam ? scrapes : [])].sort(([a], [b]) => a - b);
      const seen: number[] = [];
      for (const point of all) {
        if (own.has(point)) each.mayVanish = point[1] === 0 || each.isStopping(point[0]);
        if (own.has(point) || each.mayVanish) seen.push(point[0]);
      }
      each.finder.see(seen);
    }
    own.finder.see(timesOf(scrapes.filter(([, value]) => value === 1)));
  }
  return [...targets, own].flatMap(({ target, finder, absences }) =>
    subtract(finder.gaps(), absences)
      .filter((span) => absences.length === 0 || lengthOf(span) > INTERVALS_MAX * intervalMs.nodes)
      .map((span) => ({ ...span, target })),
  );
}

/** Returns the times in which faults had the node stopped. A rollout stops each of its replicas for a part of its time. */
export function stopsOf({ index }: Pick<NodeRecord, 'index'>, faults: readonly FaultRecord[]): Span[] {
  return faults
    .filter((fault) => (FAULTS[fault.kind].restartsNode ?? fault.rollout) && struckMembers(fault).includes(index))
    .flatMap(({ injectedAt: from, healedAt: to = Number.POSITIVE_INFINITY }) =>
      from === undefined ? [] : { from, to },
    );
}

/** Returns the gaps in which the run waited for a slow page. `up` does not show them. */
export function slowGaps(missed: readonly MissedScrapes[] = []): ScrapeGap[] {
  return missed.map(({ from, to, ...slow }) => ({ from, to, target: slow.instance, slow }));
}

/** Returns the gaps that concern a rule which reads these series. */
export function gapsOf(all: readonly ScrapeGap[], series: readonly Readonly<Record<string, string>>[]): ScrapeGap[] {
  return all.filter(
    ({ slow }) => !slow || series.some(({ job, instance }) => job === slow.job && instance === slow.instance),
  );
}

/** Says what a gap means for the reader. */
export function gapAdvice({ slow }: ScrapeGap): string {
  const cause =
    'its metrics page was slow, so what happened then is unknown; if that is usual, raise `metrics.intervalSeconds`';
  return slow === undefined ? 'what happened then is unknown' : cause;
}

function timesOf(points: readonly Point[]): number[] {
  return points.map(([time]) => time).sort((a, b) => a - b);
}

/** The ranges in which consecutive times, or the window's edges, lie further apart than `apartMs`. */
export function gaps(times: readonly number[], window: Span, apartMs: number): Span[] {
  return new GapFinder(window, apartMs).see(times).gaps();
}

/** Finds the same gaps as `gaps`, in times that arrive in batches. */
class GapFinder {
  readonly #window: Span;
  readonly #apartMs: number;
  readonly #found: Span[] = [];
  #last: number | undefined;

  constructor(window: Span, apartMs: number) {
    this.#window = window;
    this.#apartMs = apartMs;
  }

  /** @param times ascending, and later than those seen before */
  see(times: readonly number[]): this {
    const { from, to } = this.#window;
    for (const time of times) {
      if (time < from - this.#apartMs || time > to) continue;
      const last = this.#last ?? Math.min(time, from);
      if (time - last > this.#apartMs) this.#found.push({ from: last, to: time });
      this.#last = time;
    }
    return this;
  }

  gaps(): Span[] {
    return union(this.see([this.#window.to]).#found);
  }
}
