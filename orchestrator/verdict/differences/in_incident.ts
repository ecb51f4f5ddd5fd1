/**
 * Says what moved during an incident. With a fault, that is the harm beyond its target. Without one, it is the likely cause. What
 * follows the load in proportion, what the clients saw anyway, and what a fault does to its target are left out. Pure.
 */

import { listText } from '../../../basics/list_text.ts';
import type { Yardstick } from '../../model/comparison.ts';
import type { Difference } from '../../model/differences.ts';
import { formatOffset } from '../../model/format.ts';
import { injectionName, type RunRecord } from '../../model/record.ts';
import { groupOf } from './groups.ts';
import type { RouteSignals } from './routes.ts';
import { isLimitOf, isQueue } from './series.ts';
import {
  byGroups,
  changeText,
  isOfUsers,
  OF_COUNTS,
  OF_ERRORS,
  type Shift,
  type Signals,
  shiftOf,
  titleOf,
} from './shifts.ts';
import { chartOf, halves, isRate, meanIn, type Range, type Signal, sumIn, valuesIn, valueText } from './signal.ts';
import type { Trouble } from './windows.ts';

interface Scene extends Signals, Trouble {
  /** The requests that ended in a second of the incident. */
  readonly requests: number;
  /** Their share of those in the healthy time, and at least 1. */
  readonly rise: number;
}

interface News extends Shift {
  /** The group that it is about. */
  readonly group: string;
  /** How much it explains. */
  readonly rank: number;
  /** Set if the signal has reached its limit. */
  readonly limit?: string;
}

const CLAUSES_MAX = 3;
const RANKS = { limit: 5, queue: 4, error: 3, wait: 3, multiplied: 2, other: 1 };
/** The least rise of what is no count of events: by the signal's title, or else by its unit. */
const LEAST: Readonly<Record<string, number>> = {
  'open descriptors': 50,
  threads: 50,
  connections: 20,
  cores: 0.05,
  bytes: 2 ** 27,
  'bytes/s': 2000,
  seconds: 0.1,
};
const OF_LATENCY: Yardstick = { factor: 5, least: 0.1 };
/** A load that began without a healthy time has risen this much. */
const RISE_MAX = 1000;
/** The metrics and log lines in which a service counts the requests that it gets, and not the calls that it makes. */
const OF_REQUESTS =
  /^(?![^{]*(client|upstream|outgoing|outbound|retr|queue|pool))[^{" ]*(?<![a-z])(https?|grpc|requests?|commands|queries)(?![a-z])|^lines (?!.*(error|fail|timeout)).*\b(GET|HEAD|POST|PUT|PATCH|DELETE) +"?\//i;
/** While one of these is in force, its target serves nothing. */
const OUTAGES = ['kill', 'pause', 'partition', 'stall', 'power_failure'];

/** Returns one difference for each group and route, the most telling first. */
export function compareIncident(signals: Signals, trouble: Trouble, record: RunRecord): Difference[] {
  const { groups, routes } = signals;
  const { cells, before, late, fault } = trouble;
  const [usual, requests] = [before, late].map((range) =>
    routes.reduce((sum, { served, failed }) => sum + meanIn(served, range, cells) + meanIn(failed, range, cells), 0),
  ) as [number, number];
  const scene = { ...signals, ...trouble, requests, rise: Math.min(RISE_MAX, Math.max(1, requests / usual || 1)) };
  // One replica may be swamped while the others idle.
  const { usage = [], other = [] } = Object.groupBy(signals.signals, ({ source }) =>
    source === 'usage' ? source : 'other',
  );
  const news = [...usage, ...byGroups(other)]
    .flatMap((signal) => newsOf(signal, scene) ?? [])
    .sort((a, b) => b.rank - a.rank || sizeOf(b) - sizeOf(a));
  const span = cells.spanOf(late);
  const when = fault
    ? `during the fault "${injectionName(fault)}"`
    : `in the incident at ${formatOffset(trouble.incident!.from - record.load!.from)}`;
  const told = (owner: string, signal: Signal, text: string): Difference => {
    const subject = groups.nameOfMember(owner);
    return { kind: 'moved', subject, text: `${subject}, ${when}: ${text}`, span, chart: chartOf(signal, cells) };
  };
  const ofGroups = [...Map.groupBy(news, ({ group }) => group)].map(([group, own]) => {
    const families = Map.groupBy(own, ({ signal }) =>
      signal.source === 'log' ? 'log' : (signal.family ?? signal.title),
    );
    const chosen = [...families.values()].map(([first]) => first!).slice(0, CLAUSES_MAX);
    const { signal } = chosen[0]!;
    const subject = chosen.every((each) => each.signal.source === 'usage' && each.signal.owner === signal.owner)
      ? signal.owner
      : groups.nameOf(group);
    const clauses = listText(chosen.map((each) => clauseOf(each, scene)));
    return told(subject, { ...signal, title: titleOf(signal, group, groups) }, clauses);
  });
  const others = [...bystanders(scene), ...(news.length === 0 ? idleWait(usage, scene) : [])];
  return [...others.map(([signal, text]) => told(signal.owner, signal, text)), ...ofGroups];
}

function sizeOf({ before, after }: Shift): number {
  return Math.abs(Math.log((after + 0.1) / (before + 0.1))) || 0;
}

function newsOf(signal: Signal, scene: Scene): News | undefined {
  const { groups, fault, requests, rise } = scene;
  const { source, owner, peer, title, isError, family = '' } = signal;
  const ends = [source === 'usage' ? groupOf(owner) : owner, peer ?? []].flat();
  const isStruck = (end: string) => fault !== undefined && groups.isStruck(end, [fault]);
  // Of a link, the end that is nearer to the clients makes the calls.
  const spared = ends.filter((end) => !isStruck(end));
  const group = spared.find((end) => groups.takesLoad(end)) ?? spared[0] ?? ends[0]!;
  const isOfRequests = OF_REQUESTS.test(title);
  if (isOfRequests && groups.takesLoad(group)) return undefined;
  // A target shows only that it gets more calls, and its replicas only that they reach a limit.
  const isTarget = fault !== undefined && groups.struckBy(fault).includes(owner);
  const full = isStruck(group) && (source !== 'usage' || isTarget) ? undefined : atLimit(signal, scene);
  if (full) return { ...full, group, rank: RANKS.limit };
  if (isStruck(group) && !(isOfRequests && isRate(signal) && !groups.hasRoles(group))) return undefined;
  const isWaiting = source === 'metric' && !isRate(signal) && (isQueue(family) || signal.unit === 'seconds');
  const { factor, least } = yardstickOf(signal, scene);
  const shift = shiftOf(signal, scene, { factor: isWaiting ? factor : factor * rise, least, isFlat: isWaiting });
  if (shift === undefined || isOfUsers(shift, scene)) return undefined;
  const { before, after } = shift;
  // Less work follows from every incident. A gauge may count what is free.
  if (after < before && (source !== 'metric' || signal.unit !== 'count' || isWaiting)) return undefined;
  if (before === 0 && !isError && !isWaiting && rise === RISE_MAX) return undefined;
  // Each request that meets a fault may count and log an error or two, and wait for its timeout.
  const isOfEach = signal.unit === 'count/s' && (isError || before === 0) && after <= 3 * Math.max(requests, 3);
  if (fault !== undefined && (isOfEach || signal.unit === 'seconds')) return undefined;
  const kind = isWaiting
    ? isQueue(family)
      ? 'queue'
      : 'wait'
    : isError
      ? 'error'
      : isRate(signal)
        ? 'multiplied'
        : 'other';
  return { ...shift, group, rank: RANKS[kind] };
}

function yardstickOf({ title, unit, isError }: Signal, { fault }: Scene): Yardstick {
  if (unit === 'count/s') return isError ? OF_ERRORS : OF_COUNTS;
  // A gauge that only flips, such as the state of a connection, tells something only if no fault explains it.
  return { factor: 3, least: LEAST[title] ?? LEAST[unit] ?? (fault ? 5 : 1) };
}

/** A resource that has risen to its limit is news even if it has only followed the load. One thread can use one core. */
function atLimit(signal: Signal, { signals, cells, before, late }: Scene): Omit<News, 'group' | 'rank'> | undefined {
  const isCpu = signal.unit === 'cores';
  if (isRate(signal) && !isCpu) return undefined;
  const values = isCpu ? halves(late).map((half) => meanIn(signal, half, cells) || 0) : valuesIn(signal, late);
  const [usual, high] = [meanIn(signal, before, cells), Math.max(...values)];
  if (!(usual < 0.8 * high)) return undefined;
  const shift = { signal, before: usual, after: high };
  const { limit } = signal;
  if (limit !== undefined && high >= (isCpu ? 0.8 : 0.9) * limit)
    return { ...shift, limit: `its limit is ${valueText(limit, signal.unit)}` };
  if (isCpu) return high >= 0.8 && high <= 1.15 ? { ...shift, limit: 'all that one thread can use' } : undefined;
  if (signal.source !== 'metric' || high < 2 || values.filter((value) => value === high).length < 2) return undefined;
  const stated = signals.find(
    (other) =>
      other.source === 'metric' &&
      other.owner === signal.owner &&
      isLimitOf(other.family!, signal.family!) &&
      [before, late].every((range) => meanIn(other, range, cells) === high),
  );
  return stated && { ...shift, limit: `the limit in ${stated.family}` };
}

function clauseOf(news: News, { groups, rise }: Scene): string {
  const { signal, before, after, limit, group } = news;
  const times = Math.round(after / before / rise);
  const isMultiplied = isRate(signal) && !signal.isError && times < RISE_MAX;
  const remark = limit ?? (isMultiplied ? `${times} times as much as the load explains` : undefined);
  return `${changeText(news, group, groups, 'logged')}${remark ? ` (${remark})` : ''}`;
}

/** A route that is well while the fault has already hit another one does not need the target. Returns those that suffer later. */
function bystanders(scene: Scene): [Signal, string][] {
  const { routes, groups, cells, before, late, fault, incident } = scene;
  if (fault === undefined || groups.struckBy(fault).some((member) => groups.takesLoad(groupOf(member)))) return [];
  const expected = ({ served }: RouteSignals, range: Range) => meanIn(served, before, cells) * cells.secondsOf(range);
  const share = (route: RouteSignals, range: Range) => sumIn(route.served, range) / expected(route, range);
  const isSlow = ({ latency }: RouteSignals, range: Range) =>
    meanIn(latency, range, cells) > 3 * meanIn(latency, before, cells) + 0.02;
  const isWell = (route: RouteSignals, range: Range) =>
    sumIn(route.served, range) >= 4 &&
    share(route, range) >= 0.5 &&
    (OUTAGES.includes(fault.kind) || !isSlow(route, range));
  const isHit = (route: RouteSignals, range: Range) =>
    expected(route, range) >= 4 && !isWell(route, range) && (share(route, range) <= 0.2 || isSlow(route, range));
  const healed = Math.min(late.to, cells.at(fault.healedAt ?? Number.POSITIVE_INFINITY));
  const beginnings = Array.from({ length: healed - late.from }, (_, more) => ({ ...late, to: late.from + more + 1 }));
  const found = routes.flatMap((route): [Signal, string][] => {
    const [hit] = beginnings.flatMap((range) =>
      isWell(route, range) ? routes.filter((each) => isHit(each, range)) : [],
    );
    const shift = shiftOf(route.latency, scene, OF_LATENCY);
    const isSlower = shift !== undefined && shift.after > shift.before;
    if (hit === undefined || !(isSlower || incident?.routes.includes(route.served.owner))) return [];
    const seen = isSlower
      ? shift
      : {
          signal: route.served,
          before: meanIn(route.served, before, cells),
          after: meanIn(route.served, halves(late)[1], cells),
        };
    const why = `it was still served when ${hit.served.owner} was already hit, so the two may share a pool or a thread`;
    return [[seen.signal, `${changeText(seen, '', groups)}; ${why}`]];
  });
  return found.slice(0, 1);
}

/** Where nothing else has moved, it helps to know that requests wait although no member works. */
function idleWait(usage: readonly Signal[], { groups, cells, late, fault, incident }: Scene): [Signal, string][] {
  const cpus = usage.filter(({ unit }) => unit === 'cores');
  const node = cpus.find(({ owner }) => groups.takesLoad(groupOf(owner)));
  const isIdle = cpus.every((signal) => meanIn(signal, late, cells) < 0.2);
  const waits = incident?.symptoms.some((symptom) => symptom === 'no answers' || symptom === 'slowness');
  if (fault !== undefined || node === undefined || !isIdle || !waits) return [];
  const used = valueText(meanIn(node, late, cells), node.unit);
  return [[node, `CPU time was only ${used}, so requests probably wait for a lock, a pool or another service`]];
}
