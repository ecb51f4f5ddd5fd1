/**
 * Load profiles, all in one place. Each but two is an open model: operations start when they are due, whether or not earlier ones
 * have been answered, so a slow system cannot slow its own measurement down (no coordinated omission). The profile `count` is a
 * closed model, for "so many operations, so many at a time": there the share of successes is what is asked, not the latency.
 * In the profile `loop`, so many clients go on for a duration, as fast as they are answered.
 */
import type { ClosedLoad, LoadInput } from './lib/environment.ts';
import { COUNT } from './lib/environment.ts';

export type { LoadInput } from './lib/environment.ts';
export { MEMBERS_FRESH_MS } from './lib/members.ts';

/** Holds `rateTo` operations a second at the end of `seconds`; the rate changes linearly from the one before. */
interface Stage {
  readonly seconds: number;
  readonly rateTo: number;
}

interface Shape {
  readonly rateFrom: number;
  readonly stages: readonly Stage[];
}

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

/** A k6 scenario with the executor `constant-vus`. */
export interface LoopScenario {
  readonly executor: 'constant-vus';
  readonly vus: number;
  readonly duration: string;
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

/** `segment` counts the k6 processes of a chain from 0, and `seconds` is the length of this one. */
type Profile = (rate: number, seconds: number, segment: number) => Shape;

const constant = (rate: number, seconds: number): Shape => ({ rateFrom: rate, stages: [{ seconds, rateTo: rate }] });

/** `rate` is what the system has to sustain; a profile says which multiple of it is offered when. */
export const PROFILES: Readonly<Record<string, Profile>> = {
  /** A tenth of the rate: does it work at all? */
  smoke: (rate, seconds) => constant(rate / 10, seconds),
  /** The rate from the first second to the last: for faults and for comparisons, where a ramp would be in the way. */
  steady: (rate, seconds) => constant(rate, seconds),
  /** A working day: up, hold, down. */
  load: (rate, seconds) => ({
    rateFrom: rate / 10,
    stages: [
      { seconds: seconds * 0.1, rateTo: rate },
      { seconds: seconds * 0.8, rateTo: rate },
      { seconds: seconds * 0.1, rateTo: rate / 10 },
    ],
  }),
  /** Steps to twice the rate, and back to see whether it recovers. */
  stress: (rate, seconds) => ({
    rateFrom: rate / 2,
    stages: [1, 1.5, 2, 1].flatMap((multiple) => [
      { seconds: seconds * 0.05, rateTo: rate * multiple },
      { seconds: seconds * 0.2, rateTo: rate * multiple },
    ]),
  }),
  /** Holds the rate for hours after a slow start. In a chain of segments only the first one starts slowly. */
  soak: (rate, seconds, segment) => ({
    rateFrom: segment === 0 ? rate / 10 : rate,
    stages: [
      { seconds: seconds * 0.01, rateTo: rate },
      { seconds: seconds * 0.99, rateTo: rate },
    ],
  }),
  /** Five times the rate within a second, for a tenth of the time. */
  spike: (rate, seconds) => ({
    rateFrom: rate,
    stages: [
      { seconds: seconds * 0.4, rateTo: rate },
      { seconds: Math.min(1, seconds * 0.05), rateTo: rate * 5 },
      { seconds: seconds * 0.1, rateTo: rate * 5 },
      { seconds: Math.min(1, seconds * 0.05), rateTo: rate },
      { seconds: seconds * 0.4, rateTo: rate },
    ],
  }),
  /** From nothing to ten times the rate: where does it break? The objectives are expected to be missed somewhere. */
  breakpoint: (rate, seconds) => ({ rateFrom: rate / 10, stages: [{ seconds, rateTo: rate * 10 }] }),
};

/** The fields that set the size of a load. Without `segment` it is the whole load. */
export type LoadSize = Pick<LoadInput, 'profile' | 'ratePerSecond' | 'durationSeconds' | 'closed'> &
  Partial<Pick<LoadInput, 'segment' | 'clients'>>;

type LoadShape = LoadSize & Pick<LoadInput, 'deadlineSeconds' | 'isUnwatched'>;

function shape(input: LoadSize): Shape {
  const profile = PROFILES[input.profile];
  if (profile === undefined) {
    const names = [...Object.keys(PROFILES), COUNT].join(', ');
    throw new Error(`unknown load profile "${input.profile}": expected one of ${names}`);
  }
  return profile(input.ratePerSecond, input.durationSeconds, input.segment ?? 0);
}

/** How many operations the profile starts in all: its count, or the area under its rate. A loop plans none. */
export function plannedOperations(input: LoadSize): number {
  if (input.clients !== undefined) return 0;
  if (input.closed !== undefined) return input.closed.count;
  const { rateFrom, stages } = shape(input);
  let from = rateFrom;
  let operations = 0;
  for (const stage of stages) {
    operations += ((from + stage.rateTo) / 2) * stage.seconds;
    from = stage.rateTo;
  }
  return Math.round(operations);
}

/** Operations a second that an open model offers at this time of the load. */
export function rateAt(input: LoadSize, atSeconds: number): number {
  const { rateFrom, stages } = shape(input);
  let from = rateFrom;
  let left = atSeconds;
  for (const { seconds, rateTo } of stages) {
    if (left < seconds) return from + ((rateTo - from) * left) / seconds;
    from = rateTo;
    left -= seconds;
  }
  return from;
}

/** The most operations a second that an open model offers. */
export function highestRate(input: LoadSize): number {
  const { rateFrom, stages } = shape(input);
  return Math.max(rateFrom, ...stages.map((stage) => stage.rateTo));
}

/** The k6 scenario of the input's profile. */
export function loadScenario(input: LoadShape): OpenModelScenario | ClosedModelScenario | LoopScenario {
  if (input.clients !== undefined) {
    const duration = `${Math.round(input.durationSeconds * 1000)}ms`;
    return { executor: 'constant-vus', vus: input.clients, duration, gracefulStop: gracefulStop(input) };
  }
  return input.closed === undefined ? openModel(input) : closedModel(input, input.closed);
}

/** No operation outlasts so many segments. */
const SEGMENTS_APART = 100;

/** The number of a virtual user in the history. It differs between segments, since one begins while the last one's users still wait. */
export function processNumber(input: LoadShape & Pick<LoadInput, 'targets' | 'workload'>, user: number): number {
  if (user === 0 || !input.segment) return user;
  const scenario = loadScenario(input);
  // A workload may have a further user for each node, which only reads.
  const readers = input.workload === undefined ? 0 : input.targets.length;
  return user + (input.segment % SEGMENTS_APART) * (readers + ('maxVUs' in scenario ? scenario.maxVUs : scenario.vus));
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
  const { rateFrom, stages } = shape(input);
  const ratePeak = highestRate(input);
  const users = ratePeak * (input.deadlineSeconds + OVERRUN_SECONDS);
  const beforehand = input.isUnwatched
    ? Math.max(ratePeak * UNWATCHED_SECONDS, UNWATCHED_USERS_MIN)
    : Math.max(ratePeak * Math.min(2, input.deadlineSeconds), USERS_BEFOREHAND);
  // k6 takes whole numbers only; a minute as the unit keeps rates below one a second exact.
  const perMinute = (rate: number) => Math.max(1, Math.round(rate * 60));
  return {
    executor: 'ramping-arrival-rate',
    startRate: perMinute(rateFrom),
    timeUnit: '60s',
    stages: stages.map(({ seconds, rateTo }) => ({
      target: perMinute(rateTo),
      duration: `${Math.max(1, Math.round(seconds * 1000))}ms`,
    })),
    preAllocatedVUs: Math.ceil(Math.min(users, beforehand)),
    maxVUs: Math.ceil(users),
    gracefulStop: gracefulStop(input),
  };
}
