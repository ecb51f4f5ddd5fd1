/**
 * Load profiles, all in one place. Each but two is an open model: operations start when they are due, whether or not earlier ones
 * have been answered, so a slow system cannot slow its own measurement down (no coordinated omission). The profile `count` is a
 * closed model, for "so many operations, so many at a time": there the share of successes is what is asked, not the latency.
 * In the profile `loop`, so many clients go on for a duration, as fast as they are answered.
 */

import type { ClosedLoad, LoadInput } from './lib/environment.ts';
import { COUNT } from './lib/environment.ts';
import { areaOf, highestOf, type Levels, levelAt, stagesOf, withSpikes } from './lib/levels.ts';

export type { LoadInput } from './lib/environment.ts';
export { MEMBERS_FRESH_MS } from './lib/members.ts';

/** A k6 scenario with the executor `ramping-arrival-rate`. */
export interface OpenModelScenario {
  readonly executor: 'ramping-arrival-rate';
  readonly startRate: number;
  readonly timeUnit: '60s';
  readonly stages: { target: number; duration: string }[];
  readonly preAllocatedVUs: number;
  readonly maxVUs: number;
  readonly gracefulStop: string;
}

/** A k6 scenario with the executor `shared-iterations`. */
export interface ClosedModelScenario {
  readonly executor: 'shared-iterations';
  readonly vus: number;
  readonly iterations: number;
  readonly maxDuration: string;
  readonly gracefulStop: string;
}

/** A k6 scenario with the executor `ramping-vus`. */
export interface LoopScenario {
  readonly executor: 'ramping-vus';
  readonly startVUs: number;
  readonly stages: { target: number; duration: string }[];
  readonly gracefulRampDown: string;
  readonly gracefulStop: string;
}

/**
 * Operations of one iteration that may last until their deadline: a script looks at some of its writes and sends some again, and gives up after
 * one that failed. An iteration that k6 cut off would be missing in the history, so it is given the time that they may take.
 */
const OPERATIONS_PER_ITERATION_MAX = 3;

/**
 * An operation that fails holds its user until its deadline and a little longer: the last attempt begins before it. With users for the deadline
 * alone k6 would drop operations in every outage, and the alert would blame the load.
 */
const OVERRUN_SECONDS = 0.5;

/** A virtual user takes two milliseconds to make, and about a megabyte. */
const USERS_BEFOREHAND = 300;
/** Nobody judges the rate of a load without Prometheus, so it begins with the users for so many seconds: they cost more CPU than a short load. */
const UNWATCHED_SECONDS = 0.75;
const UNWATCHED_USERS_MIN = 10;

/** The multiples of the rate at shares of the time. `segment` counts the k6 processes of a chain from 0. */
type Profile = (segment: number) => Levels;

const line = (from: number, to = from): Levels => [
  [0, from],
  [1, to],
];

/** `rate` is what the system has to sustain; a profile says which multiple of it is offered when. */
export const PROFILES: Readonly<Record<string, Profile>> = {
  /** A tenth of the rate: does it work at all? */
  smoke: () => line(0.1),
  /** The rate from the first second to the last: for faults and for comparisons, where a ramp would be in the way. */
  steady: () => line(1),
  /** A working day: up, hold, down. */
  load: () => [
    [0, 0.1],
    [0.1, 1],
    [0.9, 1],
    [1, 0.1],
  ],
  /** Steps to twice the rate, and back to see whether it recovers. */
  stress: () => [
    [0, 0.5],
    ...[1, 1.5, 2, 1].flatMap((multiple, step) => [0.05, 0.25].map((at) => [step / 4 + at, multiple] as const)),
  ],
  /** Holds the rate for hours after a slow start. In a chain of segments only the first one starts slowly. */
  soak: (segment) => [
    [0, segment === 0 ? 0.1 : 1],
    [0.01, 1],
    [1, 1],
  ],
  /** Five times the rate for a tenth of the time. */
  spike: () => withSpikes(line(1), [{ atMs: 0.4, forMs: 0.1, factor: 5 }]),
  /** From nothing to ten times the rate: where does it break? The objectives are expected to be missed somewhere. */
  breakpoint: () => line(0.1, 10),
};

/** The fields that set the size of a load. Without `segment` it is the whole load. */
export type LoadSize = Pick<LoadInput, 'profile' | 'ratePerSecond' | 'durationSeconds' | 'closed'> &
  Partial<Pick<LoadInput, 'segment' | 'clients' | 'spikes'>>;

type LoadShape = LoadSize & Pick<LoadInput, 'deadlineSeconds' | 'isUnwatched'>;

/** Returns the operations a second that an open model offers over time. */
export function levelsOf(input: LoadSize): Levels {
  const profile = PROFILES[input.profile];
  if (profile === undefined) {
    const names = [...Object.keys(PROFILES), COUNT].join(', ');
    throw new Error(`unknown load profile "${input.profile}": expected one of ${names}`);
  }
  const levels = profile(input.segment ?? 0).map(
    ([share, multiple]) => [Math.round(1000 * share * input.durationSeconds), multiple * input.ratePerSecond] as const,
  );
  return withSpikes(levels, input.spikes);
}

/** How many operations the profile starts in all: its count, or the area under its rate. A loop plans none. */
export function plannedOperations(input: LoadSize): number {
  if (input.clients !== undefined) return 0;
  return input.closed?.count ?? Math.round(areaOf(levelsOf(input)));
}

/** Operations a second that an open model offers at this time of the load. After its end, the last rate. */
export function rateAt(input: LoadSize, atSeconds: number): number {
  const levels = levelsOf(input);
  const [endMs, last] = levels.at(-1)!;
  return 1000 * atSeconds >= endMs ? last : levelAt(levels, Math.max(0, 1000 * atSeconds));
}

/** The most operations a second that an open model offers. */
export function highestRate(input: LoadSize): number {
  return highestOf(levelsOf(input));
}

/** The k6 scenario of the input's profile. */
export function loadScenario(input: LoadShape): OpenModelScenario | ClosedModelScenario | LoopScenario {
  if (input.clients !== undefined) return loop(input, input.clients);
  return input.closed === undefined ? openModel(input) : closedModel(input, input.closed);
}

function loop(input: LoadShape, clients: number): LoopScenario {
  const levels = levelsOf({ ...input, profile: 'steady', ratePerSecond: clients });
  const grace = gracefulStop(input);
  const [startVUs, stages] = [Math.ceil(levels[0]![1]), stagesOf(levels, Math.ceil)];
  return { executor: 'ramping-vus', startVUs, stages, gracefulRampDown: grace, gracefulStop: grace };
}

function usersOf(scenario: ReturnType<typeof loadScenario>): number {
  if ('startVUs' in scenario) return Math.max(...scenario.stages.map(({ target }) => target));
  return 'maxVUs' in scenario ? scenario.maxVUs : scenario.vus;
}

/** No operation outlasts so many segments. */
const SEGMENTS_APART = 100;

/** The number of a virtual user in the history. It differs between segments, since one begins while the last one's users still wait. */
export function processNumber(input: LoadShape & Pick<LoadInput, 'targets' | 'workload'>, user: number): number {
  if (user === 0 || !input.segment) return user;
  // A workload may have a further user for each node, which only reads.
  const readers = input.workload === undefined ? 0 : input.targets.length;
  return user + (input.segment % SEGMENTS_APART) * (readers + usersOf(loadScenario(input)));
}

function gracefulStop({ deadlineSeconds }: LoadShape): string {
  return `${deadlineSeconds * OPERATIONS_PER_ITERATION_MAX + 1}s`;
}

/** Ends with the last operation; the longest it may last is with every one of them at its deadline. */
export function closedModel(input: LoadShape, { count, concurrency, burst }: ClosedLoad): ClosedModelScenario {
  const rounds = Math.ceil(count / concurrency);
  const pauses = burst === undefined ? 0 : Math.ceil(count / burst.size) * burst.pauseSeconds;
  const working = rounds * input.deadlineSeconds * OPERATIONS_PER_ITERATION_MAX;
  return {
    executor: 'shared-iterations',
    // k6 refuses more users than iterations.
    vus: Math.min(concurrency, count),
    iterations: count,
    maxDuration: `${Math.ceil(input.durationSeconds + pauses + working)}s`,
    gracefulStop: gracefulStop(input),
  };
}

/**
 * The open model of the input's profile.
 *
 * Virtual users by Little's law, L = λ·W: no operation outlives its deadline, so peak rate × deadline is as many as can ever be
 * busy, and k6 never drops an iteration for the want of one. It drops one for each that it has to make under way, so they are made before the
 * start: all of them up to 300, and two seconds' worth where that is more.
 */
export function openModel(input: LoadShape): OpenModelScenario {
  const levels = levelsOf(input);
  const ratePeak = highestOf(levels);
  const users = ratePeak * (input.deadlineSeconds + OVERRUN_SECONDS);
  const beforehand = input.isUnwatched
    ? Math.max(ratePeak * UNWATCHED_SECONDS, UNWATCHED_USERS_MIN)
    : Math.max(ratePeak * Math.min(2, input.deadlineSeconds), USERS_BEFOREHAND);
  // k6 takes whole numbers only; a minute as the unit keeps rates below one a second exact.
  const perMinute = (rate: number) => Math.max(1, Math.round(rate * 60));
  return {
    executor: 'ramping-arrival-rate',
    startRate: perMinute(levels[0]![1]),
    timeUnit: '60s',
    stages: stagesOf(levels, perMinute),
    preAllocatedVUs: Math.ceil(Math.min(users, beforehand)),
    maxVUs: Math.ceil(users),
    gracefulStop: gracefulStop(input),
  };
}
