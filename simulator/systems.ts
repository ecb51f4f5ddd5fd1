import { avalancheSystem } from './avalanche/system.ts';
import { counterSystem } from './counter/system.ts';
import { graphSystem } from './graph/system.ts';
import { kvSystem } from './kv/system.ts';
import type { SimulatedSystem } from './simulated_system.ts';

export type { SimulatedSystem };

const SYSTEMS: readonly SimulatedSystem[] = [kvSystem, counterSystem, graphSystem, avalancheSystem];

export const simulatedSystemNames: readonly string[] = SYSTEMS.map(({ name }) => name);

/** @throws RangeError when no system has this name */
export function simulatedSystem(name: string): SimulatedSystem {
  const system = SYSTEMS.find((candidate) => candidate.name === name);
  if (system === undefined) throw new RangeError(`no simulated system "${name}": expected ${simulatedSystemNames}`);
  return system;
}
