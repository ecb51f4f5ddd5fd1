/** Finds from when on the clients were served again after a fault, in the counts that k6 has pushed. Pure. */

import { counted } from '../../../basics/counted.ts';

/** The requests of one kind that ended in one of k6's pushes, which come once a second. */
export interface Tally {
  /** The request's name in k6, or the name of a check. */
  readonly name: string;
  readonly at: number;
  readonly served: number;
  readonly failed: number;
}

export interface Tallies {
  /** Both lists are in the order of time. */
  readonly requests: readonly Tally[];
  readonly checks: readonly Tally[];
}

export interface Times {
  /** The first injection of the run. The time before it shows what is usual. */
  readonly calmUntil: number;
  readonly injectedAt: number;
  readonly healedAt: number;
  /** The next injection, or the end of the load. */
  readonly until: number;
}

/** With `isLasting` the clients were still served badly at the end. Without it, too little load was left to tell. */
export type WayBack = { readonly servedAt: number } | { readonly wrong: string; readonly isLasting: boolean };

/** Failures count from this share above the usual one. */
const MARGIN = 0.05;
/** So few failures may be chance. */
const FAILED_FEW = 2;
/** The calm end of the load shows a recovery if this many requests would have failed in it without one, and shows none below the other. */
const AVOIDED = { shown: 5, none: 3 };
/** The shortest time without a served request that shows that requests hang or keep failing. */
const SILENCE_MS = 4000;
const PUSH_MS = 1500;

export function wayBack(tallies: Tallies, times: Times): WayBack {
  const { checks } = tallies;
  // In a protocol whose requests k6 does not count, such as that of Redis, only the checks show what was served.
  const hasRequests = tallies.requests.length > 0;
  const requests = hasRequests ? tallies.requests : checks;
  const { calmUntil, injectedAt, healedAt, until } = times;
  const before = between(requests, 0, calmUntil);
  const limit = usualLimit(before);
  const after = between(requests, healedAt, until);
  const badUntil = endOfFailures(after, limit) ?? healedAt;
  const bad = between(after, (healedAt + badUntil) / 2, badUntil);
  const calm = between(after, badUntil, until);
  const served = sum(calm, 'served');
  const avoided = served * failedShare(bad);
  const hasRecovered = avoided >= AVOIDED.shown || (served > 0 && until - badUntil >= badUntil - healedAt);
  if (!hasRecovered && bad.length > 0) {
    const isLasting = avoided < AVOIDED.none && sum(after, 'failed') > FAILED_FEW;
    const failed = hasRequests ? `${sum(after, 'failed')} of ${counted(total(after), 'request')}` : 'checks';
    return { wrong: `${failed} failed`, isLasting };
  }
  const wrong = silence(requests, times) ?? brokenKind(requests, times) ?? brokenKind(checks, times);
  if (wrong !== undefined) return { wrong, isLasting: true };
  const first = calm.find((tally) => tally.served > 0);
  if (first !== undefined) return { servedAt: first.at - badUntil > PUSH_MS ? first.at : badUntil };
  const struck = between(requests, injectedAt + PUSH_MS, until);
  const isUnhurt = sum(struck, 'served') > 0 && failedShare(struck) <= limit;
  return isUnhurt ? { servedAt: healedAt } : { wrong: 'no request was served', isLasting: false };
}

/** Returns the share of failures that is still usual. It is three standard deviations above the one that was seen. */
function usualLimit(before: readonly Tally[]): number {
  const share = failedShare(before);
  return share + Math.max(MARGIN, 3 * Math.sqrt((share * (1 - share)) / (total(before) || 1)));
}

/** Returns the time up to which most failures above the limit have piled up, so that a stray one later does not count. */
function endOfFailures(tallies: readonly Tally[], limit: number): number | undefined {
  let excess = 0;
  let most = { excess: 0, at: undefined as number | undefined };
  for (const [place, { at, served, failed }] of tallies.entries()) {
    excess += failed - limit * (served + failed);
    if (tallies[place + 1]?.at !== at && excess > most.excess) most = { excess, at };
  }
  return most.at;
}

/** Finds that requests hang. k6 counts a request only when it has ended. */
function silence(requests: readonly Tally[], { calmUntil, healedAt, until }: Times): string | undefined {
  const servedTimes = requests.filter(({ at, served }) => served > 0 && at <= until).map(({ at }) => at);
  const usual = servedTimes.filter((at) => at <= calmUntil);
  const usualGapMs = usual.reduce((most, at, place) => Math.max(most, at - (usual[place - 1] ?? at)), 0);
  const silentMs = until - Math.max(healedAt, servedTimes.at(-1) ?? 0);
  // A script that paused before the fault, or has sent only once, may pause again.
  const isPause = new Set(usual).size < 2 || silentMs < Math.max(SILENCE_MS, 3 * usualGapMs);
  return isPause ? undefined : `no request was served in the last ${Math.floor(silentMs / 1000)} s of the load`;
}

/** Finds a kind of request or a check that never failed before the faults, and only fails now. It may be a small share of all. */
function brokenKind(tallies: readonly Tally[], { calmUntil, healedAt, until }: Times): string | undefined {
  const kinds = new Map<string, { hasWorked: boolean; failingFrom: number; failed: number }>();
  const unsound = new Set(between(tallies, 0, calmUntil).flatMap(({ name, failed }) => (failed > 0 ? [name] : [])));
  for (const { name, at, served, failed } of between(tallies, 0, until)) {
    const kind = kinds.get(name) ?? { hasWorked: at <= calmUntil, failingFrom: at, failed: 0 };
    const isFailing = served === 0 && at > healedAt;
    kinds.set(name, isFailing ? { ...kind, failed: kind.failed + failed } : { ...kind, failingFrom: at, failed: 0 });
  }
  const broken = [...kinds].find(
    ([name, { hasWorked, failingFrom, failed }]) =>
      hasWorked && !unsound.has(name) && failed > FAILED_FEW && until - Math.max(healedAt, failingFrom) >= SILENCE_MS,
  );
  return broken && `${broken[0]} kept failing`;
}

function between(tallies: readonly Tally[], from: number, to: number): Tally[] {
  return tallies.filter(({ at }) => from < at && at <= to);
}

function sum(tallies: readonly Tally[], field: 'served' | 'failed'): number {
  return tallies.reduce((count, tally) => count + tally[field], 0);
}

function total(tallies: readonly Tally[]): number {
  return sum(tallies, 'served') + sum(tallies, 'failed');
}

function failedShare(tallies: readonly Tally[]): number {
  return sum(tallies, 'failed') / (total(tallies) || 1);
}
