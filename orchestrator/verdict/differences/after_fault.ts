/** Compares the end of a load with the healthy time before its faults, and words what differs. Pure. */

import { groupBy } from '../../../basics/group_by.ts';
import { listText } from '../../../basics/list_text.ts';
import type { Difference, DifferenceKind } from '../../model/differences.ts';
import { formatOffset } from '../../model/format.ts';
import { changesMembers } from '../../model/membership.ts';
import type { RunRecord } from '../../model/record.ts';
import { type Groups, groupOf } from './groups.ts';
import type { RouteSignals } from './routes.ts';
import { type Shift, shiftOf } from './shifts.ts';
import { chartOf, meanIn, type Signal, sumIn, summed, valuesIn, valueText } from './signal.ts';
import type { Windows } from './windows.ts';
import { backlogOf, findStops, followsLoad, isCatchingUp, isUnseen, type Stop } from './work.ts';

export interface Seen {
  readonly record: RunRecord;
  readonly groups: Groups;
  readonly windows: Windows;
  /** Those of members and links are not yet summed over groups. */
  readonly signals: readonly Signal[];
  readonly routes: readonly RouteSignals[];
}

export interface Ranked extends Difference {
  /** `decides`: the recovery has failed. `grave`: it is shown in any run. `explains`: it is shown if the run does not pass. */
  readonly weight: 'decides' | 'grave' | 'explains';
}

export interface AfterFault {
  readonly differences: readonly Ranked[];
  /** Whether more load may change the result: work has not resumed, a backlog is being worked off, or errors go on. */
  readonly isUnsettled: boolean;
  /** What shows that the load uses the members that the faults struck. */
  readonly use?: string | undefined;
}

/** The clauses in one sentence. */
const CLAUSES_MAX = 2;
/** Errors this soon after the heal are those of an ordinary reconnect. */
const RECONNECT_MS = 5000;
const SOURCES: readonly Signal['source'][] = ['log', 'metric', 'link', 'usage', 'route'];

export function compareAfterFault(given: Seen): AfterFault {
  const seen = { ...given, signals: byGroups(given.signals) };
  const { signals, windows, routes } = seen;
  const hasLinks = signals.some(({ source, unit }) => source === 'link' && unit === 'bytes/s');
  const isTraffic = ({ source, unit }: Signal) => unit === 'bytes/s' && source === (hasLinks ? 'link' : 'usage');
  const work = signals.filter(
    (each) => each.unit === 'count/s' || isTraffic(each) || (each.unit === 'cores' && !hasLinks),
  );
  const stops = findStops(work, windows, loadShare(seen));
  const stopped = [...groupBy(stops, (stop) => stoppedGroup(stop, stops, seen))];
  const backlogs = signals.filter((signal) => backlogOf(signal, windows) === 'rising');
  const shifts = [...signals, ...routes.flatMap(({ failed, latency }) => [failed, latency])]
    .filter((signal) => !backlogs.includes(signal) && stops.every((stop) => stop.signal !== signal))
    .flatMap((signal) => shiftOf(signal, windows) ?? []);
  const differences = [
    ...stopped.flatMap(([group, own]) => (own.some(({ isSure }) => isSure) ? stopDifference(group, own, seen) : [])),
    ...[...groupBy(backlogs, ({ owner }) => owner).values()].map((own) => backlogDifference(own, seen)),
    ...[
      ...groupBy(shifts, ({ signal }) =>
        signal.source === 'route' ? '' : `${signal.owner} ${kindOf(signal)}`,
      ).values(),
    ].map((own) => shiftDifference(own, seen)),
  ];
  const isUnsettled =
    stopped.some(([group, own]) => decides(group, own, seen)) ||
    differences.some(({ kind, weight }) => weight === 'decides' || (kind === 'errors' && weight === 'grave')) ||
    signals.some((signal) => backlogOf(signal, windows) === 'falling') ||
    work.some((signal) => signal.unit !== 'cores' && isCatchingUp(signal, windows)) ||
    work.some((signal) => signal.source !== 'metric' && isUnseen(signal, windows));
  return { differences, isUnsettled, use: useText(signals.filter(isTraffic), seen) };
}

/** Sums the members of a group, and both directions of a link. */
function byGroups(signals: readonly Signal[]): Signal[] {
  return summed(
    signals.map((signal) => {
      if (signal.source === 'usage') return { ...signal, owner: groupOf(signal.owner) };
      if (signal.source !== 'link') return signal;
      const [owner, peer] = [signal.owner, signal.peer!].map(groupOf).sort();
      return { ...signal, owner: owner!, peer };
    }),
  );
}

/**
 * Returns the most that is left of the load on the route that has lost the most. Less work follows from less load. If the clients
 * are not served again, the work that has stopped is what explains it.
 */
function loadShare({ routes, windows, record }: Seen): number {
  const { cells, before, late } = windows;
  if (areClientsUnserved(record)) return 1;
  const shares = routes.map(({ served }) => {
    const count = sumIn(served, late);
    return (count + 2 * Math.sqrt(count) + 2) / (meanIn(served, before, cells) * cells.secondsOf(late));
  });
  const hasEnded = routes.some(({ served }, route) => sumIn(served, late) === 0 && shares[route]! < 0.4);
  return hasEnded ? 0 : Math.min(1, ...shares);
}

function areClientsUnserved({ faults }: RunRecord): boolean {
  return faults.some(({ notBack }) => notBack !== undefined);
}

/** Of the ends of a link, it is the one that no fault has struck, or else the one whose other work has stopped. */
function stoppedGroup({ signal: { owner, peer = owner } }: Stop, stops: readonly Stop[], { groups }: Seen): string {
  const suspicion = (group: string) =>
    (groups.isStruck(group) ? 0 : 100) +
    stops.filter(({ signal }) => signal.owner === group || signal.peer === group).length;
  return suspicion(peer) > suspicion(owner) ? peer : owner;
}

/** After a change of members or versions, other members do the work, or it has other names. */
function isComparable(group: string, { record, groups }: Seen): boolean {
  const isChanged = record.faults.some((fault) => changesMembers(fault) || fault.kind === 'upgrade');
  const mayIdle = record.scenario.mayIdle?.some((name) => groupOf(name) === group);
  return !isChanged && !mayIdle && !areClientsUnserved(record) && !groups.hasEnded(group);
}

/**
 * Traffic that has stopped decides. A counter or a log line alone does so only in a group that has no roles and was not struck:
 * in any other, a member may now do the same work in another way. CPU time falls for many reasons, and needs a lost connection.
 */
function decides(group: string, stops: readonly Stop[], seen: Seen): boolean {
  const { groups } = seen;
  const isPlain = !groups.hasRoles(group) && !groups.isStruck(group);
  const counts = ({ signal: { source, unit, peer, owner, isEstimate } }: Stop) => {
    if (unit === 'cores') return lostPeer(group, seen) !== undefined;
    if (source === 'link') return !groups.hasEnded(owner) && !groups.hasEnded(peer!);
    return isPlain && !isEstimate;
  };
  return isComparable(group, seen) && stops.some(counts);
}

/** Returns a group with which this one was always connected before the fault, and is no longer. */
function lostPeer(group: string, { signals, windows, groups }: Seen): string | undefined {
  const lost = signals.find((signal) => {
    if (signal.source !== 'link' || signal.unit !== 'count' || ![signal.owner, signal.peer].includes(group))
      return false;
    const [usual, now] = [valuesIn(signal, windows.before), valuesIn(signal, windows.late)];
    return usual.length > 0 && now.length > 0 && usual.every((count) => count > 0) && now.every((count) => count === 0);
  });
  const peer = lost?.owner === group ? lost.peer : lost?.owner;
  return peer === undefined || groups.isStruck(group) ? undefined : peer;
}

function stopDifference(group: string, stops: readonly Stop[], seen: Seen): Ranked {
  const { record, groups, windows } = seen;
  const { cells, before, late } = windows;
  const sure = stops.filter(({ isSure }) => isSure);
  const bySource = groupBy(sure, ({ signal }) => signal.source);
  const busiest = (some: readonly Stop[]) =>
    some.reduce((most, each) => (sumIn(each.signal, before) > sumIn(most.signal, before) ? each : most));
  const told = SOURCES.flatMap((source) => (bySource.has(source) ? busiest(bySource.get(source)!) : []));
  const chosen = told.length > CLAUSES_MAX ? [told[0]!, told.at(-1)!] : told;
  const clauses = chosen.map(({ signal }) =>
    changeText(signal, meanIn(signal, before, cells), meanIn(signal, late, cells), group, groups),
  );
  const peer = lostPeer(group, seen);
  const state = peer === undefined ? '' : `; it has no connection with ${groups.nameOf(peer)} any more`;
  const span = cells.spanOf({ from: chosen[0]!.since, to: late.to });
  const subject = groups.nameOf(group);
  return {
    kind: 'stopped',
    subject,
    text: `${subject}: work has stopped since ${formatOffset(span.from - record.load!.from)}: ${listText(clauses)}${state}`,
    span,
    chart: chartOf({ ...chosen[0]!.signal, title: titleOf(chosen[0]!.signal, group, groups) }, cells),
    weight: decides(group, sure, seen) ? 'decides' : 'explains',
  };
}

function backlogDifference(queues: readonly Signal[], seen: Seen): Ranked {
  const { cells, before, late } = seen.windows;
  const lastOf = (signal: Signal) => valuesIn(signal, late).at(-1)!;
  const queue = queues.reduce((longest, each) => (lastOf(each) > lastOf(longest) ? each : longest));
  const subject = seen.groups.nameOf(queue.owner);
  const change = changeText(queue, meanIn(queue, before, cells), lastOf(queue), queue.owner, seen.groups);
  return {
    kind: 'backlog',
    subject,
    text: `${subject}: work piles up: ${change}, and keeps rising`,
    span: cells.spanOf({ from: before.to, to: late.to }),
    chart: chartOf(queue, cells),
    weight: isComparable(queue.owner, seen) && !seen.groups.hasRoles(queue.owner) ? 'decides' : 'explains',
  };
}

function kindOf({ isError, unit }: Signal): DifferenceKind {
  return isError && unit === 'count/s' ? 'errors' : 'changed';
}

/** Makes one difference of the signals of one group, or of all routes, that have moved together. */
function shiftDifference(shifts: readonly Shift[], seen: Seen): Ranked {
  const { groups, windows, record } = seen;
  const { cells, after, late, fault } = windows;
  // A line that is new says more than one that is only more or less frequent.
  const isNew = ({ before }: Shift) => Number(before === 0);
  const ordered = shifts.toSorted(
    (a, b) =>
      Number(b.isFailure) - Number(a.isFailure) ||
      Number(b.isGrave) - Number(a.isGrave) ||
      Number(b.signal.isError ?? 0) - Number(a.signal.isError ?? 0) ||
      SOURCES.indexOf(a.signal.source) - SOURCES.indexOf(b.signal.source) ||
      isNew(b) - isNew(a) ||
      b.after - a.after,
  );
  const { signal, isGrave, isFailure } = ordered[0]!;
  const kind = kindOf(signal);
  const subject = signal.source === 'route' ? signal.owner : groups.nameOf(signal.owner);
  const clauses = ordered
    .filter((shift) => shift.signal.owner === signal.owner)
    .slice(0, kind === 'errors' ? 1 : CLAUSES_MAX)
    .map((shift) => changeText(shift.signal, shift.before, shift.after, signal.owner, groups));
  // Errors hold the load from the first moment on, so in such a load they are never too early to tell.
  const isLasting =
    (kind === 'errors' && record.scenario.load.endsAtRecovery) ||
    cells.spanOf(late).from >= (fault.recoveredAt ?? fault.healedAt) + RECONNECT_MS;
  const isKnown = signal.source === 'route' && areClientsUnserved(record);
  const weight = isGrave && isLasting && !isKnown ? 'grave' : 'explains';
  const fails = isFailure && isComparable(signal.owner, seen) && !groups.hasRoles(signal.owner);
  return {
    kind,
    subject,
    text: `${subject}: ${kind === 'errors' ? 'errors go on' : 'not as before'} after the heal: ${listText(clauses)}`,
    span: cells.spanOf(after),
    chart: chartOf(signal, cells),
    weight: weight === 'grave' && fails ? 'decides' : weight,
  };
}

function titleOf({ source, title, owner, peer }: Signal, group: string, groups: Groups): string {
  if (source !== 'link') return title;
  return owner === peer
    ? `${title} between its members`
    : `${title} with ${groups.nameOf(owner === group ? peer! : owner)}`;
}

function changeText(signal: Signal, before: number, after: number, group: string, groups: Groups): string {
  const [from, to] = [before, after].map((value) => valueText(value, signal.unit));
  return `${titleOf(signal, group, groups)} ${after > before ? 'rose' : 'fell'} from ${from} to ${to}`;
}

function useText(traffic: readonly Signal[], { signals, groups, windows }: Seen): string | undefined {
  const endsOf = ({ owner, peer = owner }: Signal) => [...new Set([owner, peer])];
  const totalOf = (group: string) =>
    signals.find(({ source, owner, unit }) => source === 'usage' && owner === group && unit === 'bytes/s');
  const used = traffic.find(
    (signal) =>
      signal.owner !== signal.peer &&
      endsOf(signal).some((group) => groups.isStruck(group) && followsLoad(signal, totalOf(group), windows)),
  );
  if (used === undefined) return undefined;
  const rate = valueText(meanIn(used, windows.before, windows.cells), used.unit);
  const names = listText(endsOf(used).map((group) => groups.nameOf(group)));
  return `the load raised the traffic ${used.peer === undefined ? 'of' : 'between'} ${names} to ${rate}`;
}
