/** Turns the record of a load into what happened in each second, seen from outside. Pure. */

import { firstWhere } from '../../../basics/first_where.ts';
import type { RunRecord } from '../record.ts';
import { type Batch, isOutsideLoad, isRejected, isRequest, nameOf, PUSH_MS } from '../requests/batch.ts';
import type { Span } from '../verdict.ts';
import { Counts, type Route, SLOW_MS_MIN } from './counts.ts';
import { type Gap, GapFinder } from './gaps.ts';
import { Waiting } from './waiting.ts';

/** A request counts for the second in which it began. Far in the past, seconds that are alike are joined. */
export interface Second extends Span {
  readonly routes: ReadonlyMap<Route, Counts>;
}

export interface Timeline {
  /** In the order of time. Those in which nothing began are left out. */
  readonly seconds: readonly Second[];
  readonly routes: readonly Route[];
  /** The times in which nothing was served, as exact as the record is. */
  readonly gaps: readonly Gap[];
  readonly counted: 'operations' | 'requests';
  /** Whether the load has sent anything that a system may store. */
  readonly writes: boolean;
  /** When the latest request ended; 0 before the first. */
  readonly lastEndAt: number;
  /** The end of the load, or the present. */
  readonly end: number;
}

const SECOND_MS = 1000;
const WIDE_MS = 5000;
/** k6's pushes tell no better than this when a request began. */
const STRUCK_MS = 1200;
/** A script may give each request a name of its own. */
const ROUTES_MAX = 50;
/** Older seconds are joined, so that a soak needs little memory and time. */
const EXACT_MS = 600_000;
const JOINED_MS_MAX = 60_000;
/** A second stands out if more than this share of a route failed, or took over a second. */
const NOTABLE_SHARE = 0.1;
/** Requests that were under way when k6 was paused seem to wait. */
const AROUND_PAUSE_MS = 2000;

type Building = { from: number; to: number; readonly routes: Map<Route, Counts> };

export class TimelineBuilder {
  readonly #record: () => RunRecord;
  readonly #routes = new Map<string, Route>();
  readonly #seconds = new Map<number, Building>();
  readonly #joined: Building[] = [];
  readonly #waiting = new Waiting();
  #finder: GapFinder | undefined;
  #counted: Timeline['counted'] = 'requests';
  #writes = false;
  #lastEndAt = 0;
  #joinedAt = 0;
  #landmarks: ReturnType<typeof landmarksOf> | undefined;

  /** @param record returns the latest record of the run */
  constructor(record: () => RunRecord) {
    this.#record = record;
  }

  readonly add = (batch: Batch): void => {
    const { kind, tags, tally, to } = batch;
    if (isOutsideLoad(tags)) return;
    if (kind === 'users') this.#waiting.noteUsers(to, tally.count);
    if (kind === 'waiting') this.#waiting.add(this.#routeOf(batch, 'request'), batch);
    if (kind === 'operation' && tally.count > 0 && this.#counted === 'requests') this.#countOperations();
    const isCounted = this.#counted === 'operations' ? kind === 'operation' : isRequest(batch);
    if ((!isCounted && kind !== 'check' && kind !== 'iteration') || this.#marks.isPaused(to)) return;
    const route = this.#routeOf(batch, isCounted ? 'request' : (kind as Route['kind']));
    this.#count(route, batch);
    this.#waiting.noteEnd(route, batch, to < this.#marks.usualUntil);
    if (isCounted) this.#noteRequest(batch);
    this.#joinedAt ||= to;
    if (to > this.#joinedAt + EXACT_MS) this.#joinBefore(to);
  };

  /** Returns the timeline of all that was added. More may be added afterwards. */
  until(end: number): Timeline {
    const exact = new Map(this.#seconds);
    const routes = [...this.#routes.values()];
    // An operation has a deadline, so it cannot hang. Its users may wait for their turn.
    const unanswered = this.#counted === 'operations' ? [] : this.#waiting.unanswered(this.#record(), end);
    for (const { route, at, count, interrupted } of unanswered.filter(({ at }) => !this.#marks.isPaused(at))) {
      const from = this.#startOfSecond(at);
      const known = new Map(exact.get(from)?.routes);
      const counts = Counts.sum([known.get(route)]);
      counts.unanswered += count - interrupted;
      counts.interrupted += interrupted;
      if (count > interrupted) counts.noteBad(at, at);
      exact.set(from, { from, to: from + SECOND_MS, routes: known.set(route, counts) });
      if (!routes.includes(route)) routes.push(route);
    }
    const seconds = [...this.#joined, ...exact.values()].sort((one, other) => one.from - other.from);
    const gaps = this.#finder?.gaps(this.#marks.usualUntil) ?? [];
    return { seconds, routes, gaps, counted: this.#counted, writes: this.#writes, lastEndAt: this.#lastEndAt, end };
  }

  get #marks() {
    if (this.#landmarks?.record !== this.#record()) this.#landmarks = landmarksOf(this.#record());
    return this.#landmarks;
  }

  /** Once the load has counted an operation, its requests no longer count. */
  #countOperations(): void {
    this.#counted = 'operations';
    this.#finder = undefined;
    for (const [key, route] of this.#routes) {
      if (route.kind !== 'request') continue;
      this.#routes.delete(key);
      for (const { routes } of this.#seconds.values()) routes.delete(route);
    }
  }

  #routeOf(batch: Batch, kind: Route['kind']): Route {
    const name = kind === 'iteration' ? 'iterations' : nameOf(batch);
    const key = `${kind} ${batch.tags.scenario} ${name}`;
    const known = this.#routes.get(key);
    if (known !== undefined) return known;
    const hasRoom =
      this.#routes
        .values()
        .filter((route) => route.kind === kind)
        .toArray().length < ROUTES_MAX;
    return this.#routes.getOrInsert(
      hasRoom ? key : kind,
      hasRoom ? { name, kind, scenario: batch.tags.scenario } : { name: `other ${kind}s`, kind },
    );
  }

  /** Spreads the requests of a batch over the seconds in which they began, by their durations. */
  #count(route: Route, batch: Batch): void {
    const { tally, to } = batch;
    const { count, failed, timed } = tally;
    const failures = isRejected(batch, this.#record().load?.namedStatuses) ? 'rejected' : 'failed';
    const buckets = timed > 1 ? tally.durations() : [[timed * tally.seconds, timed] as const];
    // The buckets are 9 % wide, and the sum is exact.
    const exactness = tally.seconds / buckets.reduce((sum, [seconds, times]) => sum + seconds * times, 0) || 0;
    for (const [seconds, times] of buckets) {
      const mayBeBad = failed > 0 || 1000 * seconds > SLOW_MS_MIN;
      for (const { second, part, ...began } of this.#beginnings(batch, 1000 * seconds, mayBeBad)) {
        const share = part * (timed > 1 ? times / timed : 1);
        const counts = second.routes.getOrInsertComputed(route, () => new Counts());
        counts.served += share * (count - failed);
        counts[failures] += share * failed;
        counts.durations.addDuration(seconds, part * times).seconds += exactness * seconds * part * times;
        counts.longestSeconds = Math.max(counts.longestSeconds, seconds);
        if (failed === 0) counts.servedSeconds += exactness * seconds * part * times;
        if (failed > 0) counts.failedUntil = Math.max(counts.failedUntil, to);
        if (failed < count) counts.servedUntil = Math.max(counts.servedUntil, to);
        if (mayBeBad) counts.noteBad(began.from, began.to);
      }
    }
  }

  /** Returns the seconds in which the requests of this duration began, each with its part of them. */
  #beginnings(batch: Batch, ms: number, mayBeBad: boolean): (Span & { second: Building; part: number })[] {
    const secondAt = (time: number) => this.#seconds.getOrInsertComputed(this.#startOfSecond(time), newSecond);
    // Stored series are read in long steps, which stay whole.
    if (batch.to - batch.from > WIDE_MS)
      return [
        { from: batch.from, to: batch.to, second: Object.assign(secondAt(batch.from), { to: batch.to }), part: 1 },
      ];
    // A request that a fault struck on its way counts from the injection.
    const struckAt = mayBeBad ? this.#marks.injectionBefore(Math.min(batch.to, batch.from - ms + STRUCK_MS)) : 0;
    const [from, to] = [Math.max(batch.from - ms, struckAt), Math.max(batch.to - ms, struckAt)];
    if (to <= from) return [{ from, to, second: secondAt(to), part: 1 }];
    const parts = [];
    for (let start = this.#startOfSecond(from); start < to; start += SECOND_MS) {
      const span = { from: Math.max(from, start), to: Math.min(to, start + SECOND_MS) };
      parts.push({ ...span, second: secondAt(start), part: (span.to - span.from) / (to - from) });
    }
    return parts;
  }

  #noteRequest(batch: Batch): void {
    const { kind, tags, tally, startedAt, from, to, isPushed } = batch;
    this.#writes ||= kind === 'http' ? !/^(GET|HEAD|OPTIONS)$/.test(tags.method ?? '') : tags.operation !== 'read';
    this.#lastEndAt = Math.max(this.#lastEndAt, to);
    this.#finder ??= new GapFinder(isPushed ? PUSH_MS : 0);
    if (isRejected(batch, this.#record().load?.namedStatuses)) return;
    const counts = { good: tally.count - tally.failed, bad: tally.failed };
    this.#finder.add({
      name: nameOf(batch),
      from: Math.round(startedAt),
      since: isPushed ? Math.min(to, from + PUSH_MS) : from,
      at: to,
      ...counts,
    });
  }

  #startOfSecond(time: number): number {
    const origin = this.#record().load?.from ?? 0;
    return origin + SECOND_MS * Math.floor((time - origin) / SECOND_MS);
  }

  #joinBefore(now: number): void {
    const record = this.#record();
    const before = now - EXACT_MS;
    this.#joinedAt = now;
    this.#finder?.settle(before, this.#marks.usualUntil);
    const old = [...this.#seconds.values()].filter(({ to }) => to <= before);
    const changes = record.faults.flatMap(({ injectedAt, healedAt }) => [injectedAt ?? 0, healedAt ?? 0]);
    const changed = new Set(changes.flatMap((at) => [at - SECOND_MS, at]).map((at) => this.#startOfSecond(at)));
    for (const second of old.sort((one, other) => one.from - other.from)) {
      this.#seconds.delete(second.from);
      const last = this.#joined.at(-1);
      const isNear = last !== undefined && last.to <= second.from && second.to - last.from <= JOINED_MS_MAX;
      if (isNear && !changed.has(second.from) && standsOut(last) === standsOut(second)) join(last, second);
      else this.#joined.push(second);
    }
  }
}

function newSecond(from: number): Building {
  return { from, to: from + SECOND_MS, routes: new Map() };
}

function join(earlier: Building, later: Building): void {
  earlier.to = later.to;
  for (const [route, counts] of later.routes) earlier.routes.getOrInsertComputed(route, () => new Counts()).add(counts);
}

function standsOut({ routes }: Second): boolean {
  return routes
    .entries()
    .some(
      ([{ kind }, counts]) =>
        kind !== 'iteration' && counts.failed + counts.slowerThan(1) > NOTABLE_SHARE * counts.started,
    );
}

/** Returns what the requests are read against. A soak has too many faults to look at for each of them. */
function landmarksOf(record: RunRecord) {
  const { pauses = [], faults } = record;
  const injections = faults.flatMap(({ injectedAt }) => injectedAt ?? []).sort((one, other) => one - other);
  const ofK6 = faults.flatMap(({ kind, target, injectedAt: from, healedAt = Number.POSITIVE_INFINITY }) =>
    kind === 'silence' && target === 'load' && from !== undefined ? { from, to: healedAt + AROUND_PAUSE_MS } : [],
  );
  const paused = [...pauses, ...ofK6];
  return {
    record,
    /** The pace of the requests before this time is the usual one. */
    usualUntil: injections[0] ?? Number.POSITIVE_INFINITY,
    /** Whether the time is in the pause of a resumed run, or k6 itself was paused. */
    isPaused: (at: number) => paused.some(({ from, to }) => from < at && at < to),
    injectionBefore: (at: number) => injections[firstWhere(injections, (each) => each >= at) - 1] ?? 0,
  };
}

/** Returns the routes that stand for the clients. In a protocol whose requests k6 does not count, those are the checks. */
export function clientRoutes({ routes }: Timeline): Route[] {
  const requests = routes.filter(({ kind }) => kind === 'request');
  return requests.length > 0 ? requests : routes.filter(({ kind }) => kind === 'check');
}

/** Adds up the routes over the seconds whose middle lies in the span. */
export function countsIn({ seconds }: Timeline, routes: readonly Route[], span: Span): Counts {
  return Counts.sum(secondsIn(seconds, span).flatMap((second) => routes.map((route) => second.routes.get(route))));
}

export function secondsIn(seconds: readonly Second[], { from, to }: Span): readonly Second[] {
  const after = (time: number) => firstWhere(seconds, (second) => (second.from + second.to) / 2 >= time);
  return seconds.slice(after(from), after(to));
}
