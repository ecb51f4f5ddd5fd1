/** What the clients saw of the one fault of a run with `judge: recovery`, and whether its load may end. Pure. */
import { counted } from '../../../basics/counted.ts';
import { CALM_MS, type ClientsRecord, type Served, STRIKE_MS, shareText } from '../clients.ts';
import { Counts, type Route } from './counts.ts';
import { isOnlySlow } from './incident.ts';
import { isRecoveryOverdue, type Seen } from './recoveries.ts';
import { FAILED_FEW } from './stretches.ts';
import { clientRoutes, countsIn, secondsIn } from './timeline.ts';
import { REQUESTS_MIN } from './troubles.ts';

/** A system is unhealthy if more than this share fails, and more than `FAILED_FEW` requests or checks. */
const FAILED_MAX = 0.05;
/** A route was held up if its median is this far above the usual time, before and after the fault. */
const HELD_UP = { factor: 2, plusSeconds: 0.025 };
/** The load goes on until this many requests were served, so that a failure of one in five shows. */
const CALM_REQUESTS = 20;
const NEVER = Number.POSITIVE_INFINITY;

/** Returns undefined if the fault was not healed by the end of the timeline. */
export function experienceOf(seen: Seen): ClientsRecord | undefined {
  const { record, timeline, incidents } = seen;
  const { injectedAt, healedAt } = record.faults[0]!;
  if (injectedAt === undefined || healedAt === undefined || timeline.end < healedAt) return undefined;
  const [requests = [], checks = []] = (['request', 'check'] as const).map((wanted) =>
    timeline.routes.filter(({ kind }) => kind === wanted),
  );
  const before = (routes: readonly Route[]) => countsIn(timeline, routes, { from: 0, to: injectedAt - STRIKE_MS / 2 });
  const during = (routes: readonly Route[]) => {
    const all = countsIn(timeline, routes, { from: injectedAt + STRIKE_MS, to: healedAt });
    all.add(outlasting(countsIn(timeline, routes, { from: injectedAt - STRIKE_MS / 2, to: injectedAt + STRIKE_MS })));
    return all;
  };
  const isChanged = (route: Route) => {
    const [usual, struck] = [before([route]), during([route])];
    const later = countsIn(timeline, [route], { from: healedAt, to: NEVER }).quantile(0.5);
    const usualSeconds = Math.max(usual.quantile(0.95) ?? NEVER, later ?? 0);
    const median = struck.started >= REQUESTS_MIN ? (struck.quantile(0.5) ?? 0) : 0;
    const failsAnew = usual.served > 0 && usual.served === usual.started && struck.served < struck.started;
    return failsAnew || median > HELD_UP.factor * usualSeconds + HELD_UP.plusSeconds;
  };
  const firstHalf = secondsIn(timeline.seconds, { from: injectedAt - STRIKE_MS / 2, to: (injectedAt + healedAt) / 2 });
  const waitedOut = firstHalf.some(({ to, routes }) =>
    requests.some((route) => to + 1000 * (routes.get(route)?.longestSeconds ?? 0) > healedAt),
  );
  const hasHung = during(requests).unanswered > 0 || waitedOut;
  const hasIncident = incidents.some(({ cause, unready }) => cause === 'fault' && unready === undefined);
  return {
    before: served(before(requests), before(checks)),
    during: served(during(requests), during(checks)),
    noBaseline: flawOf(seen, [requests, ...checks.map((check) => [check])].map(before), checks),
    isNoticed: hasIncident || hasHung || [...requests, ...checks].some(isChanged),
    ...(hasHung && { hasHung }),
  };
}

/** Of the requests that began as the fault struck, returns those that it held for over a second. */
function outlasting(counts: Counts): Counts {
  const held = new Counts();
  const long = counts.durations.durations().filter(([seconds]) => seconds > STRIKE_MS / 1000);
  for (const [seconds, times] of long) held.durations.addDuration(seconds, times);
  held.failed = Math.min(counts.failed, held.durations.timed);
  held.served = held.durations.timed - held.failed;
  held.longestSeconds = counts.longestSeconds;
  held.unanswered = counts.unanswered;
  return held;
}

function served(requests: Counts, checks: Counts): Served {
  const p95 = requests.quantile(0.95);
  return {
    requests: Math.round(requests.started),
    failed: Math.round(requests.started - requests.served),
    unanswered: requests.unanswered,
    p95Ms: p95 === null ? undefined : Number((1000 * p95).toPrecision(3)),
    checks: Math.round(checks.started),
    failedChecks: Math.round(checks.failed),
  };
}

/** Says why the time before the fault is nothing to compare with. */
function flawOf({ record, incidents }: Seen, before: readonly Counts[], checks: readonly Route[]): string | undefined {
  const { injectedAt = 0 } = record.faults[0]!;
  const unhealthy = (what: string) => `the service was unhealthy before the fault: ${what}`;
  const early = incidents.find((each) => each.from < injectedAt && each.to >= injectedAt && each.cause === 'none');
  const sick = before.findIndex(({ unserved, started }) => unserved > Math.max(FAILED_FEW, FAILED_MAX * started));
  if (sick >= 0) {
    const { unserved, started } = before[sick]!;
    return unhealthy(`${shareText(unserved, started)} of ${checks[sick - 1]?.name ?? 'the requests'} failed`);
  }
  if (early !== undefined && !early.isUnclear && !isOnlySlow(early)) return unhealthy(early.text);
  if (before.some(({ started }) => started >= REQUESTS_MIN)) return undefined;
  const completed = counted(Math.round(before[0]!.started), 'request');
  return `only ${completed} completed before the fault: give the script more virtual users`;
}

/** Whether the clients let the load end: `settle` after they are back, or when their time is over. */
export function isRecoveryDecided(seen: Seen): boolean {
  const { record, timeline, incidents } = seen;
  const clients = experienceOf(seen);
  if (clients === undefined) return false;
  if (clients.noBaseline !== undefined || isRecoveryOverdue(record, timeline.end)) return true;
  const { injectedAt = 0, healedAt = 0, recoveredAt } = record.faults[0]!;
  if (recoveredAt === undefined || incidents.some(({ isOpen }) => isOpen)) return false;
  const backAt = Math.max(healedAt, ...incidents.map(({ to }) => to));
  const since = (from: number, routes: readonly Route[]) => countsIn(timeline, routes, { from, to: NEVER });
  // A rare route that has failed must be seen to work again.
  const isUntried = (route: Route) =>
    since(0, [route]).started > FAILED_FEW && since(injectedAt, [route]).unserved > 0 && !since(backAt, [route]).served;
  const calm = since(backAt + STRIKE_MS / 2, clientRoutes(timeline));
  return (
    timeline.end - backAt >= CALM_MS &&
    timeline.end - Math.max(backAt, recoveredAt) >= record.scenario.settleMs &&
    calm.served >= CALM_REQUESTS &&
    calm.unanswered === 0 &&
    !timeline.routes.some(isUntried)
  );
}
