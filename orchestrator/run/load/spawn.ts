import type { LoadPlan } from '../../model/scenario.ts';
import { onOwnCore } from '../../programs/k6/own_core.ts';
import { Child, type ChildOptions } from '../../programs/process/child.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

/** Starts k6 as a process of the run. @throws LOAD_FAILED */
export async function spawnK6(k6: ChildOptions, { hasOwnCore }: LoadPlan, registry: ProcessRegistry): Promise<Child> {
  return Child.start(hasOwnCore ? await onOwnCore(k6, pidsExceptK6(registry)) : k6, registry);
}

export function pidsExceptK6(registry: ProcessRegistry): number[] {
  return registry.processes.flatMap(({ name, pid }) => (name === 'k6' ? [] : [pid]));
}
