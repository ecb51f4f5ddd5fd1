/** The values of the parameters that the upgrades of a scenario give its nodes. */
import type { ParameterValues } from '../../api/system.ts';
import type { Program } from '../../tools/programs/types.ts';
import type { FaultPlan, Scenario } from './scenario.ts';

/** After a step of an upgrade, clients use the cluster for at least this long before the next one. */
export const ROLL_REST_MS = 1000;

/** Values that an upgrade may give a node, with the programs that the manifest names for them. */
export interface NodeVersion {
  readonly parameters: ParameterValues;
  readonly programs: readonly Program[];
}

/** A node that an upgrade has moved. */
export interface UpgradedNode {
  /** Its name, such as `node 0`. */
  readonly node: string;
  /** What differs from before, such as `runs etcd 3.7.5 instead of etcd 3.6.18`. */
  readonly change: string;
}

/** Returns the faults that roll, in the order in which they take their turns. */
export function rollsInOrder(faults: readonly FaultPlan[]): FaultPlan[] {
  return faults.filter(({ roll }) => roll !== undefined).sort((one, other) => one.atMs - other.atMs);
}

/** Whether the values include all of `wanted`. */
export function hasValues(values: ParameterValues, wanted: ParameterValues): boolean {
  return Object.entries(wanted).every(([name, value]) => values[name] === value);
}

/**
 * Returns each upgrade that has `to`, with the values that its nodes may have before and after it. A target such as `leader` is
 * known only during the run, so any node may have missed an earlier upgrade.
 */
export function upgradeTransitions({ faults, parameters = {} }: Pick<Scenario, 'faults' | 'parameters'>) {
  let possible = [parameters];
  return rollsInOrder(faults).flatMap((fault) => {
    const { to } = fault.parameters;
    if (to === undefined) return [];
    const before = possible;
    const after = distinct(before.map((values) => ({ ...values, ...to })));
    possible = distinct([...before, ...after]);
    return { fault, to, before, after };
  });
}

/** Returns all values that a node may have after an upgrade. */
export function upgradedValues(scenario: Pick<Scenario, 'faults' | 'parameters'>): ParameterValues[] {
  return distinct(upgradeTransitions(scenario).flatMap(({ after }) => after));
}

function distinct(all: readonly ParameterValues[]): ParameterValues[] {
  return all.filter((values, place) => all.findIndex((other) => hasValues(other, values)) === place);
}
