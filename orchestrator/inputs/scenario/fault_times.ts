import { eventWaitMs } from '../../model/fault_events.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { ROLL_REST_MS } from '../../model/upgrades.ts';

/**
 * Places the faults on the load's clock. A fault with `after` gets its earliest start and the repetition of the fault
 * that it follows. A permanent fault lasts for the rest of the load.
 */
export function onLoadClock(faults: readonly FaultPlan[], loadMs: number): FaultPlan[] {
  const byName = new Map(faults.map((fault) => [fault.name, fault]));
  return faults.map((fault) => {
    const atMs = earliestStart(fault, byName);
    const repeat = fault.repeat === undefined ? repetitionBefore(fault, byName) : undefined;
    return {
      ...fault,
      atMs,
      healAfterMs: fault.isPermanent ? Math.max(0, loadMs - atMs) : fault.healAfterMs,
      ...(repeat && { repeat, after: { ...fault.after!, isEachTime: true as const } }),
    };
  });
}

/** Returns the repetition of the nearest fault that this one follows and that has one. */
function repetitionBefore(fault: FaultPlan, byName: ReadonlyMap<string, FaultPlan>): FaultPlan['repeat'] {
  let link: FaultPlan | undefined = fault;
  for (let steps = 0; link?.after !== undefined && steps < byName.size; steps += 1) {
    link = byName.get(link.after.fault);
    if (link?.repeat !== undefined) return link.repeat;
  }
  return undefined;
}

/**
 * Returns the earliest start of a fault. It is 0 if `after` names an unknown fault or forms a cycle, which the checks
 * report.
 */
function earliestStart(fault: FaultPlan, byName: ReadonlyMap<string, FaultPlan>): number {
  let waitedMs = 0;
  let link: FaultPlan | undefined = fault;
  for (let steps = 0; link !== undefined && steps <= byName.size; steps += 1) {
    if (link.after === undefined) return link.atMs + waitedMs;
    waitedMs += link.after.waitMs;
    link = byName.get(link.after.fault);
    if (link !== undefined) waitedMs += eventWaitMs(link);
    if (link?.roll !== undefined) waitedMs += lastHealMs(link) - link.atMs + ROLL_REST_MS;
  }
  return 0;
}

/**
 * Returns the injections in which `outside` lets an alert fire. Unless it is named, a permanent fault excuses only the
 * recovery.
 */
export function excusingWindows(fault: FaultPlan, outside: string): ReturnType<typeof injectionWindows> {
  return injectionWindows(fault.isPermanent && outside !== fault.name ? { ...fault, healAfterMs: 0 } : fault);
}

/** Returns the planned start and length of each injection of a fault. */
export function injectionWindows(fault: FaultPlan): { readonly atMs: number; readonly healAfterMs: number }[] {
  const { atMs, healAfterMs, roll, repeat = roll } = fault;
  return Array.from({ length: injectionCount(fault) }, (_, place) => ({
    atMs: atMs + eventWaitMs(fault) + place * (repeat?.everyMs ?? 0),
    healAfterMs,
  }));
}

export function lastHealMs(fault: FaultPlan): number {
  const lastDueMs = fault.atMs + (injectionCount(fault) - 1) * ((fault.repeat ?? fault.roll)?.everyMs ?? 0);
  return lastDueMs + (fault.isPermanent ? 0 : eventWaitMs(fault)) + fault.healAfterMs;
}

/** Returns the number of times that a fault is injected. */
export function injectionCount({ roll, repeat = roll }: Pick<FaultPlan, 'repeat' | 'roll'>): number {
  return repeat?.count ?? 1;
}
