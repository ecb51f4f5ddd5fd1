/** Finds what grows under a steady load, says why where the data show it, and words it. Pure. */

import { counted } from '../../../basics/counted.ts';
import type { Difference } from '../../model/differences.ts';
import { formatDuration } from '../../model/duration.ts';
import { type Groups, groupOf } from './groups.ts';
import type { RouteSignals } from './routes.ts';
import { OF_CONNECTIONS } from './series.ts';
import { type Cells, chartOf, halves, meanIn, type Range, type Signal, summed, valuesIn, valueText } from './signal.ts';
import { trendOf } from './trend.ts';

/** What can run out. These are the values of the label `resource`. */
export const RESOURCES = ['memory', 'descriptors', 'threads', 'disk'] as const;
export type Resource = (typeof RESOURCES)[number];

/** Why the run cannot tell whether a rise is the member's lasting growth, and how a run could. */
interface Doubt {
  readonly doubt: string;
  readonly remedy: string;
}

/** A level of a member or a route that may grow. */
export interface Level extends Signal {
  readonly resource?: Resource | undefined;
  /** Its limit at the end. */
  readonly limit?: number | undefined;
  /** Its limit in each cell. It falls if others use up the same memory or disk. */
  readonly limits?: readonly number[] | undefined;
  /** Set if the values are only an upper bound. */
  readonly unclear?: Doubt | undefined;
}

export interface Watched {
  readonly cells: Cells;
  readonly groups: Groups;
  readonly levels: readonly Level[];
  readonly links: readonly Signal[];
  readonly routes: readonly RouteSignals[];
  /** The bytes that the load sends in a second; 0 if it only reads. */
  readonly writtenPerSecond: number;
  /** The number of k6's virtual users. Each may open a connection when it is first used. */
  readonly users: number;
}

export interface Growth extends Partial<Doubt> {
  readonly level: Level;
  readonly range: Range;
  readonly perSecond: number;
  readonly kind: 'growth' | 'stored' | 'too short';
  readonly secondsToLimit: number;
  /** Set if the growth of other members brings the limit nearer. */
  readonly isShared?: boolean;
}

/** What the run has seen of one resource of a member. */
export interface Prospect {
  readonly level: Level;
  /** Its last value. */
  readonly now: number;
  readonly isLongEnough: boolean;
  readonly growth: Growth | undefined;
}

/** Memory needs longer than a count to show that it is not warming up. */
const SECONDS_MIN = { count: 30, other: 120 };
/** A shorter load tells nothing. */
export const SECONDS_TO_TELL = SECONDS_MIN.count;
/** In a run below this length, a runtime may still be taking up the heap that it has reserved. */
const YOUNG_HEAP = { seconds: 600, bytes: 64 * 2 ** 20 };
/** The least rise over the later two thirds, and its least share of the level. */
const RISE_MIN = { bytes: 16 * 2 ** 20, count: 15, seconds: 0.02 };
const SHARE_MIN = { bytes: 0.05, count: 0.1, seconds: 0.5 };
/** Stored data take up to this many times the bytes that brought them. */
const STORED_FACTOR = 4;
/** A load rises if its last third has this many times the requests of the one before. */
const RISING_LOAD = 1.2;
/** A level has reached its limit at this share of it. */
const FULL = 0.97;
/** A limit is shared if it falls by this share of the level's own growth. */
const SHARED_MIN = 0.1;
/** Stored data are worth a line if they reach a limit this soon. */
const NEAR_SECONDS = 3600;

export function findGrowth(watched: Watched): Growth[] {
  const all = [...watched.levels, ...watched.routes.map(({ latency }) => latency)];
  const alone = all.flatMap((level) => risingOf(level, watched) ?? []);
  const rising = alone.map((each) => withSharedLimit(each, alone, watched.cells));
  return rising.map((each) => {
    const doubt = doubtOf(each, rising, watched);
    if (isStored(each, rising, watched)) return { ...each, ...doubt, kind: 'stored' };
    return { ...each, ...doubt, kind: doubt === undefined ? 'growth' : 'too short' };
  });
}

export function prospectsOf(watched: Watched, found = findGrowth(watched)): Prospect[] {
  return watched.levels
    .filter(({ resource }) => resource !== undefined)
    .map((level) => ({
      level,
      now: level.values.findLast(Number.isFinite) ?? 0,
      isLongEnough: Math.round(watched.cells.secondsOf(lifeOf(level, watched))) >= secondsNeeded(level),
      growth: found.find((each) => each.level === level),
    }));
}

/** Says for each resource of each member how fast it grows, and when it runs out if its limit is known. One that was seen too briefly is left out. */
export function outlookOf(watched: Watched) {
  const seen = prospectsOf(watched).filter(({ isLongEnough }) => isLongEnough);
  return [...Map.groupBy(seen, ({ level }) => `${level.owner} ${level.resource}`).values()].map((parts) => {
    const { owner: member, resource, limit } = parts[0]!.level;
    const sure = parts.flatMap(({ growth }) => (growth !== undefined && growth.doubt === undefined ? growth : []));
    const secondsToLimit = limit === undefined ? undefined : Math.min(...sure.map((each) => each.secondsToLimit));
    return { member, resource: resource!, perSecond: sumOfRates(sure), secondsToLimit };
  });
}

type Rising = Omit<Growth, 'kind' | keyof Doubt>;

/** Returns the longest time in which the level's member did not start again. */
function lifeOf({ owner }: Signal, { cells, groups }: Pick<Watched, 'cells' | 'groups'>): Range {
  const stops = groups.stopsOf(owner).map((at) => cells.at(at));
  const edges = [-1, ...stops.sort((a, b) => a - b), cells.count];
  const lives = edges.slice(1).map((to, place) => ({ from: Math.min(to, edges[place]! + 1), to }));
  return lives.reduce((longest, each) => (each.to - each.from >= longest.to - longest.from ? each : longest));
}

function risingOf(level: Level, watched: Watched): Rising | undefined {
  const range = lifeOf(level, watched);
  const values = valuesIn(level, range);
  const now = values.at(-1)!;
  const full = FULL * (level.limit ?? Number.POSITIVE_INFINITY);
  // What has run into its limit has not levelled off.
  const trend = trendOf(now < full ? values : values.slice(0, values.findIndex((value) => value >= full) + 1));
  const unit = level.unit as keyof typeof RISE_MIN;
  if (trend === undefined || trend.slope <= 0 || trend.rise < Math.max(RISE_MIN[unit], SHARE_MIN[unit] * now))
    return undefined;
  const perSecond = (trend.slope * values.length) / watched.cells.secondsOf(range);
  const secondsToLimit = now < full ? (full / FULL - now) / perSecond : 0;
  return { level, range, perSecond, secondsToLimit };
}

/** Members without limits of their own use up the machine together. Other programs on the machine do not count. */
function withSharedLimit(own: Rising, all: readonly Rising[], cells: Cells): Rising {
  const { level, range, perSecond, secondsToLimit } = own;
  if (level.limits === undefined || level.unit !== 'bytes') return own;
  const others = all.filter((other) => other !== own && other.level.resource === level.resource);
  const [early, late] = halves(range).map((half) => meanIn({ ...level, values: level.limits! }, half, cells));
  const fallPerSecond = (early! - late!) / (cells.secondsOf(range) / 2);
  const byOthers = Math.min(fallPerSecond, sumOfRates(others));
  if (!(byOthers > SHARED_MIN * perSecond)) return own;
  return { ...own, secondsToLimit: (secondsToLimit * perSecond) / (perSecond + byOthers), isShared: true };
}

function sumOfRates(rising: readonly Rising[]): number {
  return rising.reduce((sum, { perSecond }) => sum + perSecond, 0);
}

function secondsNeeded({ unit }: Signal): number {
  return unit === 'count' ? SECONDS_MIN.count : SECONDS_MIN.other;
}

function doubtOf({ level, range, perSecond }: Rising, rising: readonly Rising[], watched: Watched): Doubt | undefined {
  const { cells, routes, users } = watched;
  const seconds = cells.secondsOf(range);
  const [middle, last] = halves({ from: Math.floor((2 * range.from + range.to) / 3), to: range.to });
  if (requestRate(routes, last, cells) > RISING_LOAD * requestRate(routes, middle, cells))
    return { doubt: 'the load is rising too', remedy: 'keep the load steady' };
  const isYoungHeap =
    level.resource === 'memory' && seconds < YOUNG_HEAP.seconds && perSecond * seconds < YOUNG_HEAP.bytes;
  const values = valuesIn(level, range);
  const mayBeUsers =
    OF_CONNECTIONS.includes(level.title) &&
    values.at(-1)! - values[0]! <= 1.2 * users &&
    mayUsersConnect(rising, watched);
  if (Math.round(seconds) < secondsNeeded(level) || isYoungHeap || mayBeUsers)
    return {
      doubt: `${formatDuration(1000 * Math.round(seconds))} is too short to tell growth from a warm-up`,
      remedy: isYoungHeap ? 'make the load last over 10 min' : 'make the load longer',
    };
  return level.unclear;
}

/** Whether the connections of the members that take the load rise, or are not known. */
function mayUsersConnect(rising: readonly Rising[], { levels, groups }: Watched): boolean {
  const known = levels.filter(({ title, owner }) => title === 'connections' && groups.takesLoad(groupOf(owner)));
  return known.length === 0 || rising.some(({ level }) => known.includes(level));
}

function requestRate(routes: readonly RouteSignals[], range: Range, cells: Cells): number {
  return routes.reduce(
    (sum, { served, failed }) => sum + meanIn(served, range, cells) + meanIn(failed, range, cells),
    0,
  );
}

/** Whether the load writes, and a member keeps about as much as it is sent, or as its disk gains. */
function isStored({ level, range, perSecond }: Rising, rising: readonly Rising[], watched: Watched): boolean {
  const { cells, links, groups, writtenPerSecond } = watched;
  if (writtenPerSecond === 0 || level.unit !== 'bytes') return false;
  if (level.resource === 'disk') return true;
  const disk = rising.find((other) => other.level.owner === level.owner && other.level.resource === 'disk');
  const received = links.filter(({ unit, peer }) => unit === 'bytes/s' && peer === level.owner);
  const fromPeers = received.reduce((sum, link) => sum + meanIn(link, range, cells), 0);
  const brought = groups.takesLoad(groupOf(level.owner)) ? writtenPerSecond : Math.max(writtenPerSecond, fromPeers);
  return perSecond <= STORED_FACTOR * Math.max(brought, disk?.perSecond ?? 0);
}

/** Returns a difference for each figure of each group, the nearest limit first. Figures that grow together are one. */
export function growthDifferences(found: readonly Growth[], watched: Watched): Difference[] {
  const told = found.filter((growth) => !found.some((other) => explains(other, growth)));
  const ordered = told.toSorted((a, b) => a.secondsToLimit - b.secondsToLimit || b.perSecond - a.perSecond);
  const keyOf = ({ level: { source, owner, title }, kind }: Growth) =>
    `${source === 'route' ? '' : groupOf(owner)} ${title} ${kind}`;
  return [...Map.groupBy(ordered, keyOf).values()].map(([first, ...others]) => {
    const { level, range, kind, doubt, secondsToLimit } = first!;
    const isTold = doubt === undefined && (kind === 'growth' || secondsToLimit < NEAR_SECONDS);
    return {
      kind,
      subject: watched.groups.nameOfMember(level.owner),
      text: growthText(first!, others, found, watched),
      span: watched.cells.spanOf(range),
      ...(!isTold && { isDetail: true as const }),
      chart: chartOf(level, watched.cells),
    };
  });
}

/** Each connection is a descriptor. */
function explains(cause: Growth, { level, perSecond, kind }: Growth): boolean {
  const isPair = cause.level.title === 'connections' && level.title === 'open descriptors';
  return isPair && cause.kind === kind && cause.level.owner === level.owner && cause.perSecond >= 0.75 * perSecond;
}

function growthText(growth: Growth, others: readonly Growth[], found: readonly Growth[], watched: Watched): string {
  const { level, range, perSecond, kind, doubt } = growth;
  const { cells, routes } = watched;
  const [time, seconds] = cells.secondsOf(range) < 1800 ? ['a minute', 60] : ['an hour', 3600];
  const verb = /^(open descriptors|threads|connections|series)$/.test(level.title) ? 'grow' : 'grows';
  const rate = `${verb} by ${valueText(perSecond * seconds, level.unit)} ${time}`;
  const start = `${watched.groups.nameOfMember(level.owner)}: ${level.title}${peerText(growth, watched)} ${rate}`;
  const alike =
    others.length === 0
      ? ''
      : ` (also in ${counted(others.length, level.source === 'route' ? 'other route' : 'other replica')})`;
  if (kind === 'too short') return `${start}${alike}; ${doubt}`;
  // The replicas share the requests.
  const perRequest = sumOfRates([growth, ...others]) / requestRate(routes, range, cells);
  const isTelling = Number.isFinite(perRequest) && perRequest >= (level.unit === 'bytes' ? 1 : 0.01);
  const each = isTelling && level.unit !== 'seconds' ? `, ${valueText(perRequest, level.unit)} a request` : '';
  const limited = found.find((other) => explains(growth, other)) ?? growth;
  return `${start}${alike}${each}${kind === 'stored' ? ', which matches the amount of data that the load stores' : ''}${limitText(limited, growth)}`;
}

/** Names the member to which most of the new connections lead. */
function peerText({ level, range, perSecond }: Growth, { links, cells, groups }: Watched): string {
  if (level.title !== 'connections') return '';
  const own = links.filter(({ unit, owner }) => unit === 'count' && owner === level.owner);
  const link = summed(own).find((each) => {
    const values = valuesIn(each, range);
    return values.at(-1)! - values[0]! >= (perSecond * cells.secondsOf(range)) / 2;
  });
  return link === undefined ? '' : ` with ${groups.nameOfMember(link.peer!)}`;
}

function limitText({ level, secondsToLimit, isShared }: Growth, told: Growth): string {
  if (!Number.isFinite(secondsToLimit)) return '';
  const when = timeText(secondsToLimit);
  const noun = level === told.level ? '' : ' descriptors';
  if (isShared && secondsToLimit > 0)
    return `; together with other members, it will use up the machine's ${level.resource} in ${when}`;
  const limit = `its limit of ${valueText(level.limit!, level.unit)}${noun}`;
  return secondsToLimit === 0 ? `; it has reached ${limit}` : `; it will reach ${limit} in ${when}`;
}

export function timeText(seconds: number): string {
  const days = Math.round(seconds / 86_400);
  const roundedMs = seconds < 120 ? 1000 * Math.ceil(seconds) : 60_000 * Math.round(seconds / 60);
  return days > 2 ? `${days} days` : formatDuration(roundedMs);
}
