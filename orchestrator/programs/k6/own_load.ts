/** Reads the load that a script defines itself, and fits it to another length. */

import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { INSPECT } from '../../../tools/k6/interface.ts';
import { parseDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import type { Levels, LoadPlan, PlannedExecutor } from '../../model/scenario.ts';
import { entryWithoutLoneUsers } from './entry.ts';
import type { K6Options } from './k6.ts';
import { type Reading, read } from './reading.ts';

/** One of k6's `scenarios`. Only the fields that say how long and how fast it runs are typed. */
export interface Executor {
  readonly executor: string;
  readonly startTime?: string;
  readonly duration?: string;
  readonly stages?: readonly { readonly duration: string; readonly target?: number }[];
  readonly rate?: number;
  readonly startRate?: number;
  readonly timeUnit?: string;
  readonly preAllocatedVUs?: number;
  readonly maxVUs?: number;
  readonly vus?: number;
  readonly startVUs?: number;
  readonly iterations?: number;
  readonly maxDuration?: string;
  readonly gracefulStop?: string;
  readonly gracefulRampDown?: string;
}

export interface Inspection {
  readonly scenarios: Readonly<Record<string, Executor>>;
  /** The longest that k6 lets the load last. */
  readonly totalDuration: string;
  readonly hosts?: Readonly<Record<string, string>>;
  readonly thresholds?: Readonly<Record<string, readonly (string | { readonly threshold: string })[]>>;
  /** Whether these executors must be passed to k6, because it would otherwise run different ones. */
  readonly isOverridden?: boolean;
}

/** The load for a script that defines none, and expects it on k6's command line. */
export const STAND_IN = { ratePerSecond: 10, durationMs: 30_000, users: 50 } as const;
/** k6's default time for the last iterations to end. */
const GRACEFUL_STOP_MS = 30_000;

type Fitted = Pick<LoadPlan, 'durationMs' | 'ratePerSecond' | 'own'>;

export type InspectOptions = Pick<K6Options, 'binary' | 'script' | 'environment' | 'workingDirectory'>;

/** Lets k6 run the top level of the script, which can send no request. Throws LOAD_FAILED with k6's reason. */
export async function inspect({ script, ...k6 }: InspectOptions): Promise<Inspection> {
  const input = entryWithoutLoneUsers(script);
  const wrapped = () => inspection({ ...k6, words: [...INSPECT, '-'], input, workingDirectory: dirname(script) });
  const seen = await inspection({ ...k6, words: [...INSPECT, script] }).catch((error: Error) => {
    // `k6 run` gives a lone `duration` or `iterations` one user, as the wrapper does. `k6 inspect` refuses them.
    if (error.message.includes('the number of VUs must be more than 0')) return wrapped();
    throw error;
  });
  const { executor, vus, iterations } = seen.scenarios.default ?? {};
  if (executor !== 'shared-iterations' || vus !== iterations) return seen;
  // From 2.1 on, k6 takes a lone `vus: 10` for ten iterations, even beside `scenarios`. Earlier versions ignore it, and so does a run.
  const meant = await wrapped();
  return { ...meant, isOverridden: !isDeepStrictEqual(meant.scenarios, seen.scenarios) };
}

async function inspection(reading: Reading): Promise<Inspection> {
  const output = String(await read(reading));
  try {
    return JSON.parse(output, (_, value: unknown) => value ?? undefined) as Inspection;
  } catch (error) {
    throw new GamedayError('LOAD_FAILED', `\`k6 inspect\` printed no JSON: ${(error as Error).message}`);
  }
}

/**
 * Returns the length of the script's load, and the executors that replace its own if it must have another length.
 * @param wantedMs the scenario's `duration`, already scaled; 0 without one
 * @param ratePerSecond the value of `--rate`; throws USAGE if the script has no rate to change
 */
export function fittedLoad(
  inspection: Inspection,
  wantedMs: number,
  timeScale: number,
  ratePerSecond?: number,
): Fitted {
  const fitted = withLength(inspection, wantedMs, timeScale);
  if (ratePerSecond === undefined) return fitted;
  const executors = (fitted.own!.scenarios ?? inspection.scenarios) as Inspection['scenarios'];
  return {
    ...fitted,
    ratePerSecond: fitted.ratePerSecond && ratePerSecond,
    own: { ...fitted.own!, scenarios: atRate(executors, ratePerSecond) },
  };
}

/** Speeds all executors up or down by one factor, so that their highest rates add up to `ratePerSecond`. */
function atRate(scenarios: Inspection['scenarios'], ratePerSecond: number): Inspection['scenarios'] {
  const executors = Object.values(scenarios);
  const closed = executors.find(({ executor }) => !executor.endsWith('-arrival-rate'));
  if (closed !== undefined)
    throw new GamedayError(
      'USAGE',
      `--rate cannot be used with this script: its executor ${closed.executor} has virtual users, not a rate. Use constant-arrival-rate, or remove the load from its options`,
    );
  const factor = ratePerSecond / executors.reduce((sum, executor) => sum + peakRate(executor), 0);
  const users = (count?: number) => count && Math.ceil(count * Math.max(1, factor));
  const changed = (executor: Executor): Executor => ({
    ...executor,
    // k6's rates are whole numbers, so the unit changes instead.
    timeUnit: `${Math.round((1000 * parseMs(executor.timeUnit ?? '1s')) / factor)}us`,
    preAllocatedVUs: users(executor.preAllocatedVUs),
    maxVUs: users(executor.maxVUs),
  });
  return Object.fromEntries(Object.entries(scenarios).map(([name, executor]) => [name, changed(executor)]));
}

function peakRate({ rate = 0, startRate = 0, stages = [], timeUnit = '1s' }: Executor): number {
  return (1000 * Math.max(rate, startRate, ...stages.map(({ target = 0 }) => target))) / parseMs(timeUnit);
}

export function plannedExecutor(name: string, executor: Executor, limitMs: number): PlannedExecutor {
  const gracesMs = [executor.gracefulStop, executor.gracefulRampDown].map((text) =>
    text ? parseMs(text) : GRACEFUL_STOP_MS,
  );
  return { name, levels: levelsOf(executor, limitMs), gracesMs, endsWhenDone: endMs(executor) === 0 || undefined };
}

/** Returns the load that an executor asks for over time. One with a number of iterations is taken to go on until `limitMs`. */
function levelsOf(executor: Executor, limitMs: number): Levels {
  const { rate, startRate = 0, vus = 1, startVUs = 1, stages, startTime, timeUnit = '1s' } = executor;
  const hasRate = executor.executor.endsWith('-arrival-rate');
  const levelOf = (count: number) => (hasRate ? (1000 * count) / parseMs(timeUnit) : count);
  const first = levelOf(stages === undefined ? (rate ?? vus) : hasRate ? startRate : startVUs);
  const corners: [number, number][] = [[parseMs(startTime), first]];
  for (const { duration, target = 0 } of stages ?? [])
    corners.push([corners.at(-1)![0] + parseMs(duration), levelOf(target)]);
  return stages === undefined ? [...corners, [endMs(executor) || limitMs, first]] : corners;
}

function withLength(
  { scenarios, totalDuration, isOverridden }: Inspection,
  wantedMs: number,
  timeScale: number,
): Fitted {
  const executors = Object.values(scenarios);
  const replaced = (durationMs: number, change: (executor: Executor) => object, ratePerSecond = 0) => {
    const changed = Object.entries(scenarios).map(([name, executor]) => [name, change(executor)]);
    const limitMs = Math.max(parseMs(totalDuration), durationMs + GRACEFUL_STOP_MS);
    return { durationMs, ratePerSecond, own: { limitMs, scenarios: Object.fromEntries(changed) } };
  };
  if (executors.length === 1 && isUnset(executors[0]!)) {
    const durationMs = wantedMs || Math.round(STAND_IN.durationMs * timeScale);
    return replaced(durationMs, (executor) => standIn(executor, durationMs), STAND_IN.ratePerSecond);
  }
  const ownMs = Math.max(...executors.map(endMs));
  const durationMs = wantedMs || Math.round(ownMs * timeScale);
  if (durationMs === ownMs)
    return {
      durationMs,
      ratePerSecond: 0,
      own: { limitMs: parseMs(totalDuration), ...(isOverridden && { scenarios }) },
    };
  return replaced(durationMs, (executor) =>
    ownMs === 0 ? lasting(executor, durationMs) : scaled(executor, durationMs / ownMs),
  );
}

function parseMs(text = '0s'): number {
  return parseDuration(text) ?? 0;
}

/** Whether this is k6's default of a single iteration. */
function isUnset({ executor, vus, iterations }: Executor): boolean {
  return executor === 'per-vu-iterations' && vus === undefined && iterations === undefined;
}

/** Returns when the executor ends, or 0 if it runs a fixed number of iterations. */
function endMs({ startTime, duration, stages = [] }: Executor): number {
  const lengthMs = stages.reduce((sum, stage) => sum + parseMs(stage.duration), parseMs(duration));
  return lengthMs === 0 ? 0 : parseMs(startTime) + lengthMs;
}

function standIn(executor: Executor, durationMs: number): object {
  const { ratePerSecond: rate, users: preAllocatedVUs } = STAND_IN;
  return { ...lasting(executor, durationMs), executor: 'constant-arrival-rate', vus: undefined, rate, preAllocatedVUs };
}

/** Turns an executor with a fixed number of iterations into one whose users run for a fixed time. */
function lasting({ iterations: _, maxDuration: __, startTime: ___, ...rest }: Executor, durationMs: number): object {
  return { ...rest, executor: 'constant-vus', vus: rest.vus ?? 1, duration: `${durationMs}ms` };
}

function scaled(executor: Executor, factor: number): object {
  const times = (text: string, leastMs = 0) => `${Math.max(leastMs, Math.round(parseMs(text) * factor))}ms`;
  const { startTime, duration, stages } = executor;
  return {
    ...executor,
    startTime: startTime && times(startTime),
    // k6 refuses an executor of less than a second.
    duration: duration && times(duration, 1000),
    stages: stages?.map((stage) => ({ ...stage, duration: times(stage.duration) })),
  };
}
