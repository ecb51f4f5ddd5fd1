/** Translates between k6's executors and levels over time. Every change of a script's rate or shape goes through here. Pure. */
import { areaOf, highestOf, type Levels, stagesOf, times } from '../../../loadtests/lib/levels.ts';
import { levelsOf } from '../../../loadtests/profiles.ts';
import { parseDuration } from '../../model/duration.ts';
import type { LoadPlan, ScriptPart } from '../../model/scenario.ts';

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

/** The fields that every executor takes, and that say nothing about the size of its load. `loadtests/iterations.ts` keeps `env`. */
const SETTINGS = ['exec', 'tags', 'options', 'gracefulStop'];

/**
 * k6 drops an iteration for each user that it has to make under way, and each takes about a megabyte. So it starts with the users
 * that iterations of the usual length need, and some `spare` ones for slow answers. It may go on to make those for `slowSeconds`.
 */
const USERS = { spare: 400, least: 10, slowSeconds: 20, most: 5000 };
/** The wait for which there are spare users. Only a load that changes is meant to make a long queue. */
const WAIT_SECONDS = { changing: 4, level: 1.5, login: 0.25 };
/** An iteration that was not measured may have this much think time. */
const UNKNOWN = { seconds: 4, users: 1000 };
/** k6 takes whole numbers only. */
const perHour = (perSecond: number) => Math.round(3600 * perSecond);

export function parseMs(text = '0s'): number {
  return parseDuration(text) ?? 0;
}

export function hasRate({ executor }: Executor): boolean {
  return executor.endsWith('-arrival-rate');
}

/** Returns when the executor ends, or 0 if it runs a fixed number of iterations. */
export function endMs({ startTime, duration, stages = [] }: Executor): number {
  const lengthMs = stages.reduce((sum, stage) => sum + parseMs(stage.duration), parseMs(duration));
  return lengthMs === 0 ? 0 : parseMs(startTime) + lengthMs;
}

/** Returns the load that an executor asks for over time. One with a number of iterations is taken to go on until `limitMs`. */
export function levelsOfExecutor(executor: Executor, limitMs: number): Levels {
  const { rate, startRate = 0, vus = 1, startVUs = 1, stages, startTime, timeUnit = '1s' } = executor;
  const levelOf = (count: number) => (hasRate(executor) ? (1000 * count) / parseMs(timeUnit) : count);
  const first = levelOf(stages === undefined ? (rate ?? vus) : hasRate(executor) ? startRate : startVUs);
  const corners: [number, number][] = [[parseMs(startTime), first]];
  for (const { duration, target = 0 } of stages ?? [])
    corners.push([corners.at(-1)![0] + parseMs(duration), levelOf(target)]);
  return stages === undefined ? [...corners, [endMs(executor) || limitMs, first]] : corners;
}

function settingsOf(executor: object): object {
  return Object.fromEntries(Object.entries(executor).filter(([field]) => SETTINGS.includes(field)));
}

/** Gives an executor other levels. It keeps counting users, or iterations a second. */
export function withLevels(executor: Executor, levels: Levels): Executor {
  const [startMs, first] = levels[0]!;
  if (!hasRate(executor)) {
    const { gracefulRampDown } = executor;
    const ramps = { startVUs: Math.ceil(first), stages: stagesOf(levels, Math.ceil), gracefulRampDown };
    return { ...settingsOf(executor), executor: 'ramping-vus', startTime: `${startMs}ms`, ...ramps };
  }
  const rise = Math.max(1, highestOf(levels) / highestOf(levelsOfExecutor(executor, 0)));
  const users = (count?: number) => count && Math.ceil(count * rise);
  return {
    ...atRates(executor, levels),
    preAllocatedVUs: users(executor.preAllocatedVUs),
    maxVUs: users(executor.maxVUs),
  };
}

/** Returns an executor that starts iterations at these rates, however long the earlier ones take. */
export function atRates(settings: object, levels: Levels, known: Partial<ScriptPart> = {}): Executor {
  const { iterationSeconds, logsIn } = known;
  const [startMs, first] = levels[0]!;
  const highest = highestOf(levels);
  const busy =
    iterationSeconds === undefined
      ? Math.max(highest, Math.min(highest * UNKNOWN.seconds, UNKNOWN.users))
      : 1.5 * highest * iterationSeconds;
  // k6 takes its users in turn, so each spare one would log in.
  const isLevel = iterationSeconds !== undefined && highest === first;
  const spare = Math.min(USERS.spare, highest * WAIT_SECONDS[logsIn ? 'login' : isLevel ? 'level' : 'changing']);
  const preAllocatedVUs = Math.ceil(USERS.least + busy + spare);
  return {
    ...settingsOf(settings),
    executor: 'ramping-arrival-rate',
    startTime: `${startMs}ms`,
    timeUnit: '1h',
    startRate: perHour(first),
    stages: stagesOf(levels, perHour),
    preAllocatedVUs,
    maxVUs: preAllocatedVUs + Math.ceil(Math.min(USERS.most, highest * USERS.slowSeconds)),
  };
}

/** Beside scenarios that last, one with a number of iterations or with a browser is no part of the mix. */
export function partsOf(
  scenarios: Readonly<Record<string, Executor>>,
): Pick<NonNullable<LoadPlan['own']>, 'parts' | 'once'> {
  const all = Object.entries(scenarios);
  const lasting = all.filter(([, executor]) => endMs(executor) > 0 && !hasBrowser(executor));
  const mixed = lasting.length > 0 ? lasting : all;
  const once = all
    .filter((each) => !mixed.includes(each))
    .map(([name, executor]) => [name, { ...executor, env: undefined }]);
  return {
    parts: mixed.map(([name, executor]) => partOf(name, executor)),
    ...(once.length > 0 && { once: Object.fromEntries(once) }),
  };
}

export function hasBrowser(settings: object): boolean {
  return (settings as { options?: { browser?: object } }).options?.browser !== undefined;
}

function partOf(name: string, executor: Executor): ScriptPart {
  const { vus = 1, iterations = 1 } = executor;
  const isCounted = endMs(executor) === 0;
  const count = executor.executor === 'per-vu-iterations' ? vus * iterations : iterations;
  const amount = isCounted ? count : areaOf(levelsOfExecutor(executor, 0));
  return { name, settings: settingsOf(executor), amount, hasUsers: !isCounted && !hasRate(executor) };
}

/** Returns the share that each part has of the iterations that the script would make by itself. */
export function sharesOf(parts: readonly ScriptPart[]): number[] {
  const counts = parts.map(({ amount, hasUsers, iterationSeconds = 1 }) =>
    hasUsers ? amount / iterationSeconds : amount,
  );
  const total = counts.reduce((sum, count) => sum + count, 0);
  return counts.map((count) => count / total);
}

/** Returns k6's `scenarios` for a load with `own.parts`. */
export function executorsOfParts(load: LoadPlan, segment = 0): Record<string, Executor> {
  const { profile, ratePerSecond, durationMs, spikes, own } = load;
  const levels = levelsOf({ profile, ratePerSecond, durationSeconds: durationMs / 1000, spikes, segment });
  const shares = sharesOf(own!.parts!);
  const executors = own!.parts!.map((part, place) => [
    part.name,
    atRates(part.settings, times(levels, shares[place]!), part),
  ]);
  return { ...(segment === 0 && own!.once), ...Object.fromEntries(executors) };
}
