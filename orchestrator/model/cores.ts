import { counted } from '../../basics/counted.ts';
import type { RunRecord } from './record.ts';

/** The backends whose nodes share this machine with k6 and Prometheus. */
const LOCAL_BACKENDS = ['processes', 'compose'];

/** Says that the machine has fewer cores than the scenario needs; undefined if it has enough. */
export function lackOfCores(record: RunRecord): string | undefined {
  const needed = record.scenario.cores;
  if (needed === undefined) return undefined;
  const { cpus, cores = cpus } = record.runtime;
  if (needed <= cores || !LOCAL_BACKENDS.includes(record.backend)) return undefined;
  return `the scenario needs ${counted(needed, 'core')}, and this machine has ${cores}`;
}
