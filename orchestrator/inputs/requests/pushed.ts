/**
 * Translates the sums that k6 pushes to Prometheus into batches. k6 makes them anyway, so they cost it nothing at any rate. It
 * pushes a series once a second if it has changed, with the time of the last change.
 */
import type { RunRecord } from '../../model/record.ts';
import { hasFailed, type Kind, PUSH_MS, type TakeBatch, TIMED_BY } from '../../model/requests/batch.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import type { Span } from '../../model/verdict.ts';
import type { MatrixSeries, NativeHistogram, PromApi } from '../../programs/prometheus/api.ts';
import { kindOf, METRICS } from './lines.ts';

export type PushQueries = Pick<PromApi, 'queryRange' | 'samples'>;

const SELECTOR = `{__name__=~"k6_(${METRICS})_(total|seconds|rate)|k6_vus"}`;
/** A read looks this far behind the latest sample of the one before. A handshake has the time of its start, and may take a minute. */
const OVERLAP_MS = { all: 4000, handshakes: 70_000 };
/** Only the k6 process that makes the load, the one before it and the one after it can write. */
export const PROCESSES_AT_ONCE = 3;
/** Of a longer load, only the last sample of each step is read from stored series. */
const EVERY_PUSH_MS_MAX = 330_000;
/** A long step may hold one push more than the next one, which must not look like a change of the rate. */
const LONG_STEP_MS_MIN = 10_000;
const LONG_STEPS_MAX = 200;
const STEPS_IN_QUERY = 10;

interface Push {
  readonly at: number;
  readonly sum: RequestTally;
  /** The number of pushes of the series so far. */
  readonly number: number;
}

export class PushReader {
  readonly #api: PushQueries;
  /** For each k6 process, the last push of each series. Each process counts from 0. */
  readonly #processes = new Map<string, Map<string, Push>>();
  /** The time of the latest sample that was read. */
  readUntil: number;

  constructor(api: PushQueries, from: number) {
    this.#api = api;
    this.readUntil = from;
  }

  /** Leaves out what was counted up to this time. */
  async skipTo(to: number): Promise<void> {
    if (to > this.readUntil) await this.readSpan({ from: this.readUntil, to }, Number.POSITIVE_INFINITY, () => {});
    this.readUntil = to;
  }

  /** Passes on what was pushed since the last call. */
  async read(take: TakeBatch, now = Date.now()): Promise<void> {
    const from = this.readUntil - OVERLAP_MS.all;
    const handshakes = await this.#api.samples(`k6_${TIMED_BY.ws}_seconds`, from, OVERLAP_MS.handshakes);
    for (const series of handshakes) this.#add(series, take);
    // After a long pause, all but the last minutes are read in long steps.
    const stepMs = stepOf({ from, to: now });
    const recent = from + stepMs * Math.max(0, Math.floor((now - EVERY_PUSH_MS_MAX - from) / stepMs));
    if (recent > from) await this.readSpan({ from, to: recent }, stepMs, take);
    await this.readSpan({ from: recent, to: now }, PUSH_MS, take);
  }

  /** @param restarts the number of earlier k6 processes, for series without the label `segment` */
  async readSpan({ from, to }: Span, stepMs: number, take: TakeBatch, restarts = 0): Promise<void> {
    const rangeMs = Math.ceil(Math.min(stepMs, to - from));
    const grid = { fromMs: from + rangeMs, toMs: to, stepMs: rangeMs };
    const isCoarse = stepMs > PUSH_MS;
    const found = isCoarse
      ? await this.#api.queryRange(`last_over_time(${SELECTOR}[${rangeMs}ms])`, grid)
      : await this.#api.samples(SELECTOR, to, to - from);
    const takeStep: TakeBatch = (batch) => take({ ...batch, from: batch.to - rangeMs });
    for (const series of found) this.#add(series, isCoarse ? takeStep : take, restarts);
    this.#forgetEnded(from - OVERLAP_MS.handshakes);
  }

  #add({ labels, points, histograms }: MatrixSeries, take: TakeBatch, restarts = 0): void {
    const { __name__: name = '', run_id: _, segment = `${restarts} before`, ...tags } = labels;
    const kind = kindOf(name.replace(/^k6_|_(total|seconds|rate)$/g, ''), tags);
    if (kind === undefined) return;
    const pushes = this.#processes.get(segment) ?? new Map<string, Push>();
    this.#processes.set(segment, pushes);
    const key = JSON.stringify(labels);
    for (const [at, value] of [...points, ...histograms]) {
      const last = pushes.get(key);
      if (last !== undefined && at <= last.at) continue;
      const sum = typeof value === 'number' ? new RequestTally(value) : tallyOf(value);
      pushes.set(key, { at, sum, number: (last?.number ?? 0) + 1 });
      this.readUntil = Math.max(this.readUntil, at);
      const tally = added(kind, sum, last);
      if (tally.count === 0 && kind !== 'users') continue;
      const follows = last !== undefined && at - last.at < 1.5 * PUSH_MS;
      const from = follows ? last.at : at - PUSH_MS * Math.max(0, 1 - 1 / tally.count);
      if (typeof value !== 'number' && !(kind in TIMED_BY)) tally.count = 0;
      if (hasFailed(kind, tags)) tally.failed = tally.count;
      const startedAt = at - Math.round(1000 * (tally.quantile(1) ?? 0));
      take({ kind, tags, startedAt, from, to: at, tally, isPushed: true });
    }
  }

  #forgetEnded(before: number): void {
    const latestFirst = [...this.#processes].sort(([one], [other]) => parseInt(other, 10) - parseInt(one, 10));
    for (const [segment, pushes] of latestFirst.slice(PROCESSES_AT_ONCE))
      if ([...pushes.values()].every(({ at }) => at < before)) this.#processes.delete(segment);
  }
}

function tallyOf({ count, sum, buckets = [] }: NativeHistogram): RequestTally {
  const tally = new RequestTally(Number(count), 0, Number(sum));
  for (const [, , upper, times] of buckets) tally.addDuration(Number(upper), Number(times));
  return tally;
}

/**
 * Returns what a push has added to its series. Of a check, k6 pushes only the share that has passed so far. So each push counts
 * as one check, and how much of it failed is estimated from how far that share fell.
 */
function added(kind: Kind, sum: RequestTally, last: Push | undefined): RequestTally {
  if (kind === 'check') {
    const fall = (last?.sum.count ?? 1) - sum.count;
    return new RequestTally(1, fall < 0 ? 0 : Math.min(1, 1 - sum.count + fall * (last?.number ?? 0)));
  }
  const tally = new RequestTally();
  tally.add(sum);
  const goesOn = last !== undefined && (kind === 'waiting' || last.sum.count <= sum.count);
  if (kind !== 'users' && goesOn) tally.add(last.sum, -1);
  return tally;
}

/** The length of the steps in which a load is read and drawn. */
export function stepOf({ from, to }: Span): number {
  if (to - from <= EVERY_PUSH_MS_MAX) return PUSH_MS;
  return Math.max(LONG_STEP_MS_MIN, Math.ceil((to - from) / LONG_STEPS_MAX / PUSH_MS) * PUSH_MS);
}

/** Reads a whole run, each sample once. The time is cut into pieces of whole steps, with a shorter one before each edge. */
export async function readStoredPushes(api: PushQueries, record: RunRecord, edges: readonly number[], take: TakeBatch) {
  const { from: loadFrom, to: end = lastTime(record), segmentEnds = [], segmentStarts } = record.load!;
  const stepMs = stepOf({ from: loadFrom, to: end });
  const restarts = segmentStarts === undefined ? segmentEnds : [];
  const cuts = [loadFrom, ...restarts, ...edges].filter((edge) => edge < end).sort((one, other) => one - other);
  const reader = new PushReader(api, record.startedAt);
  let from = Math.floor(record.startedAt);
  for (const edge of [...cuts, end].map(Math.floor)) {
    while (from < edge) {
      const steps = Math.min(STEPS_IN_QUERY, Math.floor((edge - from) / stepMs));
      const to = steps === 0 ? edge : from + steps * stepMs;
      await reader.readSpan({ from, to }, stepMs, take, restarts.filter((at) => at <= from).length);
      from = to;
    }
  }
}

function lastTime({ phases, startedAt }: RunRecord): number {
  return phases.at(-1)?.to ?? phases.at(-1)?.from ?? startedAt;
}
