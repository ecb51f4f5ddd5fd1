/** Finds in the record of a load, which must have each request by itself, what the clients saw of a fault. Pure. */

import type { ClientsRecord, Served } from '../clients.ts';
import type { RunRecord } from '../record.ts';
import { Baseline, type Outcome, quantileMs, REQUESTS_MIN, type Results } from './baseline.ts';
import { type Batch, isOutsideLoad, isRejected, isRequest, nameOf } from './batch.ts';
import { TallyCollector } from './tallies.ts';
import { STRIKE_MS, unansweredAt } from './waiting.ts';
import type { Times } from './way_back.ts';

/** A kind of request was held up if its median is this far above the usual time, before and after the fault. */
const HELD_UP = { factor: 2, plusMs: 25 };

/** Looks at the first fault. Returns undefined if it was not healed by `until`. */
export function experienceOf(batches: readonly Batch[], record: RunRecord, until: number) {
  const { injectedAt, healedAt } = record.faults[0]!;
  if (injectedAt === undefined || healedAt === undefined || until < healedAt) return undefined;
  const times = { usual: { from: 0, to: injectedAt }, injectedAt, healedAt, until };
  const collector = new TallyCollector(record, until);
  for (const batch of batches) collector.add(batch);
  const tallies = collector.result();
  const samples = resultsOf(batches, record);
  const before = select(samples, ({ to }) => to < injectedAt);
  const baseline = new Baseline(before);
  const during = select(samples, ({ from, to }) => to >= injectedAt + STRIKE_MS && from < healedAt);
  const unanswered = unansweredAt(tallies, healedAt, injectedAt);
  const waitedOut = ({ from, to }: Outcome) =>
    injectedAt <= from && from < (injectedAt + healedAt) / 2 && to > healedAt;
  const clients: ClientsRecord = {
    before: served(before, 0),
    during: served(during, unanswered),
    noBaseline: baseline.flaw,
    isNoticed: unanswered > 0 || isNoticed(samples, baseline, times),
    ...((unanswered > 0 || during.requests.some(waitedOut)) && { hasHung: true }),
  };
  const speeds = samples.requests.map((request) => {
    const bad = Number(baseline.isSlow(request));
    return { name: request.name, at: request.to, good: 1 - bad, bad };
  });
  return { clients, tallies: { ...tallies, speeds }, times };
}

/** An operation of Gameday's library is shown as a check. */
function resultsOf(batches: readonly Batch[], { load }: RunRecord): Results {
  const outcomes = (batch: Batch): Outcome[] =>
    new Array(isOutsideLoad(batch.tags) ? 0 : batch.tally.count).fill({
      name: nameOf(batch),
      // `startedAt` is stored in whole milliseconds.
      from: batch.to - (isRequest(batch) ? 1000 * batch.tally.seconds : 0),
      to: batch.to,
      isFailed: batch.tally.failed > 0,
      isRejected: isRejected(batch, load?.namedStatuses),
    });
  const checks = batches.filter(({ kind }) => kind === 'check' || kind === 'operation');
  return { requests: batches.filter(isRequest).flatMap(outcomes), checks: checks.flatMap(outcomes) };
}

function select({ requests, checks }: Results, isWanted: (outcome: Outcome) => boolean): Results {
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

function isNoticed(samples: Results, baseline: Baseline, { injectedAt, healedAt }: Times): boolean {
  const struck = select(samples, ({ from, to }) => to >= injectedAt && from < healedAt);
  if (baseline.isWorse(struck)) return true;
  const later = Map.groupBy(
    samples.requests.filter(({ from }) => from >= healedAt),
    ({ name }) => name,
  );
  return [...Map.groupBy(struck.requests, ({ name }) => name)].some(([name, some]) => {
    // A few users that wait out the whole fault are a small share of the requests.
    if (some.some((each) => baseline.isSlow(each) && each.to - each.from > (healedAt - injectedAt) / 2)) return true;
    const usualMs = Math.max(baseline.usualMs(some[0]!), quantileMs(later.get(name) ?? [], 0.5) ?? 0);
    return some.length >= REQUESTS_MIN && quantileMs(some, 0.5)! > usualMs * HELD_UP.factor + HELD_UP.plusMs;
  });
}
