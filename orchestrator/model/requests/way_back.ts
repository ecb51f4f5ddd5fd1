/** Decides from when on the clients were served after a fault as they were before it. Pure. */

import { counted } from '../../../basics/counted.ts';
import { CALM_MS, shareText } from '../clients.ts';
import type { Span } from '../verdict.ts';
import type { Tallies, Tally } from './tallies.ts';
import { hangingUsers } from './waiting.ts';

export interface Times {
  /** The time that shows what is usual. */
  readonly usual: Span;
  readonly injectedAt: number;
  readonly healedAt: number;
  /** When the members were ready again. */
  readonly recoveredAt?: number | undefined;
  /** The next injection, the end of the load, or the present. */
  readonly until: number;
  /** Whether the load has times in which it sends nothing. */
  readonly mayPause?: boolean;
}

export interface Wrong {
  readonly text: string;
  /** Whether the clients were still served badly at the end. If not, too little load was left to tell. */
  readonly isLasting: boolean;
  readonly isSlow?: true;
}

/** The time from which the clients were served as before, or else what was wrong. */
type WayBack = number | Wrong;

/** This share of failures is always usual, and so is the share of requests that lie above the 95th percentile. */
export const USUAL = { failed: 0.01, slow: 0.05 };
/** A short time before the fault adds at most this to those shares. */
const LEAST_SPREAD_MAX = 0.04;
/** So few failures may be chance. */
export const FAILED_FEW = 2;
/** The calm end of the load shows a recovery if this many requests would have failed in it without one, and shows none below the other. */
const AVOIDED = { shown: 5, none: 3 };
/** A load that waits for the recovery goes on until this many requests were served, so that a failure of one in five shows. */
const CALM_REQUESTS = 20;
/** A longer time to the first served request is part of the outage. */
const GAP_MS = 1500;

export function wayBack(tallies: Tallies, times: Times): WayBack {
  const { healedAt, until } = times;
  const requests = requestsOf(tallies);
  const all = badStretch(requests, healedAt, times);
  const noun = tallies.requests.length > 0 ? 'requests' : 'checks';
  if (!all.isOver) return { text: `${all.share} of the ${noun} failed`, isLasting: all.isLasting };
  const first = between(requests, all.to, until).find(({ good }) => good > 0);
  const firstAt = first?.since ?? first?.at ?? all.to;
  const from = !times.mayPause && firstAt - all.to > GAP_MS ? firstAt : all.to;
  const found = [hanging(tallies, from, times, true), silence(requests, times), ...ofKinds(tallies, all.to, times)];
  const wrongs = found.filter((each) => typeof each === 'object');
  if (wrongs.length > 0) return wrongs.find(({ isLasting }) => isLasting) ?? wrongs[0]!;
  if (first === undefined && !isUnhurt(requests, times)) return { text: 'no request was served', isLasting: false };
  return Math.max(from, ...found.filter((each) => typeof each === 'number'));
}

/** Whether more load would add little to what shows that the clients are back since `backAt`. */
export function hasSeenEnough(tallies: Tallies, backAt: number, times: Times): boolean {
  const { injectedAt, until } = times;
  const kinds = [...tallies.requests, ...tallies.checks].filter(({ isRejected }) => !isRejected);
  const isUntried = (some: Tally[]) =>
    some.length > FAILED_FEW &&
    sum(between(some, injectedAt, until), 'bad') > 0 &&
    sum(between(some, backAt, until), 'good') === 0;
  const series = [...Map.groupBy(kinds, ({ name }) => name).values()];
  return (
    until - backAt >= CALM_MS &&
    sum(between(requestsOf(tallies), backAt, until), 'good') >= CALM_REQUESTS &&
    hanging(tallies, backAt, times, false) === undefined &&
    series.every((some) => !isUntried(some) && badStretch(some, backAt, times).isOver) &&
    badStretch(tallies.speeds ?? [], backAt, times, USUAL.slow).isOver
  );
}

/** In a protocol whose requests k6 does not count, such as that of Redis, only the checks show what was served. */
function requestsOf({ requests, checks }: Tallies): Tally[] {
  return (requests.length > 0 ? requests : checks).filter(({ isRejected }) => !isRejected);
}

/** Finds the time up to which most failures above the usual share have piled up, so that a stray one later does not count. */
function badStretch(tallies: readonly Tally[], from: number, times: Times, leastShare = USUAL.failed) {
  const { usual, until, recoveredAt = from } = times;
  const limit = usualLimit(between(tallies, usual.from, usual.to), leastShare);
  const after = between(tallies, from, until);
  let piled = 0;
  let most = { excess: 0, to: from };
  for (const [place, { at, good, bad }] of after.entries()) {
    piled += bad - limit * (good + bad);
    if (after[place + 1]?.at !== at && piled > most.excess) most = { excess: piled, to: at };
  }
  const { excess, to } = most;
  const good = sum(partsAfter(after, to), 'good');
  const late = between(after, (from + to) / 2, to);
  const avoided = good * badShare(late);
  // How long a start takes depends on the backend, so the share is that of the later half of the time after it.
  const halfway = (Math.max(from, recoveredAt) + until) / 2;
  const shown = to > halfway ? partsAfter(after, halfway) : after;
  return {
    excess,
    to,
    isOver: excess === 0 || avoided >= AVOIDED.shown || (good > 0 && until - to >= to - from),
    isLasting: avoided < AVOIDED.none && excess > FAILED_FEW,
    share: shareText(sum(shown, 'bad'), total(shown)),
  };
}

/** Returns the share of failures that is still usual: three standard deviations above the one that was seen, but never all. */
function usualLimit(before: readonly Tally[], leastShare: number): number {
  const spread = (share: number) => 3 * Math.sqrt((share * (1 - share)) / (total(before) || 1));
  const seen = badShare(before);
  const least = leastShare + Math.min(spread(leastShare), LEAST_SPREAD_MAX);
  return Math.min(Math.max(seen + spread(seen), least), (1 + seen) / 2);
}

/** Judges each kind of request, each check and the speed, from when the requests as a whole were served again. */
function ofKinds({ requests, checks, speeds = [] }: Tallies, from: number, times: Times): (WayBack | undefined)[] {
  const kinds = Map.groupBy([...requests, ...checks], ({ name }) => name);
  const slow = badStretch(speeds, from, times, USUAL.slow);
  const text = `${slow.share} of the requests took much longer than before`;
  const speed = slow.isOver ? slow.to : ({ text, isLasting: slow.isLasting, isSlow: true } as const);
  const found = [...kinds].map(([name, some]) => ofKind(name, some, from, times));
  return [...found, slow.excess > FAILED_FEW ? speed : undefined];
}

/** Returns undefined if the kind has failed no more than chance explains. */
function ofKind(name: string, tallies: readonly Tally[], from: number, times: Times): WayBack | undefined {
  const { usual, until } = times;
  const before = between(tallies, usual.from, usual.to);
  const goodAt = between(tallies, from, until).findLast(({ good }) => good > 0)?.at ?? from;
  const hasWorked = before.length > 0 && sum(before, 'bad') === 0;
  const failedSince = sum(between(tallies, goodAt, until), 'bad');
  // A kind may break after it was back, fail with a status that the script names, or be too rare to fail more than twice.
  if (hasWorked && failedSince > (goodAt === from ? 1 : FAILED_FEW) && until - goodAt >= CALM_MS)
    return { text: `${name} kept failing`, isLasting: failedSince > FAILED_FEW };
  const unprovoked = tallies.filter(({ isRejected }) => !isRejected);
  const { excess, to, isOver, isLasting, share } = badStretch(unprovoked, from, times);
  // A check that only runs after an error never passes.
  if (excess <= FAILED_FEW || (before.length === 0 && until - to >= CALM_MS)) return undefined;
  return isOver ? to : { text: `${share} of ${name} failed`, isLasting: isLasting && before.length > 0 };
}

function hanging(tallies: Tallies, from: number, { injectedAt, until }: Times, isFinal: boolean): Wrong | undefined {
  const count = until - from < CALM_MS ? 0 : hangingUsers(tallies, { injectedAt, from, until, isFinal });
  return count === 0 ? undefined : { text: `${counted(count, 'virtual user')} waited for an answer`, isLasting: true };
}

function silence(requests: readonly Tally[], { usual, healedAt, until, mayPause }: Times): Wrong | undefined {
  const served = (from: number, to: number) => between(requests, from, to).filter(({ good }) => good > 0);
  const before = served(usual.from, usual.to);
  const usualGapMs = before.reduce((most, tally, place) => Math.max(most, gapMs(tally, before[place - 1])), 0);
  const silentMs = until - (served(healedAt, until).at(-1)?.at ?? healedAt);
  const sentMs = (before.at(-1)?.at ?? 0) - (before[0]?.at ?? 0);
  // A script that paused before the fault, or has sent only in one burst, may pause again.
  if (mayPause || sentMs < 1000 || silentMs < Math.max(CALM_MS, 3 * usualGapMs)) return undefined;
  return { text: `no request had been served for ${Math.floor(silentMs / 1000)} s`, isLasting: true };
}

/** The time without a success before a tally, or between two of its own. */
function gapMs({ at, since = at, good }: Tally, before: Tally | undefined): number {
  return Math.max(since - (before?.at ?? since), (at - since) / Math.max(1, good - 1));
}

/** Whether the clients were served while the fault was in force. They then need no load after it to be back. */
function isUnhurt(requests: readonly Tally[], { usual, injectedAt, until }: Times): boolean {
  const struck = between(requests, injectedAt + GAP_MS, until);
  const limit = usualLimit(between(requests, usual.from, usual.to), USUAL.failed);
  return sum(struck, 'good') > 0 && badShare(struck) <= limit;
}

/** Returns the tallies of a span in the order of time. */
function between(tallies: readonly Tally[], from: number, to: number): Tally[] {
  return tallies.filter(({ at }) => from < at && at <= to).sort((one, other) => one.at - other.at);
}

/** Returns what happened after a time. A tally that began before it counts in proportion. */
function partsAfter(tallies: readonly Tally[], time: number): Tally[] {
  return between(tallies, time, Number.POSITIVE_INFINITY).map((tally) => {
    const { at, since = at, good, bad } = tally;
    const part = since < time ? (at - time) / (at - since) : 1;
    return { ...tally, good: part * good, bad: part * bad };
  });
}

function sum(tallies: readonly Tally[], field: 'good' | 'bad'): number {
  return tallies.reduce((count, tally) => count + tally[field], 0);
}

function total(tallies: readonly Tally[]): number {
  return sum(tallies, 'good') + sum(tallies, 'bad');
}

function badShare(tallies: readonly Tally[]): number {
  return sum(tallies, 'bad') / (total(tallies) || 1);
}
