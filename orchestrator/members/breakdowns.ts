/**
 * Looks into the members that have ended by themselves or are not ready, once all faults are healed. It starts the first
 * again, as a supervisor would, and waits longer for the others. What no fault and no busy machine excuses is a breakdown.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../basics/message_of.ts';
import type { Breakdown } from '../model/breakdowns.ts';
import type { ExitRecord } from '../model/exits.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import type { FaultRecord } from '../model/record.ts';
import { watchStarvation } from '../programs/process/starvation.ts';
import { type Ending, Excuses, endingOfExit, endingOfNode } from './endings.ts';
import type { ClusterNode } from './types.ts';

const POLL_MS = 100;
const STARTS_MAX = 3;

export type Examined = Pick<
  ClusterNode,
  'index' | 'name' | 'state' | 'exitStatus' | 'logTail' | 'readiness' | 'start'
> &
  Partial<
    Pick<ClusterNode, 'label' | 'isSupervised' | 'restartPauseMsMax' | 'hasFinished' | 'isOutside' | 'processIds'>
  >;

export interface Examination {
  readonly members: readonly Examined[];
  readonly faults: readonly FaultRecord[];
  /** Returns the ends that are recorded by now. */
  exits(): readonly ExitRecord[];
  /** Whether the scenario's `may_exit` names the member. */
  mayExit(member: Examined): boolean;
  /** How long a member may take to be ready before that is a breakdown. */
  readonly patienceMs: number;
  /** How long to wait for the others once a breakdown is certain. */
  readonly graceMs: number;
  /** The pause before a member is started once more. */
  readonly restartMs: number;
  readonly signal: AbortSignal;
  readonly watchStarvation?: typeof watchStarvation;
}

type Findable = Pick<Examination, 'members' | 'exits' | 'mayExit'>;

/** What is known of one member. It is a breakdown if it has a `kind`. */
export type Diagnosis = Omit<Breakdown, 'kind'> & Partial<Pick<Breakdown, 'kind'>>;

/** A member or a sidecar that has ended by itself. */
interface Ended {
  readonly name: string;
  /** Absent for a sidecar. */
  readonly member: Examined | undefined;
  readonly position: number;
  readonly at: number | undefined;
  readonly first: Ending;
  /** Whether `may_exit` names it. It must still start again. */
  readonly isAllowed: boolean;
  /** Whether Gameday starts it again. A member with a supervisor is left to that. */
  readonly isRestarted: boolean;
  starts: number;
  /** When it was last started, or seen waiting for its supervisor, by `performance.now()`. */
  startedMs?: number;
  /** How it ended after its last start. */
  last?: Ending;
  /** Why it could not be started. */
  obstacle?: string;
}

export async function examine(given: Examination): Promise<Diagnosis[]> {
  const excuses = new Excuses(given.faults);
  const expected = remainingNodes(given.members, given.faults).filter(({ hasFinished }) => !hasFinished);
  const ended = listEnded(given, expected);
  const pids = expected.flatMap((member) => member.processIds?.() ?? []);
  const wasStarved = (given.watchStarvation ?? watchStarvation)(pids);
  const isCertain = () =>
    ended.some(({ isAllowed, position, first, at }) => !isAllowed && excuses.forEnd(position, first, at) === undefined);
  const unready = await supervise(given, expected, ended, isCertain, excuses.forUnready() !== undefined);
  const diagnoses = ended.flatMap((each) => {
    const arePeersAway = expected.some((other) => other !== each.member && other.state !== 'running');
    return judgeEnded(each, excuses, { arePeersAway, isUnready: unready.has(each.member!) });
  });
  // A member may wait for one that is down, and then only the latter counts.
  const isOtherDown = expected.some(({ state }) => state !== 'running') || ended.some(({ member }) => !member);
  if (isOtherDown || isCertain()) return diagnoses;
  const excuse = excuses.forUnready() ?? (wasStarved() ? 'the machine was too busy to tell' : undefined);
  return [...diagnoses, ...[...unready].map(([member, answer]) => judgeUnready(member, answer, excuse, given))];
}

/** Judges the recorded ends as they are. It starts nothing, and waits for nothing. */
export function breakdownsAmongExits(given: Findable & Pick<Examination, 'faults'>): Breakdown[] {
  const excuses = new Excuses(given.faults);
  return listEnded(given, []).flatMap((ended) => {
    // What excuses the first end of a member need not excuse its later ones.
    const { laterCrashes = [] } = given.exits().find(({ name }) => name === (ended.member?.label ?? ended.name)) ?? {};
    const later = laterCrashes.map((crash) => ({ ...ended, at: crash.at, first: endingOfExit(crash) }));
    return [ended, ...later].flatMap((each) => judgeEnded(each, excuses, {})).find(isBreakdown) ?? [];
  });
}

export function isBreakdown(diagnosis: Diagnosis): diagnosis is Breakdown {
  return diagnosis.kind !== undefined;
}

function listEnded(given: Findable, expected: readonly Examined[]): Ended[] {
  const { members, mayExit } = given;
  const exits = given.exits();
  const ofMembers = members.flatMap((member): Ended[] => {
    const { name } = member;
    const exit = exits.find((each) => each.name === name || each.name === member.label);
    const isDown = expected.includes(member) && hasEnded(member);
    if (exit === undefined && !isDown) return [];
    const isRestarted = isDown && !member.isSupervised;
    const first = isRestarted || exit === undefined ? endingOfNode(member) : endingOfExit(exit);
    const isAllowed = mayExit(member);
    return [{ name, member, position: member.index, at: exit?.at, first, isAllowed, isRestarted, starts: 0 }];
  });
  const ofSidecars = exits.flatMap((exit): Ended[] => {
    const node = members.find(({ name }) => exit.name.endsWith(` of ${name}`));
    // A sidecar may end because its node did.
    if (node === undefined || ofMembers.some(({ member }) => member === node)) return [];
    const { name, at, isAllowed = false } = exit;
    const first = endingOfExit(exit);
    return [{ name, member: undefined, position: node.index, at, first, isAllowed, isRestarted: false, starts: 0 }];
  });
  // The first to end may have taken the others with it.
  return [...ofMembers, ...ofSidecars].sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

function hasEnded({ state, exitStatus }: Examined): boolean {
  return state === 'stopped' && exitStatus !== undefined;
}

/**
 * Starts the ended members, and waits until all that run are ready. Returns the last answers of those that are not.
 * @param ended gets those that end meanwhile
 * @param isCertain whether there is a breakdown already
 * @param mayStayUnready whether a fault excuses members that are not ready
 */
async function supervise(
  given: Examination,
  expected: readonly Examined[],
  ended: Ended[],
  isCertain: () => boolean,
  mayStayUnready: boolean,
): Promise<Map<Examined, string>> {
  const { patienceMs, graceMs, restartMs, signal } = given;
  const began = performance.now();
  const mayStart = ({ member, isRestarted, starts, obstacle }: Ended) =>
    isRestarted && hasEnded(member!) && starts < STARTS_MAX && obstacle === undefined;
  // A supervisor's starts show as further ends. One of them has to come after the heals, and its pauses grow.
  const earlier = given.exits();
  const endsOf = ({ name, member }: Ended, exits = given.exits()) =>
    exits.find((exit) => exit.name === (member?.label ?? name))?.count ?? 0;
  const isLooping = (each: Ended) => endsOf(each) > Math.max(STARTS_MAX, endsOf(each, earlier));
  const isDown = ({ member }: Ended) => expected.includes(member!) && hasEnded(member!) && !member!.hasFinished;
  const awaitsStart = (each: Ended) => isDown(each) && each.member!.isSupervised && !isLooping(each);
  for (;;) {
    const isNew = ({ name, member, at }: Ended) =>
      at !== undefined && !ended.some((each) => (member ? each.member === member : each.name === name));
    ended.push(...listEnded(given, expected).filter(isNew));
    const due = ended.filter(mayStart);
    if (due.some(({ starts }) => starts > 0)) await delay(restartMs, undefined, { signal });
    await Promise.all(due.map(startAgain));
    for (const each of ended.filter(awaitsStart)) each.startedMs = performance.now();
    const running = expected.filter(({ state }) => state === 'running');
    const answers = await Promise.all(running.map((member) => member.readiness()));
    const unready = running.flatMap((member, place) => {
      const answer = answers[place]!;
      return answer === true ? [] : [[member, answer] as const];
    });
    for (const each of ended)
      each.last = isDown(each) && (each.starts > 0 || isLooping(each)) ? endingOfNode(each.member!) : undefined;
    const limitMs = isCertain() || mayStayUnready || running.length < expected.length ? graceMs : patienceMs;
    // Whatever excuses an unready member, one that was started again may still be on its way to the next end.
    const isStarting = ({ member, startedMs }: Ended) =>
      startedMs !== undefined &&
      performance.now() - startedMs < patienceMs &&
      unready.some(([each]) => each === member);
    const isLate = performance.now() - began >= limitMs && (isCertain() || !ended.some(isStarting));
    const isOver = unready.length === 0 || isLate;
    // A supervisor's long pauses are sat out only if the verdict depends on its next starts.
    const waitMs = ({ member }: Ended) => patienceMs + (isCertain() ? 0 : (member!.restartPauseMsMax ?? 0));
    const isWaiting = ended.some((each) => awaitsStart(each) && performance.now() - began < waitMs(each));
    if (isOver && !isWaiting && !ended.some(mayStart)) return new Map(unready);
    await delay(POLL_MS, undefined, { signal });
  }
}

async function startAgain(ended: Ended): Promise<void> {
  try {
    await ended.member!.start();
    ended.starts += 1;
    ended.startedMs = performance.now();
  } catch (error) {
    ended.obstacle = messageOf(error).split('\n')[0]!;
  }
}

function judgeEnded(ended: Ended, excuses: Excuses, { arePeersAway = false, isUnready = false }): Diagnosis | [] {
  const { name, member, position, at, first, last, isAllowed, starts, obstacle } = ended;
  const who = member?.label ?? name;
  const describe = (ending: Ending, sequel: string, kind: Breakdown['kind'], excuse: string | undefined): Diagnosis => {
    const remark = excuse === undefined ? '' : `, which does not count as a finding because ${excuse}`;
    const text = `${who} stopped unexpectedly (it ${ending.how})${sequel}${remark}${ending.cause ? `: ${ending.cause}` : ''}`;
    return { name, text, at, ...(ending.isTelling && { cause: ending.cause }), ...(excuse === undefined && { kind }) };
  };
  const forEnd = isAllowed ? '`may_exit` names it' : excuses.forEnd(position, first, at);
  if (obstacle !== undefined) return describe(first, ` and could not be started (${obstacle})`, 'crash', forEnd);
  if (last === undefined) {
    if (isAllowed) return [];
    const runs = member?.state === 'running' && (starts > 0 || member.isSupervised);
    const sequel = isUnready ? ' and was restarted, but was not ready yet' : ' and ran again after a restart';
    return describe(first, runs ? sequel : '', 'crash', forEnd);
  }
  const sequel = ' and fails to restart';
  if (forEnd === undefined) return describe(first, sequel, 'no start', undefined);
  if (isAllowed && last.how === 'exited with code 0') return describe(last, sequel, 'no start', forEnd);
  return describe(last, sequel, 'no start', excuses.forNoStart(position, last, arePeersAway));
}

function judgeUnready(member: Examined, answer: string, excuse: string | undefined, given: Examination): Diagnosis {
  const { name, label = name } = member;
  const { cause, isTelling } = endingOfNode(member);
  const log = isTelling ? `: ${cause}` : '';
  if (excuse !== undefined)
    return {
      name,
      text: `${label} did not become ready again (${answer}), which does not count as a finding because ${excuse}${log}`,
    };
  const waited = `${Math.round(given.patienceMs / 1000)} s more`;
  return {
    name,
    kind: 'not ready',
    text: `${label} did not become ready again, even after ${waited} (${answer})${log}`,
  };
}
