/** Looks at what grows while the load runs, and exports it, so that an alert can judge it. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Metrics } from '../../basics/metrics.ts';
import type { Journal } from '../context/journal.ts';
import { RequestReader } from '../inputs/requests/file.ts';
import { type Timeline, TimelineBuilder } from '../model/timeline/timeline.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { outlookOf, readWatched, SECONDS_TO_TELL } from '../verdict/index.ts';

/** The watch rests for this time, for this share of the load so far, and this many times as long as a look took. */
const REST = { ms: 3000, ofLoad: 1 / 60, ofLook: 50 };
/**
 * A soak is given half of its time, up to this, to warm up. Until then a limit counts only if the soak itself would reach it.
 */
const WARM_UP_MS_MAX = 3_600_000;

export class GrowthWatch {
  readonly #journal: Journal;
  readonly #stopped = new AbortController();
  readonly #timeToLimit;
  readonly #growth;

  constructor(journal: Journal, metrics: Metrics) {
    const labels = ['member', 'resource'] as const;
    this.#journal = journal;
    this.#timeToLimit = metrics.gauge({
      name: 'gameday_member_time_to_limit_seconds',
      help: 'When a resource that grows will reach its limit; +Inf if it does not grow. Absent while the load is too short to tell.',
      labels,
    });
    this.#growth = metrics.gauge({
      name: 'gameday_member_growth_per_second',
      help: "The sustained growth of a resource, in the resource's unit.",
      labels,
    });
  }

  /** Resolves when the load has ended. The last values stay. */
  async follow(api: PromApi): Promise<void> {
    const { signal } = this.#stopped;
    const reader = new RequestReader(this.#journal.directory.path);
    const timeline = new TimelineBuilder(() => this.#journal.record);
    for (let restMs = 1000 * SECONDS_TO_TELL; await delay(restMs, true, { signal }).catch(() => false);) {
      const startedAt = Date.now();
      // The next look makes up for one that fails.
      await reader
        .read(timeline.add)
        .then(() => this.#look(api, timeline.until(startedAt)))
        .catch(() => undefined);
      const loadedMs = startedAt - (this.#journal.record.load?.from ?? startedAt);
      restMs = Math.max(REST.ms, REST.ofLoad * loadedMs, REST.ofLook * (Date.now() - startedAt));
    }
  }

  stop(): void {
    this.#stopped.abort();
  }

  async #look(api: PromApi, timeline: Timeline): Promise<void> {
    const { record } = this.#journal;
    const { durationMs } = record.scenario.load;
    const loadedMs = Date.now() - record.load!.from;
    const outlook = outlookOf(await readWatched({ api, record, timeline }, record.load!.from, Date.now()));
    const isEarly = loadedMs < Math.min(durationMs / 2, WARM_UP_MS_MAX);
    for (const { member, resource, perSecond, secondsToLimit } of outlook) {
      this.#growth.set({ member, resource }, perSecond);
      if (secondsToLimit === undefined) continue;
      const counts = !isEarly || 1000 * secondsToLimit < durationMs - loadedMs;
      this.#timeToLimit.set({ member, resource }, counts ? secondsToLimit : Number.POSITIVE_INFINITY);
    }
  }
}
