import type { FaultPlan } from '../../model/scenario.ts';

/** Each injection of a fault, as planned. */
export function plannedWindows(fault: FaultPlan): { readonly atMs: number; readonly healAfterMs: number }[] {
  const { atMs, healAfterMs, repeat } = fault;
  return Array.from({ length: injectionsOf(fault) }, (_, place) => ({
    atMs: atMs + place * (repeat?.everyMs ?? 0),
    healAfterMs,
  }));
}

export function lastHealMs(fault: FaultPlan): number {
  return fault.atMs + (injectionsOf(fault) - 1) * (fault.repeat?.everyMs ?? 0) + fault.healAfterMs;
}

/** The number of times that a fault is injected. */
export function injectionsOf(plan: { readonly repeat?: { readonly count: number } }): number {
  return plan.repeat?.count ?? 1;
}
