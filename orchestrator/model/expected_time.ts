import type { Scenario } from './scenario.ts';

/** The time that a run needs to start nodes, Prometheus and k6, to judge and to report. Measured on two cores. */
const OVERHEAD_MS = 12_000;

/** Estimates how long the run of a scenario takes. */
export function expectedRunMs({ load, settleMs }: Pick<Scenario, 'load' | 'settleMs'>): number {
  return load.durationMs + settleMs + OVERHEAD_MS;
}
