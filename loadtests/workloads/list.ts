/** The ready-made workloads, for systems whose manifest has `connect`. The orchestrator imports only this file of them. */
import { bank } from './kinds/bank.ts';
import { listAppend } from './kinds/list_append.ts';
import { log } from './kinds/log.ts';
import { queue } from './kinds/queue.ts';
import { register } from './kinds/register.ts';
import { set } from './kinds/set.ts';
import type { Workload } from './workload.ts';

export { choicesOf, isOffered, kindNamed, kindsOffered, type Mix, ownMix, WAYS } from './mix.ts';
export { isReaderProcess, readerRate } from './reader_plan.ts';
export type { Workload };

export const WORKLOADS: readonly Workload[] = [register, set, log, queue, listAppend, bank];

export function workloadNamed(name: string | undefined): Workload | undefined {
  return WORKLOADS.find((workload) => workload.name === name);
}
