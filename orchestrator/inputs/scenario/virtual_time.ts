/** Prepares a scenario for the simulator: it applies the defaults, and shortens the schedule of a sampled run. */
import { PROFILES, plannedOperations } from '../../../loadtests/profiles.ts';
import type { FaultPlan, Scenario, SimulatorPlan } from '../../model/scenario.ts';
import { injectionWindows, lastHealMs } from './fault_times.ts';

export interface SimulatorOptions extends Partial<Omit<SimulatorPlan, 'sampled'>> {
  /** The share of the load that is simulated, in (0, 1]. */
  readonly sample?: number;
}

/** The limit on operations × nodes up to which the exact mode takes at most a few minutes. */
const EXACT_WORK_MAX = 5e6;
const EXACT_NODES_MAX = 200;
/** The time before and after each fault that a sampled run simulates in full. A longer objective `recovery` replaces `AFTER_MS`. */
const BEFORE_MS = 10_000;
const AFTER_MS = 30_000;

export function inVirtualTime(whole: Scenario, options: SimulatorOptions): Scenario {
  const { network = 'region', mode, sample = 1, ...hardware } = options;
  const scenario = sample > 0 && sample < 1 ? sampled(whole, sample) : whole;
  const { profile, ratePerSecond, durationMs } = scenario.load;
  const operations = Object.hasOwn(PROFILES, profile)
    ? plannedOperations({ profile, ratePerSecond, durationSeconds: durationMs / 1000 })
    : 0;
  const isSmall = scenario.nodes <= EXACT_NODES_MAX && operations * scenario.nodes <= EXACT_WORK_MAX;
  return {
    ...scenario,
    simulator: {
      ...hardware,
      network,
      mode: mode ?? (isSmall ? 'exact' : 'scaled'),
      sampled: sample === 1 ? undefined : { share: sample, fullMs: whole.load.durationMs },
    },
  };
}

/**
 * Shortens the schedule. Every fault is kept with the time around it, and each gap between faults is cut to `share`.
 * The load runs its whole profile in the shorter time, so each of its rates still occurs.
 */
function sampled(scenario: Scenario, share: number): Scenario {
  const { faults, load, objectives } = scenario;
  const afterMs = Math.max(AFTER_MS, 1000 * (objectives.recovery?.value ?? 0));
  // Injections stay evenly spaced only if no other fault comes between them.
  const kept = faults
    .flatMap((fault) => keptSpans(fault, faults.length === 1))
    .map(([from, to]) => [Math.max(0, from - BEFORE_MS), to + afterMs] as const)
    .sort((a, b) => a[0] - b[0]);
  const shortened = (atMs: number) => {
    let wholeMs = 0;
    let endMs = 0;
    for (const [from, to] of kept) {
      wholeMs += Math.max(0, Math.min(to, atMs) - Math.max(from, endMs));
      endMs = Math.max(endMs, to);
    }
    return Math.round(wholeMs + share * (atMs - wholeMs));
  };
  return {
    ...scenario,
    load: { ...load, durationMs: Math.ceil(shortened(load.durationMs) / 1000) * 1000 },
    faults: faults.map(({ atMs, after, repeat, ...fault }) => ({
      ...fault,
      atMs: shortened(atMs),
      ...(after && { after: { ...after, waitMs: shortened(atMs) - shortened(atMs - after.waitMs) } }),
      repeat: repeat && { ...repeat, everyMs: shortened(atMs + repeat.everyMs) - shortened(atMs) },
    })),
  };
}

function keptSpans(fault: FaultPlan, isAlone: boolean): (readonly [number, number])[] {
  if (!isAlone) return [[fault.atMs, lastHealMs(fault)]];
  return injectionWindows(fault).map(({ atMs, healAfterMs }) => [atMs, atMs + healAfterMs]);
}
