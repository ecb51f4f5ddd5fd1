/** Compares each route, and all of them together, with its healthy part, and finds the times in which it was worse off. Pure. */
import { CALM_MS } from '../clients.ts';
import { lengthOf } from '../spans.ts';
import type { Span } from '../verdict.ts';
import { Counts, type Route, SLOW_MS_MIN } from './counts.ts';
import type { Symptom } from './incident.ts';
import { differ, findStretches, healthiest, type Share, type Stretch, sumOf, windowsOf } from './stretches.ts';
import { clientRoutes, type Second, secondsIn, type Timeline } from './timeline.ts';

/** One symptom of one route, or of all. An incident consists of the troubles that overlap. */
export interface Trouble extends Span {
  readonly symptom: Exclude<Symptom, 'not ready'>;
  /** Absent if it is of all requests together. */
  readonly route?: Route | undefined;
  /** `lasts`: it goes on at the end of the period. `unclear`: too few requests followed to tell. */
  readonly sequel: 'ended' | 'unclear' | 'lasts';
  /** Counts its requests in a time. Absent for a time in which nothing was served. */
  readonly measure?: ((span: Span) => Share) | undefined;
  /** For slowness of one route: the time beyond which a request is slow. */
  readonly slowSeconds?: number | undefined;
}

/** These shares of failed and of slow requests are always usual. */
const USUAL = { errors: 0.01, slowness: 0.05 };
/** A route that fails more often than this in its best time has no healthy part. */
const HEALTHY_MAX = 0.5;
/** A request is slow if it takes this many times the usual mean, plus `SLOW_MS_MIN`. */
const SLOW_FACTOR = 2;
/** Fewer requests than this say nothing about their route. */
export const REQUESTS_MIN = 3;
/** A trouble has ended if this many requests after it would have been bad otherwise, and lasts below the other. */
const AVOIDED = { ended: 9, lasts: 3 };
/** At a low rate, few requests can prove a calm. So one that lasts this long needs less evidence. */
export const LONG_CALM_MS = 10_000;
/** k6 pushes only the share of a check that has passed. Each push stands for at least this many. */
const CHECKS_IN_PUSH = 2;

type Measure = (counts: Counts, route: Route) => Share;

interface Track extends Pick<Trouble, 'symptom' | 'route' | 'slowSeconds'> {
  readonly shareOf: (second: Second) => Share;
  /** When its first and its last bad request of a second began. */
  readonly badSpanOf: (second: Second) => Span;
  readonly healthy: Share;
  /** The highest share of bad requests that is usual. */
  readonly usual: number;
  /** Set for the statuses that the script names. It may have begun to provoke them, unless a fault came in between. */
  readonly mayBeProvoked?: boolean;
}

/** What is usual for the clients, and what departs from it. */
export class Baseline {
  readonly #timeline: Timeline;
  readonly #healthy: readonly Second[];
  readonly #slowSeconds = new Map<Route, number>();
  readonly #tracks: readonly Track[];
  /** The failures of all requests together. */
  readonly overall: Track;

  /**
   * @param healthy the time in which the healthy part lies: before the faults
   * @param allowedSeconds a request that takes no longer than this is never slow
   */
  constructor(timeline: Timeline, healthy: Span, allowedSeconds: number) {
    this.#timeline = timeline;
    this.#healthy = secondsIn(timeline.seconds, healthy);
    const routes = timeline.routes.filter(({ kind }) => kind !== 'iteration');
    for (const route of routes) {
      const mean = this.#usualMean(route);
      if (mean > 0) this.#slowSeconds.set(route, Math.max(allowedSeconds, SLOW_FACTOR * mean + SLOW_MS_MIN / 1000));
    }
    const timed = [...this.#slowSeconds.keys()];
    const slow: Measure = (counts, route) => ({
      all: counts.durations.timed,
      bad: counts.slowerThan(this.#slowSeconds.get(route)!),
    });
    const failed: Measure = ({ served, unserved }) => ({ all: served + unserved, bad: unserved });
    const rejected: Measure = (counts) => ({ all: counts.served + counts.rejected, bad: counts.rejected });
    const ofRoutes = [
      ...routes.map((route) => this.#track('errors', [route], failed, route)),
      ...routes.map((route) => ({ ...this.#track('errors', [route], rejected, route), mayBeProvoked: true })),
      ...timed.map((route) => this.#track('slowness', [route], slow, route)),
    ];
    this.overall = this.#track('errors', clientRoutes(timeline), failed);
    const isComparable = ({ healthy }: Track) => healthy.all > 0 && healthy.bad <= HEALTHY_MAX * healthy.all;
    const tracks = [this.overall, this.#track('slowness', timed, slow), ...ofRoutes];
    this.#tracks = tracks.filter(
      (track) => isComparable(track) || (track === this.overall && healthy.to < timeline.end),
    );
  }

  /** The longest time that a request usually takes. */
  get usualMs(): number {
    return 1000 * Math.max(0, ...this.#slowSeconds.values());
  }

  slowSecondsOf(route: Route): number | undefined {
    return this.#slowSeconds.get(route);
  }

  /** @param settledAt from when on the system should be well in this period */
  troublesIn(period: Span, settledAt: number): Trouble[] {
    const seconds = secondsIn(this.#timeline.seconds, period);
    return this.#tracks.flatMap((track) => troublesOf(track, seconds, settledAt));
  }

  #track(symptom: Track['symptom'], routes: readonly Route[], measure: Measure, route?: Route): Track {
    const partsOf = (second: Second) =>
      routes.flatMap((each) => {
        const counts = second.routes.get(each);
        return counts === undefined || counts.isCutOff ? [] : { ...measure(counts, each), counts };
      });
    const shareOf = (second: Second) => sumOf(partsOf(second));
    const badSpanOf = (second: Second) => {
      const { firstBadAt, lastBadAt } = Counts.sum(
        partsOf(second).flatMap(({ bad, counts }) => (bad > 0 ? counts : [])),
      );
      return { from: firstBadAt, to: lastBadAt };
    };
    const healthy = healthiest(this.#healthy.map(shareOf));
    const seen = (healthy.bad + Math.sqrt(healthy.bad)) / healthy.all;
    const least = USUAL[symptom as keyof typeof USUAL];
    const usual = healthy.bad > HEALTHY_MAX * healthy.all ? least : Math.min(0.6, Math.max(least, seen || 0));
    const slowSeconds = symptom === 'slowness' && route ? this.#slowSeconds.get(route) : undefined;
    return { symptom, route, slowSeconds, shareOf, badSpanOf, healthy, usual };
  }

  /** Returns the mean time of the served requests in the route's quickest window, or 0. */
  #usualMean(route: Route): number {
    if (route.kind !== 'request') return 0;
    const sums = this.#healthy.map(({ routes }) => routes.get(route));
    const windows = windowsOf(sums.map((counts) => ({ all: counts?.served ?? 0, bad: counts?.servedSeconds ?? 0 })));
    const means = windows.filter(({ all }) => all >= REQUESTS_MIN).map(({ all, bad }) => bad / all);
    return means.length === 0 ? 0 : means.reduce((least, mean) => Math.min(least, mean)) || Number.EPSILON;
  }
}

function troublesOf(track: Track, seconds: readonly Second[], settledAt: number): Trouble[] {
  const { symptom, route, slowSeconds, shareOf, usual } = track;
  const shares = seconds.map(shareOf);
  const measure = (span: Span) => sumOf(secondsIn(seconds, span).map(shareOf));
  const stretches = joined(findStretches(shares, usual));
  return stretches.flatMap((stretch): Trouble[] => {
    const [first, last] = [seconds[stretch.first]!, seconds[stretch.last]!];
    // A busy machine stalls for a moment, too.
    if (symptom === 'slowness' && last.to - first.from < CALM_MS) return [];
    const to = Math.min(track.badSpanOf(last).to, last.from + filledPart(stretch, shares) * lengthOf(last));
    const from = Math.min(first.to, track.badSpanOf(first).from);
    const span = { from, to: Math.max(from + 1, to) };
    const isClear = isClearlyWorse(track, stretch, shares);
    // A rare route has too few requests to show its own recovery. The calm of all requests stands for it.
    const hasEndedInTime = span.to <= settledAt + 1000;
    // Users that go through the same steps at the same time are slow again and again.
    const isRepeat = (other: Stretch) =>
      other !== stretch && seconds[other.first]!.from >= settledAt && isAsLong(other, stretch);
    const repeats = symptom === 'slowness' && stretch === stretches.at(-1) ? stretches.filter(isRepeat).length : 0;
    const isLast = stretch === stretches.at(-1) && !hasEndedInTime && repeats < 2;
    const calmMs = seconds.at(-1)!.to - span.to;
    const isLongCalm = calmMs >= Math.max(LONG_CALM_MS, span.to - Math.max(span.from, settledAt));
    const sequel = isLast ? sequelOf(stretch, shares, usual, isLongCalm) : 'ended';
    if (sequel === 'ended' && !isClear) return [];
    const isSure = isClear && repeats === 0 && !(track.mayBeProvoked && settledAt === 0);
    return [
      { ...span, symptom, route, slowSeconds, measure, sequel: isSure || sequel === 'ended' ? sequel : 'unclear' },
    ];
  });
}

function isAsLong(one: Stretch, other: Stretch): boolean {
  return one.last - one.first + 2 >= other.last - other.first;
}

/** Returns how much of its last second a stretch may have filled. At a high rate, the last bad request of that is a stray one. */
function filledPart({ first, last }: Stretch, shares: readonly Share[]): number {
  const [own, whole] = [shares[last]!, sumOf(shares.slice(first, last + 1))];
  return (own.bad + 3 * Math.sqrt(own.bad)) / ((own.all * whole.bad) / whole.all);
}

/** Joins the stretches that have at most one second between them. */
function joined(stretches: readonly Stretch[]): Stretch[] {
  const all: Stretch[] = [];
  for (const stretch of stretches) {
    let { first } = stretch;
    while (all.length > 0 && first - all.at(-1)!.last <= 2) first = Math.min(first, all.pop()!.first);
    all.push({ ...stretch, first, isSure: stretch.isSure || first < stretch.first });
  }
  return all;
}

function isClearlyWorse(
  { healthy, route }: Track,
  { first, last, isSure }: Stretch,
  shares: readonly Share[],
): boolean {
  const weight = route?.kind === 'check' ? CHECKS_IN_PUSH : 1;
  const weighted = ({ all, bad }: Share) => ({ all: weight * all, bad: weight * bad });
  const share = sumOf(shares.slice(first, last + 1));
  return isSure && share.bad * healthy.all > healthy.bad * share.all && differ(weighted(healthy), weighted(share));
}

/** Asks how many of the later requests would have been bad if the later half of the stretch had gone on. */
function sequelOf({ first, last }: Stretch, shares: readonly Share[], usual: number, isLongCalm: boolean) {
  const late = sumOf(shares.slice(Math.floor((first + last) / 2), last + 1));
  const after = sumOf(shares.slice(last + 1));
  const avoided = (after.all * late.bad) / late.all - after.bad;
  const isCalm = after.bad <= 2 * usual * after.all + Math.sqrt(Math.max(0, avoided));
  if (isCalm && avoided >= (isLongCalm ? AVOIDED.lasts : AVOIDED.ended)) return 'ended';
  return avoided < AVOIDED.lasts || last >= shares.length - 2 ? 'lasts' : 'unclear';
}
