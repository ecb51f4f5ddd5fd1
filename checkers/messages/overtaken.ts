/** Finds the messages of a queue that a later message has overtaken. */
import type { Operation } from '../types/findings.ts';
import { hasPlace, type Late, lateMessages, type Sent } from './sent.ts';

/** The message `early` was taken before any take of `late` began. */
export interface Overtaken extends Late {
  /** The time by which `late` had to leave the queue. */
  readonly by: number;
}

/** A message, and the time by which it had left the queue. */
interface Gone {
  readonly sent: Sent;
  readonly by: number;
}

type Takes = ReadonlyMap<string, readonly Operation[]>;

/**
 * Finds the overtaken messages. Appends and takes are ordered by real time, and by each client's own order.
 * @param taken the takes of each message
 * @param takes the same takes, in the order of the history
 */
export function overtakenMessages(
  sent: ReadonlyMap<string, Sent>,
  taken: Takes,
  takes: readonly Operation[],
): Overtaken[] {
  const placed = [...sent.values()].filter(hasPlace);
  const found = new Map<Sent, Overtaken>();
  const note = (late: Sent, gone: Gone | undefined) => {
    if (gone === undefined || late.acknowledged === 0 || gone.by >= earliest(taken, late, 'start')) return;
    const { sent: early, by } = gone;
    if (by < (found.get(late)?.by ?? Number.POSITIVE_INFINITY)) found.set(late, { late, early, by });
  };
  const newestFirst = placed.toSorted((a, b) => b.append.start - a.append.start);
  const acknowledged = placed.filter((each) => each.acknowledged > 0).sort((a, b) => b.append.end! - a.append.end!);

  // Backwards in time, `first` is the message that left first of all that were sent after `late` was acknowledged.
  let first: Gone | undefined;
  let next = 0;
  for (const late of acknowledged) {
    for (; next < newestFirst.length && newestFirst[next]!.append.start > late.append.end!; next++)
      first = firstGone(first, newestFirst[next]!, taken);
    note(late, first);
  }
  const firstByProcess = new Map<number, Gone | undefined>();
  for (const late of placed.toReversed()) {
    const own = firstByProcess.get(late.append.process);
    note(late, own);
    firstByProcess.set(late.append.process, firstGone(own, late, taken));
  }
  for (const ofClient of Map.groupBy(takes, ({ process }) => process).values())
    for (const pair of lateMessages(new Set(ofClient.map(({ value }) => sent.get(value!)).filter(hasPlace)))) {
      const [take, ...again] = taken.get(pair.late.message)!;
      if (again.length === 0 && !found.has(pair.late)) found.set(pair.late, { ...pair, by: take!.end! });
    }
  return [...found.values()];
}

function firstGone(known: Gone | undefined, sent: Sent, taken: Takes): Gone | undefined {
  const by = earliest(taken, sent, 'end');
  return by < (known?.by ?? Number.POSITIVE_INFINITY) ? { sent, by } : known;
}

/** Returns the earliest start or end of the message's takes, or infinity if it has none. */
function earliest(taken: Takes, { message }: Sent, time: 'start' | 'end'): number {
  return (taken.get(message) ?? []).reduce((least, take) => Math.min(least, take[time]!), Number.POSITIVE_INFINITY);
}
