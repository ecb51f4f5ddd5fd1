/** Finds the times in which the load kept trying and was not served. Pure. */

import type { Outage } from '../impact.ts';
import { intersect, lengthOf, longest, union } from '../spans.ts';
import type { Span } from '../verdict.ts';

/** Requests of one name that ended from `since` to `at`. The first began at `from`. Without counts, they only waited. */
export interface Ended {
  readonly name: string;
  readonly from: number;
  readonly since?: number;
  readonly at: number;
  readonly good: number;
  readonly bad: number;
}

export interface Gap extends Outage {
  /** Without failures, the clients only had to wait. */
  readonly failed: number;
}

/** What ended within `SLOT_MS`. The times of successes and failures mean nothing if their count is 0. */
interface Slot {
  from: number;
  at: number;
  good: number;
  bad: number;
  firstGoodAt: number;
  lastGoodAt: number;
  lastBadAt: number;
}

export const SLOT_MS = 50;
const GAP_MS_MIN = 100;
/** An outage is over when the clients have been served for this long. */
export const SERVED_MS = 1000;
/** Successes do not end an outage while there are this many failures for each of them. */
const FAILURES_PER_SUCCESS = 9;
/** Fewer failures in a row may be chance, as when one of several nodes is down. */
const FAILURES_MIN = 5;
/** With fewer failures, a gap must be this many times the usual time between two successes. */
const TIMES_USUAL = 3;
/** A load that sends nothing for longer than this has paused. */
const IDLE_MS = 2000;
/** A script may give each request a name of its own. */
const KINDS_MAX = 50;
/** A gap is judged by the requests before it too, so these are kept for so long. */
const LOOK_BACK_MS = 30_000;

export class GapFinder {
  readonly #blurMs: number;
  readonly #all: Track;
  readonly #kinds = new Map<string, Track>();
  /** The gaps that began before `#settledUntil`. */
  #settled: Gap[] = [];
  #settledUntil = 0;

  /** @param blurMs how much earlier than its `at` the requests of one `Ended` may have ended */
  constructor(blurMs: number) {
    this.#blurMs = blurMs;
    this.#all = new Track(blurMs);
  }

  add(ended: Ended): void {
    const { name, good } = ended;
    // A kind that has never worked has no outage.
    if (good > 0 && !this.#kinds.has(name) && this.#kinds.size < KINDS_MAX)
      this.#kinds.set(name, new Track(this.#blurMs));
    this.#kinds.get(name)?.add(ended);
    this.#all.add(ended);
  }

  /** Keeps only the gaps of the time before `until`, and no longer its requests. */
  settle(until: number, usualUntil: number): void {
    this.#settled = this.gaps(usualUntil).filter(({ from }) => from < until);
    this.#settledUntil = until;
    for (const track of [this.#all, ...this.#kinds.values()]) track.forget(until - LOOK_BACK_MS);
  }

  /**
   * Returns the gaps of the whole load and of each kind of request, in order. Those that overlap are one.
   * @param usualUntil the pace before this time is the usual one
   */
  gaps(usualUntil: number): Gap[] {
    if (this.#settledUntil === 0)
      for (const track of [this.#all, ...this.#kinds.values()]) track.learnUsual(usualUntil);
    const recent = this.#recentGaps().filter(({ to }) => to > this.#settledUntil);
    const [head, tail] = [this.#settled.at(-1), recent[0]];
    if (head === undefined || tail === undefined || tail.from >= head.to) return [...this.#settled, ...recent];
    const whole = { ...tail, from: head.from, failed: Math.max(head.failed, tail.failed) };
    return [...this.#settled.slice(0, -1), whole, ...recent.slice(1)];
  }

  #recentGaps(): Gap[] {
    const ofAll = this.#all.gaps();
    const ofKinds = [...this.#kinds].flatMap(([of, track]) => {
      const slowMs = TIMES_USUAL * track.medianMs();
      return track.gaps().flatMap((gap) => (gap.failed > 0 || lengthOf(gap) > slowMs ? { ...gap, of } : []));
    });
    const isOfAll = (span: Span) =>
      intersect([span], ofAll).some((part) => lengthOf(span) - lengthOf(part) < SERVED_MS);
    const found: Gap[] = [...ofAll, ...ofKinds.filter((gap) => !isOfAll(gap))];
    // Gaps that only touch have a success between them, so they stay apart.
    return union(found.map(({ from, to }) => ({ from, to: to - 1 }))).map((merged) => {
      const span = { from: merged.from, to: merged.to + 1 };
      const parts = found.filter(({ from, to }) => from >= span.from && to <= span.to);
      const named = parts.filter(({ of }) => of !== undefined);
      const main = named.filter((part) => lengthOf(longest(named)) - lengthOf(part) < SERVED_MS);
      const kinds = [...new Set(main.map(({ of }) => of))];
      return {
        ...span,
        failed: Math.max(...parts.map(({ failed }) => failed)),
        ...(!isOfAll(span) && { of: kinds.length > 2 ? `${kinds.length} kinds of requests` : kinds.join(' and ') }),
        ...(parts.some(({ isOpen }) => isOpen) && { isOpen: true }),
      };
    });
  }
}

/** The requests of one kind, by the time at which they ended. */
class Track {
  readonly #blurMs: number;
  readonly #slots = new Map<number, Slot>();
  /** The 95th percentile of the time between two successes. */
  #usualMs = 0;

  constructor(blurMs: number) {
    this.#blurMs = blurMs;
  }

  add({ from, at, since = at, good, bad }: Ended): void {
    const key = Math.floor(at / SLOT_MS);
    const slot = this.#slots.get(key) ?? { from, at, good: 0, bad: 0, firstGoodAt: at, lastGoodAt: 0, lastBadAt: 0 };
    this.#slots.set(key, slot);
    slot.from = Math.min(slot.from, from);
    slot.at = Math.max(slot.at, at);
    if (good > 0) {
      slot.firstGoodAt = slot.good === 0 ? since : Math.min(slot.firstGoodAt, since);
      slot.lastGoodAt = Math.max(slot.lastGoodAt, at);
    }
    if (bad > 0) slot.lastBadAt = Math.max(slot.lastBadAt, at);
    slot.good += good;
    slot.bad += bad;
  }

  slots(): Slot[] {
    return [...this.#slots.values()].sort((one, other) => one.at - other.at);
  }

  /** How long a request usually takes to succeed. */
  medianMs(): number {
    const served = [...this.#slots.values()].filter(({ good }) => good > 0);
    return Float64Array.from(served, ({ from, at }) => at - from).sort()[Math.floor((served.length - 1) / 2)] ?? 0;
  }

  learnUsual(before: number): void {
    const served = this.slots().filter(({ at, good }) => at < before && good > 0);
    const pauses = Float64Array.from(served.slice(1), (slot, place) => slot.firstGoodAt - served[place]!.lastGoodAt);
    this.#usualMs = (pauses.sort()[Math.floor(0.95 * pauses.length)] ?? 0) - this.#blurMs;
  }

  forget(before: number): void {
    for (const [key, { at }] of this.#slots) if (at < before) this.#slots.delete(key);
  }

  gaps(): Gap[] {
    const slots = this.slots();
    // For each slot, when the first request began that had not ended before it.
    const waitingSince = slots.map(({ from }) => from);
    for (let place = slots.length - 2; place >= 0; place -= 1)
      waitingSince[place] = Math.min(waitingSince[place]!, waitingSince[place + 1]!);
    const gaps: Gap[] = [];
    let first = 0;
    for (let next = 0; next <= slots.length && first < slots.length; next += 1) {
      if (next < slots.length && !isServed(slots, next)) continue;
      const from = Math.max(slots[first - 1]?.lastGoodAt ?? 0, waitingSince[first]! - this.#blurMs);
      const gap = this.#gap(from, slots.slice(first, next), slots[next], waitingSince[next]);
      if (gap !== undefined) gaps.push(gap);
      first = next + 1;
    }
    return joined(gaps);
  }

  /** Judges the time between two successes. `next` is undefined if no success has followed. */
  #gap(from: number, between: readonly Slot[], next: Slot | undefined, waitingSince = 0): Gap | undefined {
    const failed = between.reduce((sum, { bad }) => sum + bad, 0);
    const triedUntil = between.at(-1)?.at ?? from;
    let to = triedUntil;
    if (next !== undefined && waitingSince - triedUntil <= IDLE_MS) {
      const waitedUntil = Math.min(next.firstGoodAt, from + next.at - next.from);
      to = Math.max(triedUntil, next.firstGoodAt - this.#blurMs, waitedUntil);
    }
    const leastMs = Math.max(GAP_MS_MIN, this.#blurMs, failed >= FAILURES_MIN ? 0 : TIMES_USUAL * this.#usualMs);
    // The successes of two pushes in a row may lie a little more than one interval apart.
    if (to - from <= leastMs || (next?.firstGoodAt ?? to) - from < 1.5 * this.#blurMs) return undefined;
    const hasWaited = (since: number, until: number) => 2 * (until - Math.max(from, since)) >= to - from;
    const isShown =
      failed >= FAILURES_MIN ||
      between.some((slot) => hasWaited(slot.from, slot.at)) ||
      (failed > 1 && to - from > IDLE_MS) ||
      (next !== undefined && hasWaited(waitingSince, next.at));
    return isShown ? { from, to, failed, ...(next === undefined && { isOpen: true }) } : undefined;
  }
}

/** Whether a slot has a success that is not a stray one, with nearly all requests before and after it failing. */
function isServed(slots: readonly Slot[], place: number): boolean {
  const { at, good } = slots[place]!;
  const isFailing = (step: number) => {
    let excess = 0;
    for (let other = place; slots[other] && Math.abs(slots[other]!.at - at) <= SERVED_MS; other += step)
      excess += slots[other]!.bad - FAILURES_PER_SUCCESS * slots[other]!.good;
    return excess >= 0;
  };
  return good > 0 && !(isFailing(1) && isFailing(-1));
}

/** Joins gaps with failures that follow each other closely. */
function joined(gaps: readonly Gap[]): Gap[] {
  const result: Gap[] = [];
  for (const gap of gaps) {
    const last = result.at(-1);
    if (last?.failed && gap.failed && gap.from - last.to < Math.min(SERVED_MS, lengthOf(last), lengthOf(gap)))
      result[result.length - 1] = { ...gap, from: last.from, failed: last.failed + gap.failed };
    else result.push(gap);
  }
  return result;
}
