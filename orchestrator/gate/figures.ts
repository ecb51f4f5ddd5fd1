/** Computes the figures of a trial from the result of a load. */
import type { GateLoad, Trial } from '../model/gate.ts';
import { mean } from '../model/statistics.ts';
import type { LoadResult } from './load_result.ts';
import type { ScenarioSamples } from './samples.ts';

export const CLIENTS = 24;

/** The clients of each scenario in a closed load. */
export const clientsOf = (scenarios: number) => Math.ceil(CLIENTS / scenarios);

/** Operations a second of each scenario in a closed load, by Little's law, which leaves out the turns of the other side. */
export function throughputsOf({ summary, samples }: LoadResult, turnMs = 0): Map<string, number> {
  if (samples === undefined)
    return new Map([['default', CLIENTS / (summary.times('gate_duration')?.mean ?? Infinity)]]);
  const clients = clientsOf(samples.scenarios.size);
  const entries = [...samples.scenarios].map(([name, { iterations }]) => {
    // The first operations of a turn find the queues empty. They count only where a turn has few others.
    const typical = iterations.filter(({ hasWaited, wallMs }) => !hasWaited || 2 * wallMs > turnMs);
    const wallMs = mean((typical.length > 0 ? typical : iterations).map((each) => each.wallMs));
    return [name, (1000 * clients) / wallMs || 0] as const;
  });
  return new Map(entries);
}

/** The throughput of the scenarios without think time. With think time it would measure the script, not the nodes. */
export function throughputOf(result: LoadResult, load: GateLoad): number | undefined {
  const rates = [...throughputsOf(result, load.turnMs)].filter(([name]) => !pauses(load, name));
  return rates.length === 0 ? undefined : rates.length * geometricMean(rates.map(([, rate]) => rate));
}

export function latenciesOf({ summary, samples }: LoadResult, load: GateLoad): Pick<Trial, 'p50' | 'p95' | 'mean'> {
  if (samples === undefined) {
    const times = summary.times('operation_duration') ?? summary.times('gate_duration');
    return { p50: times?.p50, p95: times?.p95 };
  }
  const all = [...samples.scenarios].map(([name, scenario]) => ({ name, seconds: secondsOf(scenario) }));
  const timed = all.filter(({ seconds }) => seconds.length > 0);
  const pausing = timed.filter(({ name }) => pauses(load, name));
  return {
    p50: geometricMean(timed.map(({ seconds }) => quantile(seconds, 0.5))) || undefined,
    p95: geometricMean(timed.map(({ seconds }) => quantile(seconds, 0.95))) || undefined,
    mean: geometricMean(pausing.map(({ seconds }) => mean(seconds))) || undefined,
  };
}

export function pauses({ scenarios }: GateLoad, name: string): boolean {
  return scenarios?.[name]?.pausingSeconds !== undefined;
}

/** The latencies of the iterations that sent requests to the nodes, in seconds, sorted. */
export function secondsOf({ iterations }: ScenarioSamples): number[] {
  return iterations
    .map(({ latencyMs }) => latencyMs / 1000)
    .filter((seconds) => seconds > 0)
    .sort((a, b) => a - b);
}

/** Gives each scenario the same weight, however slow or frequent it is. NaN for no values. */
function geometricMean(values: readonly number[]): number {
  return Math.exp(mean(values.map(Math.log)));
}

function quantile(sorted: readonly number[], share: number): number {
  const position = share * (sorted.length - 1);
  const below = sorted[Math.floor(position)]!;
  return below + (sorted[Math.ceil(position)]! - below) * (position % 1);
}
