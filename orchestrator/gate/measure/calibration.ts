/** Sizes the gate's loads from the result of a closed load. */

import { mean } from '../../model/statistics.ts';
import type { GateLoad, ScenarioLoad } from '../record.ts';
import {
  CLIENTS,
  clientsPerScenario,
  type LoadResult,
  pauses,
  scenarioThroughputs,
  sortedLatencies,
} from './load_result.ts';
import type { ScenarioSamples } from './samples.ts';

/** The time that each side works in each measured load. */
export const SECONDS = 2;
/**
 * A turn holds several operations of each client. Its length does not divide a second, so that a node's periodic work falls into
 * the turns of both sides.
 */
export const TURN = { msMin: 230, msMax: 1900, operations: 6 };
/**
 * The fixed rate is a share of the capacity. It has an upper limit, because k6 allocates a client for each operation of two
 * seconds.
 */
const FIXED = { share: 0.25, perSecondMax: 150, pausingPerSecondMin: 5, pausingClientsMax: 200 };
/** A scenario has think time if it is idle for more than this share of its time, and for this long. k6's own overhead is smaller. */
const IDLE = { share: 0.1, ms: 5 };
/** Gameday's library gets higher limits: it has more overhead, and its latencies are right with any think time. */
const IDLE_OF_LIBRARY = { share: 0.5, ms: 50 };
/** In iterations of at least this length, think time is real and not an effect of a slow machine. */
const SURELY_PAUSING_SECONDS = 0.1;

/** Above this share of a side's capacity, latency measures only the time in a queue. */
const SATURATED_SHARE = 0.8;

/** Nothing is known of a script before its first load, which therefore has one operation for each client. */
export const FIRST_LOAD: GateLoad = { operations: CLIENTS, ratePerSecond: 0, turnMs: TURN.msMin };

/** @param known a load that says which scenarios have think time */
function fittingLoad(result: LoadResult, known?: GateLoad): GateLoad {
  const { summary, samples } = result;
  const throughputs = scenarioThroughputs(result);
  const clients = clientsPerScenario(throughputs.size);
  const scenarios: Record<string, ScenarioLoad> = {};
  let slowestMs = 0;
  for (const [name, throughput] of throughputs) {
    const own = samples?.scenarios.get(name);
    const isPausing =
      own !== undefined &&
      (known ? pauses(known, name) : hasThinkTime(own, summary.usesLibrary ? IDLE_OF_LIBRARY : IDLE));
    const pausingSeconds = isPausing ? longestSeconds(own) : undefined;
    const rate = isPausing ? pausingRate(own, throughput, throughputs.size) : FIXED.share * throughput;
    scenarios[name] = {
      operations: Math.max((isPausing ? 1 : 4) * clients, Math.round(throughput * SECONDS)),
      ratePerSecond: Math.max(1, Math.ceil(Math.min(FIXED.perSecondMax / throughputs.size, rate))),
      pausingSeconds,
    };
    if (!isPausing) slowestMs = Math.max(slowestMs, (1000 * clients) / throughput);
  }
  const all = Object.values(scenarios);
  // The library times and counts its operations itself, and writing each sample would slow k6 down.
  const needsSamples = !summary.usesLibrary || all.length > 1 || all[0]?.pausingSeconds !== undefined;
  return {
    operations: all.reduce((sum, { operations }) => sum + operations, 0),
    turnMs: Math.min(TURN.msMax, Math.max(TURN.msMin, Math.round(TURN.operations * slowestMs))),
    ratePerSecond: all.reduce((sum, { ratePerSecond }) => sum + ratePerSecond, 0),
    scenarios: needsSamples ? scenarios : undefined,
  };
}

/** Whether the fixed rate would saturate a side, judging by its result in the closed load. */
export function wouldSaturate(load: GateLoad, result: LoadResult): boolean {
  return [...scenarioThroughputs(result, load.turnMs)].some(([name, throughput]) => {
    const { ratePerSecond } = load.scenarios?.[name] ?? load;
    return !pauses(load, name) && ratePerSecond > SATURATED_SHARE * throughput;
  });
}

/** Fits the load to the slower side. If one route saturated that side, all its routes would look slow. */
export function commonLoad(results: readonly LoadResult[], known?: GateLoad): GateLoad {
  return results
    .map((result) => fittingLoad(result, known))
    .sort((a, b) => a.ratePerSecond - b.ratePerSecond || a.operations - b.operations)[0]!;
}

/** Whether a stored load timed the same scenarios as the present script, and left out the same think time. */
export function isComparable(stored: GateLoad, present: GateLoad): boolean {
  const namesOf = ({ scenarios }: GateLoad) => (scenarios === undefined ? ['default'] : Object.keys(scenarios).sort());
  const hasNewPause = (name: string) =>
    !pauses(stored, name) && (present.scenarios?.[name]?.pausingSeconds ?? 0) >= SURELY_PAUSING_SECONDS;
  return namesOf(stored).join() === namesOf(present).join() && !namesOf(present).some(hasNewPause);
}

function hasThinkTime({ iterations }: ScenarioSamples, limit: typeof IDLE): boolean {
  const idleMs = mean(iterations.map((each) => each.idleMs));
  return idleMs > Math.max(limit.ms, limit.share * mean(iterations.map((each) => each.wallMs)));
}

function longestSeconds({ iterations }: ScenarioSamples): number {
  return iterations.reduce((longest, { wallMs }) => Math.max(longest, wallMs), 0) / 1000;
}

/**
 * Returns the fixed rate for a scenario with think time. Its capacity is unknown, but is at least its throughput, and at least
 * that of one busy client.
 */
function pausingRate(scenario: ScenarioSamples, throughput: number, scenarios: number): number {
  const oneByOne = 1 / mean(sortedLatencies(scenario)) || 0;
  const rate = Math.max(FIXED.pausingPerSecondMin, FIXED.share * Math.max(throughput, oneByOne / scenarios));
  return Math.min(rate, FIXED.pausingClientsMax / scenarios / longestSeconds(scenario));
}
