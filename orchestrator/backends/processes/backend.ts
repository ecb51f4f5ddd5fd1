/** Nodes as processes of this machine, started as the manifest's `start` says. */

import { FAULT_KINDS } from '../../model/fault_kinds.ts';
import { type Backend, LIVE_FEATURES } from '../../run/index.ts';
import { diskObstacle, isolationObstacle } from './obstacles.ts';
import { Orphan } from './orphan.ts';
import { removeDisksOf } from './own_disks.ts';
import { processSource } from './source.ts';
import { callObstacle } from './watched_calls.ts';

export const processes: Backend = {
  name: 'processes',
  description: "Starts the nodes as processes of this machine, with the manifest's `start`.",
  features: [...LIVE_FEATURES, 'calls'],
  // The injectors of `faults/` are written for local processes.
  faults: FAULT_KINDS,
  isDefaultFor: ({ manifest, scenario }) => manifest.start !== undefined && scenario.simulator === undefined,
  obstacle: (loaded) => isolationObstacle(loaded) ?? diskObstacle(loaded) ?? callObstacle(loaded),
  prepare: processSource,
  cleanUp: removeDisksOf,
  findKilledRun: async ({ directory, record }) => Orphan.find(directory.path, record),
};
