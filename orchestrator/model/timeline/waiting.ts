/**
 * Finds the requests that are never answered. k6 counts a request only when it has ended, so `loadtests/waiting.ts` adds 1 before
 * each HTTP request and takes it away afterwards. What the counter never falls below again is still waiting. Pure.
 */
import { firstWhere } from '../../../basics/first_where.ts';
import { CALM_MS } from '../clients.ts';
import type { RunRecord } from '../record.ts';
import type { Batch } from '../requests/batch.ts';
import { RequestTally } from '../requests/tally.ts';
import type { Route } from './counts.ts';
import { mayHandOver } from './offered.ts';

export interface Unanswered {
  readonly route: Route;
  /** When they began, to within a second. */
  readonly at: number;
  readonly count: number;
  /** How many of them k6 interrupted too soon to tell. */
  readonly interrupted: number;
}

/** A request that k6 interrupts sooner than this, plus the p99 of its route, has had no chance of an answer. */
const PATIENCE_MS = 2000;
/** The number of users goes up and down with an arrival rate, so the most of this time count. */
const USERS_MS = 3000;
/** The load has fallen silent if nothing has ended for this many times as long as the longest iteration. */
const TIMES_USUAL = 3;
const ITERATIONS_MIN = 3;
const UNKNOWN: Route = { name: 'iterations', kind: 'request' };

interface Level {
  readonly at: number;
  readonly count: number;
}

export class Waiting {
  /** For each series of the counter: its value, and each level that it has not been below since. */
  readonly #series = new Map<Route, Map<string | undefined, { value: number; readonly floors: Level[] }>>();
  /** The virtual users that were in an iteration. */
  readonly #users: Level[] = [];
  /** The durations of each route before the faults. */
  readonly #usual = new Map<Route, RequestTally>();
  #iterations = 0;
  #lastEndAt = 0;
  /** The duration of the longest iteration. */
  #longestMs = 0;

  add(route: Route, { tags, tally, to }: Batch): void {
    const ofRoute = this.#series.getOrInsertComputed(route, () => new Map());
    const series = ofRoute.getOrInsertComputed(tags.gameday_slot, () => ({ value: 0, floors: [] }));
    series.value += tally.count;
    const { value, floors } = series;
    let at = to;
    while (floors.length > 0 && floors.at(-1)!.count >= value) at = floors.pop()!.at;
    if (value > (floors.at(-1)?.count ?? 0)) floors.push({ at, count: value });
  }

  noteUsers(at: number, count: number): void {
    this.#users.splice(this.#usersAfter(at), 0, { at, count });
  }

  /** Notes requests, checks or iterations that have ended. */
  noteEnd(route: Route, { kind, tally, startedAt, to }: Batch, isBeforeFaults: boolean): void {
    if (isBeforeFaults && route.kind === 'request' && tally.failed === 0)
      this.#usual.getOrInsertComputed(route, () => new RequestTally()).add(tally);
    // A fault cuts sessions short, so only earlier iterations show that the script has short ones.
    if (kind === 'iteration' && isBeforeFaults) this.#iterations += tally.count;
    if (kind === 'iteration') this.#longestMs = Math.max(this.#longestMs, to - startedAt);
    this.#lastEndAt = Math.max(this.#lastEndAt, to);
  }

  /** @param end when the load stopped sending, or the present */
  unanswered(record: RunRecord, end: number): Unanswered[] {
    const counted = this.#withInterrupted(
      record,
      [...this.#series].flatMap(([route, series]) =>
        [...series.values()].flatMap(({ floors }) =>
          floors.map(({ at, count }, place) => ({ route, at, count: count - (floors[place - 1]?.count ?? 0) })),
        ),
      ),
    );
    const isSure = counted.some(({ count, interrupted }) => count > interrupted);
    return isSure ? counted : [...counted, ...this.#stuckUsers(end, counted.length > 0)];
  }

  /** Counts a request as interrupted for each user that k6 removed soon after the request began. At its end k6 removes all users. */
  #withInterrupted(record: RunRecord, found: readonly Omit<Unanswered, 'interrupted'>[]): Unanswered[] {
    const patiences = new Map([...this.#usual].map(([route, tally]) => [route, 1000 * (tally.quantile(0.99) ?? 0)]));
    // k6 times the requests of a batch under their own names.
    const longestMs = Math.max(0, ...patiences.values());
    /** The users that are known to have been taken away, by the second in which their requests began. */
    const taken = new Map<number, number>();
    const latestFirst = found.toSorted((one, other) => other.at - one.at);
    return latestFirst.map(({ route, at, count }) => {
      const dueAt = at + PATIENCE_MS + (patiences.get(route) ?? longestMs);
      const left = this.#mostUsers(dueAt, dueAt + USERS_MS);
      if (left === 0 || mayHandOver(record, route.scenario, { from: at, to: dueAt }))
        return { route, at, count, interrupted: count };
      const second = Math.floor(at / 1000);
      let gone = this.#mostUsers(at - 2000, at + 1000) - left;
      for (let later = second; 1000 * later <= dueAt; later++) gone -= taken.get(later) ?? 0;
      const interrupted = Math.max(0, Math.min(count, gone));
      taken.set(second, (taken.get(second) ?? 0) + interrupted);
      return { route, at, count, interrupted };
    });
  }

  /**
   * Other protocols have no counter. A hang shows there when nothing ends any more, although all users are in an iteration.
   * @param hasOpen whether some requests never ended. If none did, and users have left, the others may just be holding a session.
   */
  #stuckUsers(end: number, hasOpen: boolean): Unanswered[] {
    const at = this.#lastEndAt;
    const isSilent = this.#iterations >= ITERATIONS_MIN && end - at > Math.max(CALM_MS, TIMES_USUAL * this.#longestMs);
    const count = this.#mostUsers(end - USERS_MS, end);
    const areStuck = isSilent && count > 0 && (hasOpen || count >= this.#mostUsers(at - USERS_MS, at));
    return areStuck ? [{ route: UNKNOWN, at, count, interrupted: 0 }] : [];
  }

  #mostUsers(from: number, to: number): number {
    const some = this.#users.slice(this.#usersAfter(from), this.#usersAfter(to));
    return Math.max(0, ...some.map(({ count }) => count));
  }

  #usersAfter(time: number): number {
    return firstWhere(this.#users, ({ at }) => at > time);
  }
}
