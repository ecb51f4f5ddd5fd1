/** Finds what the clients saw of a fault, and from when on they were served as before it. Pure. */

import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import { CALM_MS, type ClientsRecord, type Served } from '../../model/index.ts';
import { Baseline, quantileMs, REQUESTS_MIN, type Results, type Wrong } from './baseline.ts';
import type { Samples, Timed } from './samples.ts';

export interface Times {
  readonly injectedAt: number;
  readonly healedAt: number;
  /** The time up to which the samples are complete. */
  readonly now: number;
  /** Whether no more samples will come. Less evidence then has to do. */
  readonly isFinal: boolean;
}

/** The time that Docker or a signal may need to put a fault in force. */
const STRIKE_MS = 1000;
/** The load goes on until this many requests were served, so that a failure of one in five shows. */
const CALM_REQUESTS = 20;
/** A kind of request was held up if its median is this far above the usual time, before and after the fault. */
const HELD_UP = { factor: 2, plusMs: 25 };

export function experienceOf(samples: Samples, times: Times): ClientsRecord {
  const { injectedAt, healedAt } = times;
  const before = select(samples, ({ to }) => to < injectedAt);
  const baseline = new Baseline(before);
  const during = select(samples, ({ from, to }) => to >= injectedAt + STRIKE_MS && from < healedAt);
  const unanswered = Math.max(0, (waiting(samples, injectedAt, healedAt).at(-1) ?? 0) - longRunners(samples, times));
  const waitedOut = ({ from, to }: Timed) => injectedAt <= from && from < (injectedAt + healedAt) / 2 && to > healedAt;
  const back = wayBack(samples, baseline, times);
  return {
    before: served(before, 0),
    during: served(during, unanswered),
    noBaseline: baseline.flaw,
    isNoticed: unanswered > 0 || isNoticed(samples, baseline, times),
    ...((unanswered > 0 || during.requests.some(waitedOut)) && { hasHung: true }),
    ...(typeof back === 'number' ? { backAt: back } : { stillWrong: { kind: back.kind, text: back.text } }),
  };
}

function select({ requests, checks }: Results, isWanted: (timed: Timed) => boolean): Results {
  return { requests: requests.filter(isWanted), checks: checks.filter(isWanted) };
}

function served({ requests, checks }: Results, unanswered: number): Served {
  return {
    requests: requests.length + unanswered,
    failed: requests.filter(({ isFailed }) => isFailed).length + unanswered,
    unanswered,
    p95Ms: quantileMs(requests, 0.95),
    checks: checks.length,
    failedChecks: checks.filter(({ isFailed }) => isFailed).length,
  };
}

/**
 * Returns, for each second of a span, how many virtual users were in an iteration that has not ended since. k6 writes no sample
 * for a request that hangs, so only this shows one.
 */
function waiting({ users, iterations }: Samples, from: number, to: number): number[] {
  return users
    .filter(({ at }) => from <= at && at <= to)
    .map(({ at, count }) => count - iterations.filter((each) => each.from <= at && at < each.to).length);
}

/** Counts the virtual users whose iterations are too long to end in the run, with or without a fault. */
function longRunners(samples: Samples, { injectedAt }: Times): number {
  return Math.max(0, waiting(samples, 0, injectedAt - STRIKE_MS).at(-1) ?? 0);
}

function isNoticed(samples: Samples, baseline: Baseline, { injectedAt, healedAt }: Times): boolean {
  const struck = select(samples, ({ from, to }) => to >= injectedAt && from < healedAt);
  if (baseline.worseIn(struck) !== undefined) return true;
  const later = groupBy(
    samples.requests.filter(({ from }) => from >= healedAt),
    ({ name }) => name,
  );
  return [...groupBy(struck.requests, ({ name }) => name)].some(([name, some]) => {
    // A few users that wait out the whole fault are a small share of the requests.
    if (some.some((each) => baseline.isSlow(each) && each.to - each.from > (healedAt - injectedAt) / 2)) return true;
    const usualMs = Math.max(baseline.usualMs(some[0]!), quantileMs(later.get(name) ?? [], 0.5) ?? 0);
    return some.length >= REQUESTS_MIN && quantileMs(some, 0.5)! > usualMs * HELD_UP.factor + HELD_UP.plusMs;
  });
}

/** Returns the time from which the clients have been served as before, or else what is wrong. */
function wayBack(samples: Samples, baseline: Baseline, times: Times): number | Wrong {
  const { healedAt, now } = times;
  const since = (from: number) => select(samples, ({ to }) => to > from);
  const last = lastBadSecond(since(healedAt), baseline);
  const backAt = last?.lastAt ?? healedAt;
  if (now - backAt < CALM_MS)
    return baseline.worseIn(since(now - CALM_MS)) ?? last ?? { kind: 'hanging', text: 'the load had ended' };
  const calm = since(backAt);
  return baseline.worseIn(calm) ?? hanging(samples, backAt, times) ?? untried(samples, calm, times) ?? backAt;
}

function lastBadSecond(results: Results, baseline: Baseline): ReturnType<Baseline['worseIn']> {
  const secondOf = ({ to }: Timed) => Math.floor(to / 1000);
  const requests = groupBy(results.requests, secondOf);
  const checks = groupBy(results.checks, secondOf);
  for (const second of [...new Set([...requests.keys(), ...checks.keys()])].sort((a, b) => b - a)) {
    const worse = baseline.worseIn({ requests: requests.get(second) ?? [], checks: checks.get(second) ?? [] });
    if (worse !== undefined) return worse;
  }
  return undefined;
}

/** Finds virtual users that wait in vain. Those whose requests the fault has lost may, if no others join them. */
function hanging(samples: Samples, backAt: number, times: Times): Wrong | undefined {
  const counts = waiting(samples, backAt, times.now).map((count) => count - longRunners(samples, times));
  if (counts.length === 0 || counts.slice(0, Math.ceil(counts.length / 2)).some((count) => count <= 0))
    return undefined;
  const halfway = counts[Math.floor(counts.length / 2)]!;
  const goOn = new Set(samples.iterations.filter(({ from }) => from > backAt).map(({ name }) => name));
  const allGoOn = samples.iterations.every(({ name }) => goOn.has(name));
  if (times.isFinal && halfway <= counts[0]! && allGoOn) return undefined;
  return { kind: 'hanging', text: `${counted(halfway, 'virtual user')} waited for an answer` };
}

/** Says what has not been seen to work again: enough requests, and each kind that has failed. */
function untried(samples: Samples, calm: Results, { injectedAt, isFinal }: Times): Wrong | undefined {
  const answered = Math.max(calm.requests.length, calm.checks.length);
  if (answered < (isFinal ? REQUESTS_MIN : CALM_REQUESTS))
    return { kind: 'hanging', text: `${answered === 0 ? 'no' : 'hardly a'} request was answered` };
  // Nothing fails or hangs, so at the end a kind is missing only because the script no longer sends it.
  if (isFinal) return undefined;
  const working = new Set(calm.requests.filter(({ isFailed }) => !isFailed).map(({ name }) => name));
  const [name] =
    [...groupBy(samples.requests, (request) => request.name)].find(
      ([each, some]) =>
        !working.has(each) &&
        some.length >= REQUESTS_MIN &&
        some.some(({ isFailed, isRejected, to }) => isFailed && !isRejected && to >= injectedAt),
    ) ?? [];
  return name === undefined ? undefined : { kind: 'failing', text: `${name} had not succeeded again` };
}
