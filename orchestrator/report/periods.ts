/** The parts of a run for which the report shows throughput and latency: each fault, or each step of a rising load. */
import { PROFILES, rateAt } from '../../loadtests/profiles.ts';
import { formatOffset } from '../model/format.ts';
import { injectionName, loadedMs, type RunRecord } from '../model/record.ts';
import type { Span } from '../model/verdict.ts';

export type NamedSpan = Span & { readonly name: string };

const RISING = ['breakpoint', 'stress', 'spike'];
const STEPS = 10;
/** The number of moments at which the profile is asked for its rate. */
const RATE_SAMPLES = 2000;

export function isRising({ scenario }: RunRecord): boolean {
  return RISING.includes(scenario.load.profile);
}

/** When k6 ended, by itself or because the run was cut short. Undefined while it runs. */
export function loadEnd({ load, phases }: RunRecord): number | undefined {
  return load?.to ?? phases.find(({ name }) => name === 'loading')?.to;
}

/** The time in which operations were started. It is shorter than planned if the run was cut short. */
export function loadSpan(record: RunRecord): Span | undefined {
  const { load, scenario } = record;
  const to = loadEnd(record);
  if (load === null || to === undefined) return undefined;
  if (scenario.load.closed !== undefined) return { from: load.from, to };
  const overMs = Math.max(0, loadedMs(record, to) - scenario.load.durationMs);
  return { from: load.from, to: to - overMs };
}

/** Returns the periods of a run. There are none if its load is steady and no fault was injected. */
export function splitIntoPeriods(record: RunRecord): NamedSpan[] {
  const load = loadSpan(record);
  if (load === undefined) return [];
  return isRising(record) ? steps(load) : faults(record, load);
}

function steps({ from, to }: Span): NamedSpan[] {
  const stepMs = Math.floor((to - from) / STEPS);
  return Array.from({ length: STEPS }, (_, step) => ({
    name: formatOffset(step * stepMs),
    from: from + step * stepMs,
    to: from + (step + 1) * stepMs,
  }));
}

function faults(record: RunRecord, load: Span): NamedSpan[] {
  const spans = record.faults
    .flatMap(({ injectedAt, healedAt = load.to, ...fault }) =>
      injectedAt === undefined || injectedAt >= load.to
        ? []
        : [{ name: injectionName(fault), from: Math.round(injectedAt), to: Math.round(Math.min(healedAt, load.to)) }],
    )
    .sort((a, b) => a.from - b.from);
  if (spans.length === 0) return [];
  return [
    { name: 'before the faults', from: load.from, to: spans[0]!.from },
    ...spans,
    { name: 'after the faults', from: Math.max(...spans.map(({ to }) => to)), to: load.to },
  ];
}

/** The mean rate that the profile asks for in a span. NaN for a load without a rate. */
export function offeredIn(record: RunRecord, { from, to }: Span): number {
  if (!Object.hasOwn(PROFILES, record.scenario.load.profile)) return Number.NaN;
  const [first, last] = [loadedMs(record, from), loadedMs(record, to)];
  let sum = 0;
  for (let sample = 0; sample < RATE_SAMPLES; sample += 1)
    sum += offeredAt(record, first + ((sample + 0.5) * (last - first)) / RATE_SAMPLES);
  return sum / RATE_SAMPLES;
}

/** Each k6 process of a chain runs the profile over its own time. */
function offeredAt({ scenario, simulated, load }: RunRecord, atMs: number): number {
  const { profile, ratePerSecond, durationMs, segmentMs = durationMs, spikes } = scenario.load;
  const processMs = simulated === undefined ? segmentMs : durationMs;
  let segment = 0;
  let startMs = 0;
  for (; (segment + 1) * processMs < durationMs; segment += 1) {
    // A profile may end early.
    const endedMs = (load!.segmentEnds?.[segment] ?? Number.POSITIVE_INFINITY) - load!.from;
    const nextMs = Math.min(startMs + processMs, endedMs);
    if (atMs < nextMs) break;
    startMs = nextMs;
  }
  const durationSeconds = Math.min(processMs, durationMs - segment * processMs) / 1000;
  const left = spikes?.map((spike) => ({ ...spike, atMs: spike.atMs - startMs }));
  return rateAt({ profile, ratePerSecond, durationSeconds, segment, spikes: left }, (atMs - startMs) / 1000);
}
