/** Computes when the objectives that a fault states replace those of the scenario. */
import { type FaultRecord, injectionName, type RunRecord } from './record.ts';
import type { Objective, Scenario } from './scenario.ts';
import type { Span } from './verdict.ts';

export interface ObjectiveSpan extends Span {
  /** The name of the injection. */
  readonly fault: string;
  /** Null if the fault suspends the objective. */
  readonly objective: Objective | null;
}

/**
 * The spans in which faults replace the objective `name`, earliest first. Each lasts from the injection until rules no
 * longer see the fault, or until the next fault that states the objective. `to` is infinite while a fault is in force.
 */
export function objectiveSpans(scenario: Scenario, records: readonly FaultRecord[], name: string): ObjectiveSpan[] {
  const recoveryMs = 1000 * (scenario.objectives.recovery?.value ?? 0);
  const injections = records.flatMap((record) => {
    const stated = scenario.faults.find((fault) => fault.name === record.name)?.objectives?.[name];
    return stated === undefined || record.injectedAt === undefined
      ? []
      : [{ record, from: record.injectedAt, objective: stated }];
  });
  injections.sort((a, b) => a.from - b.from);
  return injections.map(({ record, from, objective }) => {
    const { healedAt = Number.POSITIVE_INFINITY, recoveredAt = Number.POSITIVE_INFINITY } = record;
    const endedAt = record.isPermanent ? healedAt : Math.min(recoveredAt, healedAt + recoveryMs);
    const seenUntil = endedAt + (scenario.lookBackMs?.[name] ?? 0);
    const next = injections.find((other) => other.from >= healedAt)?.from ?? Number.POSITIVE_INFINITY;
    return { fault: injectionName(record), objective, from, to: Math.min(seenUntil, next) };
  });
}

/** The objectives that hold at a time. */
export function objectivesAt(
  scenario: Scenario,
  records: readonly FaultRecord[],
  at: number,
  healthy: RunRecord['healthy'] = {},
): Scenario['objectives'] {
  const entries = Object.entries(scenario.objectives).flatMap(([name, usual]) => {
    const span = objectiveSpans(scenario, records, name).findLast(({ from, to }) => from <= at && at < to);
    const objective = span === undefined ? usual : span.objective && absoluteObjective(span.objective, healthy[name]);
    return objective === null ? [] : [[name, objective] as const];
  });
  return Object.fromEntries(entries);
}

/** Turns a multiple of the healthy value into a number. Null if that value is unknown. */
export function absoluteObjective(objective: Objective, healthy: number | undefined): Objective | null {
  const { unit, value, timesHealthy } = objective;
  if (timesHealthy === undefined) return objective;
  return healthy === undefined ? null : { unit, value: timesHealthy * healthy + value };
}
