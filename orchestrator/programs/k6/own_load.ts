/** Reads the load that a script defines itself, and fits it to another length, rate or shape. */

import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { highestOf, times, withSpikes } from '../../../loadtests/lib/levels.ts';
import { levelsOf } from '../../../loadtests/profiles.ts';
import { INSPECT } from '../../../tools/k6/interface.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExecutorPlan, LoadPlan } from '../../model/scenario.ts';
import { entryWithoutLoneUsers } from './entry.ts';
import { atRates, type Executor, endMs, hasRate, levelsOfExecutor, parseMs, withLevels } from './executors.ts';
import type { K6Options } from './k6.ts';
import { type Reading, read } from './reading.ts';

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
export const GRACEFUL_STOP_MS = 30_000;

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
 * Returns the length of the script's load, and the executors that replace its own if the scenario changes it.
 * @param wanted its `durationMs` is already scaled, and 0 if the scenario has no `duration`
 * @param ratePerSecond the value of `--rate`
 */
export function fittedLoad(
  inspection: Inspection,
  wanted: Pick<LoadPlan, 'durationMs' | 'spikes' | 'own'>,
  timeScale: number,
  ratePerSecond?: number,
): Fitted {
  const profile = wanted.own?.profile;
  const isChanged = (ratePerSecond ?? profile ?? wanted.spikes) !== undefined;
  const hasLength = Object.values(inspection.scenarios).some((executor) => endMs(executor) > 0);
  const standInMs = isChanged && !hasLength ? Math.round(STAND_IN.durationMs * timeScale) : 0;
  const fitted = withLength(inspection, wanted.durationMs || standInMs, timeScale);
  if (!isChanged) return fitted;
  const { durationMs } = fitted;
  const written = Object.entries((fitted.own!.scenarios ?? inspection.scenarios) as Inspection['scenarios']);
  const highest = (executor: Executor) => highestOf(levelsOfExecutor(executor, durationMs));
  // With `--rate`, the highest levels of the executors that last add up to it. A user counts as one iteration a second.
  const total = written.reduce((sum, [, executor]) => sum + (endMs(executor) && highest(executor)), 0);
  const changed = (executor: Executor) => {
    if (endMs(executor) === 0) return executor;
    const shaped =
      profile && levelsOf({ profile, ratePerSecond: highest(executor), durationSeconds: durationMs / 1000 });
    const factor = ratePerSecond === undefined ? 1 : ratePerSecond / total;
    const levels = withSpikes(times(shaped || levelsOfExecutor(executor, durationMs), factor), wanted.spikes);
    return ratePerSecond === undefined || hasRate(executor) ? withLevels(executor, levels) : atRates(executor, levels);
  };
  const scenarios = Object.fromEntries(written.map(([name, executor]) => [name, changed(executor)]));
  return { ...fitted, ratePerSecond: ratePerSecond ?? fitted.ratePerSecond, own: { ...fitted.own!, scenarios } };
}

export function planExecutor(name: string, executor: Executor, limitMs: number): ExecutorPlan {
  const gracesMs = [executor.gracefulStop, executor.gracefulRampDown].map((text) =>
    text ? parseMs(text) : GRACEFUL_STOP_MS,
  );
  return {
    name,
    levels: levelsOfExecutor(executor, limitMs),
    gracesMs,
    endsWhenDone: endMs(executor) === 0 || undefined,
  };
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

/** Whether this is k6's default of a single iteration. */
function isUnset({ executor, vus, iterations }: Executor): boolean {
  return executor === 'per-vu-iterations' && vus === undefined && iterations === undefined;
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
