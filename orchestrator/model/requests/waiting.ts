/** Finds requests that hang. k6 counts a request only when it has ended, so only its virtual users show one. Pure. */

import type { Users } from './tallies.ts';

/** The time that Docker or a signal may need to put a fault in force. */
export const STRIKE_MS = 1000;

/** Counts the virtual users that were in an iteration at a time, which has not ended since. */
function waitingAt({ users, iterations }: Users, time: number): number {
  const { at = 0, count = 0 } = users.findLast((each) => each.at <= time) ?? {};
  const ended = iterations.filter(({ from, to }) => from <= at && at < to);
  return Math.max(0, count - ended.reduce((sum, each) => sum + each.users, 0));
}

/** Leaves out the users whose iterations are too long to end in the run, with or without a fault. */
export function unansweredAt(users: Users, time: number, injectedAt: number): number {
  return Math.max(0, waitingAt(users, time) - waitingAt(users, injectedAt - STRIKE_MS));
}

interface Span {
  readonly injectedAt: number;
  readonly from: number;
  readonly until: number;
  readonly isFinal: boolean;
}

/** Counts the users that wait in vain halfway through a span. Those whose requests the fault has lost may, if no others join them. */
export function hangingUsers(users: Users, { injectedAt, from, until, isFinal }: Span): number {
  const unanswered = (time: number) => unansweredAt(users, time, injectedAt);
  const times = users.users.map(({ at }) => at).filter((at) => from <= at && at <= until);
  const firstHalf = times.slice(0, Math.floor(times.length / 2) + 1);
  if (firstHalf.length < 2 || firstHalf.some((at) => unanswered(at) === 0)) return 0;
  const halfway = unanswered(firstHalf.at(-1)!);
  // Users that hold a connection for the whole load also grow in number while it ramps up.
  const hasSessions = waitingAt(users, (users.users[0]!.at + injectedAt) / 2) > 0;
  const haveJoined = halfway > unanswered(firstHalf[0]!) && !hasSessions;
  const goOn = new Set(users.iterations.filter((each) => each.from > from).map(({ name }) => name));
  const hasStopped = users.iterations.some(({ name, to }) => to > injectedAt - STRIKE_MS && !goOn.has(name));
  return !isFinal || haveJoined || hasStopped ? halfway : 0;
}
