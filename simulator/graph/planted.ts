import type { PlantedBug } from '../planted.ts';
import type { GraphVariation } from './types.ts';

export const plantedGraphBugs: readonly PlantedBug<GraphVariation>[] = [
  {
    name: 'acknowledged-before-stored',
    mistake: 'a change is acknowledged before it is on the disk',
    caughtBy: ['durability'],
    seedsMax: 50,
    variation: { acknowledges: 'begun' },
  },
  {
    name: 'never-compared',
    mistake: 'nodes do not compare what they have after a partition',
    caughtBy: ['convergence'],
    seedsMax: 20,
    variation: { compares: false },
  },
  {
    name: 'wall-clock-only',
    mistake: 'changes are ordered by wall clocks alone',
    caughtBy: ['session-order'],
    seedsMax: 50,
    variation: { hears: false },
  },
  {
    name: 'removals-forgotten',
    mistake: 'nodes forget what was removed',
    caughtBy: ['resolution', 'convergence', 'durability'],
    seedsMax: 50,
    variation: { remembers: false },
  },
  {
    name: 'replaced-too-soon',
    mistake: 'a superseded operation is deleted from the disk before its replacement is stored',
    caughtBy: ['durability'],
    seedsMax: 200,
    variation: { keeps: false },
  },
];
