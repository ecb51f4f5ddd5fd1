/** Describes the gate's two kinds of load, closed and at a fixed rate, as k6's executors. */
import { loadScenario } from '../../../loadtests/profiles.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import type { GateLoad, ScenarioLoad } from '../record.ts';
import { SECONDS } from './calibration.ts';
import { CLIENTS, clientsPerScenario } from './load_result.ts';

/** A load that takes longer, apart from think time, is cut short and measured as far as it came. */
const LOAD_SECONDS_MAX = 20;
/** The limit for the first load of a script, whose think time is not known yet. */
export const FIRST_LOAD_SECONDS_MAX = 120;
/** A script with think time has a low fixed rate, so its load lasts until it has this many operations. */
const PAUSING_OPERATIONS = 50;
export const FIXED_SECONDS_MAX = 10;

type Size = Pick<LoadPlan, 'profile' | 'ratePerSecond' | 'durationMs' | 'closed'>;

export interface Shape {
  /** The size of all scenarios together, which the script receives in `GAMEDAY_LOAD`. */
  readonly size: Size;
  readonly sizes: Readonly<Record<string, Size>>;
  /** The length of the longest iteration with think time; 0 without think time. */
  readonly pausingSeconds: number;
  readonly secondsMax: number;
}

/** Returns a closed load, in which each client waits for its answer. `times` multiplies the number of operations. */
export function closed(load: GateLoad, times = 1): Shape {
  const sizeOf = ({ operations }: ScenarioLoad, concurrency: number) => ({
    profile: 'count',
    ratePerSecond: 0,
    durationMs: 0,
    closed: { count: times * operations, concurrency },
  });
  const clients = clientsPerScenario(Object.keys(load.scenarios ?? {}).length);
  return makeShape(load, sizeOf(load, CLIENTS), (scenario) => sizeOf(scenario, clients));
}

/** Returns a load at a fixed rate. Each side runs only the operations that fall into its turns, about half of them. */
export function fixed(load: GateLoad, secondsMax = FIXED_SECONDS_MAX): Shape {
  const pausing = Object.values(load.scenarios ?? {}).filter(({ pausingSeconds }) => pausingSeconds !== undefined);
  const wanted = pausing.map(({ ratePerSecond }) => (2 * PAUSING_OPERATIONS) / ratePerSecond);
  const durationMs = 1000 * Math.min(secondsMax, Math.ceil(Math.max(2 * SECONDS, load.routeSeconds ?? 0, ...wanted)));
  const sizeOf = ({ ratePerSecond }: ScenarioLoad) => ({ profile: 'steady', ratePerSecond, durationMs });
  return makeShape(load, sizeOf(load), sizeOf);
}

function makeShape({ scenarios = {} }: GateLoad, size: Size, sizeOf: (scenario: ScenarioLoad) => Size): Shape {
  const entries = Object.entries(scenarios);
  const pausingSeconds = Math.max(0, ...entries.map(([, each]) => each.pausingSeconds ?? 0));
  return {
    size,
    sizes: Object.fromEntries(entries.map(([name, each]) => [name, sizeOf(each)])),
    pausingSeconds,
    secondsMax: Math.ceil(LOAD_SECONDS_MAX + 4 * pausingSeconds),
  };
}

/** Returns the executor of a load. It carries the time limit, so that the time of setup() and teardown() does not count. */
export function toExecutor(size: Size, { pausingSeconds, secondsMax }: Shape, deadlineSeconds: number) {
  const durationSeconds = size.durationMs / 1000;
  const executor = loadScenario({
    profile: size.profile,
    ratePerSecond: size.ratePerSecond,
    durationSeconds,
    closed: size.closed && { count: size.closed.count, concurrency: size.closed.concurrency },
    deadlineSeconds: Math.max(deadlineSeconds, pausingSeconds),
  });
  if (executor.executor === 'shared-iterations')
    return { ...executor, maxDuration: `${secondsMax}s`, gracefulStop: '0s' };
  return { ...executor, gracefulStop: `${secondsMax - durationSeconds}s` };
}
