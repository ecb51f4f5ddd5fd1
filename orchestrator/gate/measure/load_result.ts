/** The result of a load, and the throughputs and latencies in it. */

import { mean } from '../../model/statistics.ts';
import type { GateLoad } from '../record.ts';
import type { Samples, ScenarioSamples } from './samples.ts';
import type { Summary } from './summary.ts';

export const CLIENTS = 24;

/** Returns the number of clients that each scenario has in a closed load. */
export const clientsPerScenario = (scenarios: number) => Math.ceil(CLIENTS / scenarios);

/** The output of one run of k6 against one side. */
export interface LoadResult {
  readonly summary: Summary;
  /** The samples are present only if the load was sampled. */
  readonly samples?: Omit<Samples, 'add'>;
  /** The exceptions that iterations or their callbacks threw. */
  readonly errors: readonly { readonly scenario: string; readonly message: string }[];
  /** Whether some iterations were cut off, or never began. */
  readonly isCutShort: boolean;
  /** The CPU time that k6 used before its first iteration. */
  readonly startCpuSeconds?: number;
}

/**
 * Returns each scenario's operations per second in a closed load. They are computed by Little's law, so that the other side's
 * turns do not count.
 */
export function scenarioThroughputs({ summary, samples }: LoadResult, turnMs = 0): Map<string, number> {
  if (samples === undefined)
    return new Map([['default', CLIENTS / (summary.times('gate_duration')?.mean ?? Infinity)]]);
  const clients = clientsPerScenario(samples.scenarios.size);
  const entries = [...samples.scenarios].map(([name, { iterations }]) => {
    // The first operations of a turn find the queues empty, so they are left out, unless they last for most of the turn.
    const typical = iterations.filter(({ hasWaited, wallMs }) => !hasWaited || 2 * wallMs > turnMs);
    const wallMs = mean((typical.length > 0 ? typical : iterations).map((each) => each.wallMs));
    return [name, (1000 * clients) / wallMs || 0] as const;
  });
  return new Map(entries);
}

/** Returns the throughput of the scenarios without think time. With think time it would measure the script, not the nodes. */
export function overallThroughput(result: LoadResult, load: GateLoad): number | undefined {
  const rates = [...scenarioThroughputs(result, load.turnMs)].filter(([name]) => !pauses(load, name));
  return rates.length === 0 ? undefined : rates.length * geometricMean(rates.map(([, rate]) => rate));
}

export function pauses({ scenarios }: GateLoad, name: string): boolean {
  return scenarios?.[name]?.pausingSeconds !== undefined;
}

/** Whether no scenario can reach the system's capacity. A closed load then measures nothing. */
export function onlyPauses(load: GateLoad): boolean {
  return Object.keys(load.scenarios ?? { default: {} }).every((name) => pauses(load, name));
}

/** Returns the sorted latencies, in seconds, of the iterations that sent requests to the nodes. */
export function sortedLatencies({ iterations }: ScenarioSamples): number[] {
  return iterations
    .map(({ latencyMs }) => latencyMs / 1000)
    .filter((seconds) => seconds > 0)
    .sort((a, b) => a - b);
}

/** The geometric mean gives each scenario the same weight, however slow or frequent it is. It is NaN for no values. */
export function geometricMean(values: readonly number[]): number {
  return Math.exp(mean(values.map(Math.log)));
}

export function quantile(sorted: readonly number[], share: number): number {
  const position = share * (sorted.length - 1);
  const below = sorted[Math.floor(position)]!;
  return below + (sorted[Math.ceil(position)]! - below) * (position % 1);
}
