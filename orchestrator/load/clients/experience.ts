/** Finds in k6's samples what the clients saw of a fault. Pure. */

import { groupBy } from '../../../basics/group_by.ts';
import type { ClientsRecord, Served } from '../../model/clients.ts';
import { Baseline, quantileMs, REQUESTS_MIN, type Results } from './baseline.ts';
import type { Outcome, Samples } from './samples.ts';
import type { Tallies, Tally, Timed } from './tallies.ts';
import { STRIKE_MS, unansweredAt } from './waiting.ts';

interface Times {
  readonly injectedAt: number;
  readonly healedAt: number;
}

/** A kind of request was held up if its median is this far above the usual time, before and after the fault. */
const HELD_UP = { factor: 2, plusMs: 25 };

export function experienceOf(
  samples: Samples,
  times: Times,
): { readonly clients: ClientsRecord; readonly tallies: Tallies } {
  const { injectedAt, healedAt } = times;
  const before = select(samples, ({ to }) => to < injectedAt);
  const baseline = new Baseline(before);
  const during = select(samples, ({ from, to }) => to >= injectedAt + STRIKE_MS && from < healedAt);
  const unanswered = unansweredAt(samples, healedAt, injectedAt);
  const waitedOut = ({ from, to }: Timed) => injectedAt <= from && from < (injectedAt + healedAt) / 2 && to > healedAt;
  const clients: ClientsRecord = {
    before: served(before, 0),
    during: served(during, unanswered),
    noBaseline: baseline.flaw,
    isNoticed: unanswered > 0 || isNoticed(samples, baseline, times),
    ...((unanswered > 0 || during.requests.some(waitedOut)) && { hasHung: true }),
  };
  return { clients, tallies: talliesOf(samples, baseline) };
}

function talliesOf({ requests, operations, checks, users, iterations }: Samples, baseline: Baseline): Tallies {
  const tally = ({ name, to, isFailed, isRejected }: Outcome): Tally => ({
    name,
    at: to,
    good: Number(!isFailed),
    bad: Number(isFailed),
    isRejected,
  });
  return {
    requests: (operations.length > 0 ? operations : requests).map(tally),
    checks: checks.map(tally),
    speeds: requests.map((request) => tally({ ...request, isFailed: baseline.isSlow(request) })),
    users,
    iterations,
  };
}

/** An operation of Gameday's library is shown as a check. */
function select({ requests, operations, checks }: Samples, isWanted: (timed: Timed) => boolean): Results {
  return { requests: requests.filter(isWanted), checks: [...checks, ...operations].filter(isWanted) };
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

function isNoticed(samples: Samples, baseline: Baseline, { injectedAt, healedAt }: Times): boolean {
  const struck = select(samples, ({ from, to }) => to >= injectedAt && from < healedAt);
  if (baseline.isWorse(struck)) return true;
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
