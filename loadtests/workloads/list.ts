/** The ready-made workloads, for systems whose manifest has `connect`. */
import { listAppend } from './kinds/list_append.ts';
import { log } from './kinds/log.ts';
import { queue } from './kinds/queue.ts';
import { register } from './kinds/register.ts';
import { set } from './kinds/set.ts';
import type { Workload } from './workload.ts';

export const WORKLOADS: readonly Workload[] = [register, set, log, queue, listAppend];

export function workloadNamed(name: string | undefined): Workload | undefined {
  return WORKLOADS.find((workload) => workload.name === name);
}
