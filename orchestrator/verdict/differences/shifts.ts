/** Holds a signal against its healthy time by `model/comparison.ts`, and words the change. Pure. */

import { compare, compareLevel, type Yardstick } from '../../model/comparison.ts';
import { type Groups, groupOf } from './groups.ts';
import type { RouteSignals } from './routes.ts';
import { OF_CONNECTIONS } from './series.ts';
import { halves, isRate, meanIn, type Range, type Signal, secondsIn, sumIn, summed, valueText } from './signal.ts';
import type { Compared } from './windows.ts';

/** All that is known of two times. The signals of members and links are not yet summed over groups. */
export interface Signals {
  readonly groups: Groups;
  readonly signals: readonly Signal[];
  readonly routes: readonly RouteSignals[];
  /** The number of k6's virtual users. */
  readonly users: number;
}

export interface Shift {
  readonly signal: Signal;
  readonly before: number;
  readonly after: number;
}

export const OF_ERRORS: Yardstick = { factor: 5, least: 3 };
export const OF_COUNTS: Yardstick = { factor: 3, least: 20 };

/** An exported level has to leave the scatter that it had. Anything else has to differ in both halves of the two times. */
export function shiftOf(signal: Signal, { cells, before, late }: Compared, yardstick: Yardstick): Shift | undefined {
  if (signal.source === 'metric' && !isRate(signal)) {
    const placesOf = ({ from, to }: Range) => Array.from({ length: to - from }, (_, place) => from + place);
    const places = { before: placesOf(before), during: placesOf(late), after: [], times: cells.edges.slice(1) };
    const moved = compareLevel(signal.values, places, { ...yardstick, mustLast: true });
    return moved && { signal, before: moved.from, after: moved.to };
  }
  const isCount = signal.unit === 'count/s';
  const measure = (range: Range) =>
    isCount
      ? { amount: sumIn(signal, range), units: secondsIn(signal, range, cells) }
      : { amount: meanIn(signal, range, cells), units: 1 };
  const pairs = [0, 1].map((half) => [measure(halves(before)[half]!), measure(halves(late)[half]!)] as const);
  const found = compare(pairs, isCount ? yardstick : { ...yardstick, least: 2 * yardstick.least });
  const isKnown = pairs.flat().every(({ units }) => units > 0);
  return found.hasChanged && isKnown ? { signal, before: found.before!, after: found.after! } : undefined;
}

/** Sums the members of a group, and both directions of a link. */
export function byGroups(signals: readonly Signal[]): Signal[] {
  return summed(
    signals.map((signal) => {
      if (signal.source === 'usage') return { ...signal, owner: groupOf(signal.owner) };
      if (signal.source !== 'link') return signal;
      const [owner, peer] = [signal.owner, signal.peer!].map(groupOf).sort();
      return { ...signal, owner: owner!, peer };
    }),
  );
}

/** While requests wait, k6 calls on more of its users, and each keeps a connection with each node. */
export function isOfUsers({ signal, before, after }: Shift, { groups, users }: Signals): boolean {
  const group = groupOf(signal.owner);
  const isOfClients = signal.source !== 'link' && OF_CONNECTIONS.includes(signal.title) && groups.takesLoad(group);
  return isOfClients && after - before <= 1.2 * users * groups.sizeOf(group);
}

/** @param group the end from which a link is seen */
export function titleOf({ source, title, owner, peer }: Signal, group: string, groups: Groups): string {
  if (source !== 'link') return title;
  return owner === peer
    ? `${title} between its members`
    : `${title} with ${groups.nameOf(owner === group ? peer! : owner)}`;
}

/** @param logs the verb for the lines of a log, which is `logged` if they have ended */
export function changeText({ signal, before, after }: Shift, group: string, groups: Groups, logs = 'logs'): string {
  if (signal.quote !== undefined) {
    const was = before === 0 ? '' : ` (${paceText(before, '')} before)`;
    return after === 0
      ? `it stopped logging ${signal.quote}${was}`
      : `it ${logs} ${signal.quote} ${paceText(after, ' times')}${was}`;
  }
  const [from, to] = [before, after].map((value) => valueText(value, signal.unit));
  return `${titleOf(signal, group, groups)} ${after > before ? 'rose' : 'fell'} from ${from} to ${to}`;
}

/** Returns `12 times a second` or `5.3 a second`, and counts what is rarer by the minute. */
function paceText(perSecond: number, times: string): string {
  const [count, unit] = perSecond >= 0.995 ? [perSecond, 'second'] : [60 * perSecond, 'minute'];
  const amount = valueText(Number(count.toPrecision(2)), 'count');
  return `${amount === '1' && times !== '' ? 'once' : amount + times} a ${unit}`;
}
