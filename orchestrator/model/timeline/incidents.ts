/** Finds the incidents of a timeline, each with its cause and whether it ended. Pure. */
import { CALM_MS, STRIKE_MS } from '../clients.ts';
import { recoveryStart } from '../permanent_faults.ts';
import { type FaultRecord, injectionName, loadedMs, type RunRecord } from '../record.ts';
import { LATENCY_OBJECTIVE } from '../scenario.ts';
import { lengthOf } from '../spans.ts';
import type { Span } from '../verdict.ts';
import { faultAt, isOutage, RELAPSE_MS } from './causes.ts';
import { Counts } from './counts.ts';
import { describe } from './description.ts';
import type { Gap } from './gaps.ts';
import { type Incident, isLeftFailing, isOnlySlow } from './incident.ts';
import { hasRisen, riseAt, withRealEnds } from './offered.ts';
import { gapsWithSilence } from './silences.ts';
import { showsHealth, sumOf } from './stretches.ts';
import { clientRoutes, countsIn, secondsIn, type Timeline } from './timeline.ts';
import { Baseline, LONG_CALM_MS, REQUESTS_MIN, type Trouble } from './troubles.ts';
import { unreadyIncidents } from './unready.ts';

/** An incident has not ended until the clients have been served for this long. */
const CALM_MS_MIN = 2000;
/** A queue is being worked off if its requests wait less than this share of what they did. */
const EASING = 0.9;

/** The time from one injection to the next. A fault may cure or hide what came before it, so each period is judged by itself. */
interface Period extends Span {
  /** The span in which its requests began. It is earlier, since a fault also strikes the requests that are under way. */
  readonly begun: Span;
  /** When its faults were healed, and their members ready. */
  readonly settledAt: number;
  readonly baseline: Baseline;
}

interface Scene {
  readonly timeline: Timeline;
  readonly record: RunRecord;
  readonly faults: readonly FaultRecord[];
  readonly period: Period;
}

/** Returns the faults that clients can notice, in the order of their injections. */
export function injectedFaults({ faults }: RunRecord): FaultRecord[] {
  return faults
    .filter(({ kind, injectedAt }) => injectedAt !== undefined && kind !== 'silence')
    .sort((one, other) => one.injectedAt! - other.injectedAt!);
}

/** @param given its faults must not yet have the clients' recoveries */
export function findIncidents(timeline: Timeline, given: RunRecord): Incident[] {
  const record = withRealEnds(
    given,
    (name) => timeline.seconds.findLast(({ routes }) => routes.keys().some(({ scenario }) => scenario === name))?.to,
  );
  const faults = injectedFaults(record);
  const gaps = gapsWithSilence(timeline).filter((gap) => isOutage(gap, faults));
  const found: Incident[] = [];
  for (const period of periodsOf(timeline, record, faults)) {
    const scene = { timeline, record, faults, period };
    const stretches = period.baseline.troublesIn(period.begun, period.settledAt);
    const troubles = [...gaps.flatMap((gap) => troubleOfGap(gap, scene)), ...stretches];
    const begun = troubles.map((each) => ({ ...each, from: Math.max(each.from, period.from) }));
    const chains = chainsOf(begun).filter((chain) => !chain.every((each) => isMoment(each, faults)));
    for (const chain of chains) {
      const incident = incidentOf(chain, chain === chains.at(-1), scene);
      const last = found.at(-1);
      // A fault that strikes a system which is failing already is not the cause.
      if (last !== undefined && isLeftFailing(last) && incident.from < last.to + CALM_MS) {
        const { from, cause, relievedAt } = last;
        found[found.length - 1] = { ...incident, from, cause, relievedAt, fault: undefined };
      } else found.push(incident);
    }
  }
  return [...found, ...unreadyIncidents(record, faults, timeline.end)].sort((one, other) => one.from - other.from);
}

function periodsOf(timeline: Timeline, record: RunRecord, faults: readonly FaultRecord[]): Period[] {
  const during = faults.filter(({ injectedAt }) => injectedAt! < timeline.end);
  const latencies = Object.entries(record.scenario.objectives).filter(([name]) => LATENCY_OBJECTIVE.test(name));
  const allowedSeconds = Math.max(0, ...latencies.map(([, { value }]) => value));
  const periods: Period[] = [];
  let settledAt = 0;
  for (const [place, fault] of [undefined, ...during].entries()) {
    const next = during[place]?.injectedAt;
    const span = { from: fault?.injectedAt ?? record.load!.from, to: next ?? timeline.end };
    const last = periods.at(-1);
    // For later faults, what a permanent one has left is the new normal.
    const healthy = last ?? { from: 0, to: next ?? Number.POSITIVE_INFINITY };
    const isSame = last !== undefined && !during[place - 2]?.isPermanent;
    const baseline = isSame ? last.baseline : new Baseline(timeline, healthy, allowedSeconds);
    const from = last?.begun.to ?? 0;
    const to =
      next === undefined ? Number.POSITIVE_INFINITY : Math.max(from, next - 1.5 * STRIKE_MS - baseline.usualMs);
    if (fault) settledAt = Math.max(settledAt, fault.recoveredAt ?? recoveryStart(fault) ?? timeline.end);
    periods.push({ ...span, begun: { from, to }, settledAt, baseline });
  }
  return periods;
}

function troubleOfGap(gap: Gap, { timeline, record, faults, period }: Scene): Trouble[] {
  const span = { from: Math.max(gap.from, period.from), to: Math.min(gap.to, Math.max(period.to, gap.from + 1)) };
  const isLastPeriod = period.to === timeline.end;
  const isSliver = gap.to > period.to && !isLastPeriod && lengthOf(span) < 2 * STRIKE_MS;
  if (gap.to <= period.from || gap.from >= period.to || isSliver) return [];
  // The first push may have a failure that came before its last success.
  if (gap.from < record.load!.from + STRIKE_MS && lengthOf(gap) < CALM_MS && !faultAt(gap, faults)) return [];
  const isHang = gap.isOpen && gap.failed === 0;
  const symptom = isHang ? 'no answers' : gap.failed > 0 ? 'errors' : 'slowness';
  const route = timeline.routes.find(({ name }) => name === gap.of);
  // A route that failed only under the fault may not have been called since.
  const lasts = gap.isOpen ? gap.to > period.settledAt + STRIKE_MS : gap.to > period.to && !isLastPeriod;
  return [{ ...span, to: isLastPeriod ? gap.to : span.to, symptom, route, sequel: lasts ? 'lasts' : 'ended' }];
}

/** A few users that wait for a moment are no news without a fault. */
function isMoment(trouble: Trouble, faults: readonly FaultRecord[]): boolean {
  const isWait = trouble.symptom === 'slowness' && trouble.measure === undefined;
  return isWait && lengthOf(trouble) < CALM_MS && faultAt(trouble, faults, 0) === undefined;
}

/** Groups the troubles that follow each other closely. One that has not ended takes in all later ones. */
function chainsOf(troubles: readonly Trouble[]): Trouble[][] {
  const chains: Trouble[][] = [];
  let until = Number.NEGATIVE_INFINITY;
  for (const trouble of troubles.toSorted((one, other) => one.from - other.from)) {
    if (trouble.from > until + CALM_MS) chains.push([]);
    chains.at(-1)!.push(trouble);
    until = Math.max(until, trouble.sequel === 'ended' ? trouble.to : Number.POSITIVE_INFINITY);
  }
  return chains;
}

function incidentOf(chain: readonly Trouble[], isLast: boolean, scene: Scene): Incident {
  const { timeline, record, faults, period } = scene;
  const span = { from: chain[0]!.from, to: chain.reduce((last, { to }) => Math.max(last, to), chain[0]!.from) };
  const open = chain.filter(({ sequel }) => sequel !== 'ended');
  const isSlow = chain.every(({ symptom }) => symptom === 'slowness');
  // Requests that were slow have been answered, which shows that the service is there.
  const isStall = isSlow && span.from > period.settledAt;
  const isOpen = open.length > 0 || (isLast && !isStall && !isFollowedByCalm(chain, span.to, scene));
  // A slow moment long after a recovery does not prolong it.
  const fault = faultAt(span, faults, isSlow && !isOpen ? 0 : RELAPSE_MS);
  const rise = fault ? undefined : riseAt(record, span.from, timeline.end);
  const since = Math.min(period.to, Math.max(span.from, rise?.relievedAt ?? period.settledAt));
  // A route that is no longer called says nothing about the end.
  const isRecent = (trouble: Trouble) => period.to - trouble.to <= Math.max(2 * CALM_MS, lengthOf(trouble) / 2);
  const lasting = open.filter((trouble) => trouble.sequel === 'lasts' && isRecent(trouble));
  const told = lasting.length > 0 ? lasting : open.length > 0 ? open : chain;
  const late = open.length > 0 && span.to > since ? { from: (since + span.to) / 2, to: period.begun.to } : span;
  const seen = describe(timeline, told, late);
  const isDoubtful = isOnlySlow(seen) && (isEasing(since, scene) || (!rise && hasRisen(record, span.from, period.to)));
  return {
    from: Math.round(span.from),
    to: Math.round(isOpen ? Math.max(period.to, span.from) : span.to),
    isOpen: isOpen || undefined,
    isUnclear: (isOpen && (lasting.length === 0 || isDoubtful)) || undefined,
    isOutage: lasting.some(({ measure, symptom }) => measure === undefined && symptom !== 'slowness') || undefined,
    cause: fault ? 'fault' : rise ? 'load' : 'none',
    fault: fault && injectionName(fault),
    ...rise,
    ...seen,
  };
}

/** Whether the requests after the troubles show a healthy system, for longer than any lull between them did. */
function isFollowedByCalm(chain: readonly Trouble[], to: number, { timeline, record, period }: Scene): boolean {
  let [lullMs, until] = [0, chain[0]!.to];
  for (const trouble of chain) [lullMs, until] = [Math.max(lullMs, trouble.from - until), Math.max(until, trouble.to)];
  const calmMs = loadedMs(record, period.to) - loadedMs(record, to);
  const { shareOf, usual } = period.baseline.overall;
  const after = secondsIn(timeline.seconds, { from: to, to: period.begun.to });
  // Users that hold a session all come back within the last second of the trouble, and then send no more.
  const last = countsIn(timeline, clientRoutes(timeline), { from: to - 1000, to });
  const returned = after.length === 0 && last.servedUntil >= last.failedUntil ? last.served : 0;
  const share = sumOf([...after.map(shareOf), { all: returned, bad: 0 }]);
  const isEnough =
    showsHealth(share, usual) || (calmMs >= LONG_CALM_MS && share.all - share.bad >= REQUESTS_MIN + 9 * share.bad);
  return isEnough && calmMs >= Math.max(CALM_MS_MIN, 2 * lullMs);
}

/** Whether the mean time of the requests falls from each third of the time to the next. */
function isEasing(since: number, { timeline, period }: Scene): boolean {
  const routes = clientRoutes(timeline);
  const known = secondsIn(timeline.seconds, { from: since, to: period.to })
    .map((second) => Counts.sum(routes.map((route) => second.routes.get(route))))
    .filter(({ isCutOff }) => !isCutOff);
  const [early, middle, late] = [0, 1, 2].map((third) => {
    const { served, servedSeconds } = Counts.sum(
      known.slice((third * known.length) / 3, ((third + 1) * known.length) / 3),
    );
    return servedSeconds / served;
  });
  return middle! < EASING * early! && late! < EASING * middle!;
}
