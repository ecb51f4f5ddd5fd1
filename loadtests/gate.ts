/**
 * Runs any script for `gameday gate`: with the gate's executor, and only during its turns. Two k6 processes, one for each version, take
 * turns by the wall clock. A machine's speed changes from second to second, and short turns give both the same share of that.
 */
import { sleep } from 'k6';
import exec from 'k6/execution';
import { Counter, Trend } from 'k6/metrics';
import type { Options, Scenario } from 'k6/options';

export interface Turns {
  readonly lengthMs: number;
  /** 0 or 1. */
  readonly place: number;
}

type Step = (data?: unknown) => unknown;
type Script = { readonly options?: Options } & Readonly<Record<string, Step | undefined>>;

/** In the rest of a turn the last operations end. */
const STARTING_SHARE = 0.85;

const durations = new Trend('gate_duration', true);
const thrown = new Counter('gate_exceptions');

/** @returns what a k6 script exports */
export function inTurns(script: Script, executor: Scenario, turns?: Turns) {
  const {
    scenarios = {},
    vus,
    duration,
    iterations,
    stages,
    thresholds,
    summaryTrendStats,
    ...others
  } = script.options ?? {};
  const { exec: name = 'default', env } = Object.values(scenarios)[0] ?? {};
  let k6: typeof exec.instance | undefined;
  return {
    options: { ...others, scenarios: { gate: { ...executor, env } } },
    setup: () => script.setup?.(),
    teardown: (data: unknown) => script.teardown?.(data),
    async iteration(data: unknown): Promise<void> {
      const waitMs = turns === undefined ? 0 : untilTurnMs(turns);
      if (waitMs > 0 && executor.executor !== 'shared-iterations') return;
      if (waitMs > 0) sleep(waitMs / 1000);
      k6 ??= exec.instance;
      const begunMs = k6.currentTestRunDuration;
      try {
        await script[name]!(data);
      } catch (error) {
        thrown.add(1);
        throw error;
      } finally {
        const tookMs = k6.currentTestRunDuration - begunMs;
        // The first operations of a turn find the queues empty. They count only where a turn has few others.
        if (waitMs === 0 || 2 * tookMs > turns!.lengthMs) durations.add(tookMs);
      }
    },
  };
}

function untilTurnMs({ lengthMs, place }: Turns): number {
  const sinceMs = (Date.now() + place * lengthMs) % (2 * lengthMs);
  return sinceMs < STARTING_SHARE * lengthMs ? 0 : 2 * lengthMs - sinceMs;
}
