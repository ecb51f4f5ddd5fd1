/** Nodes as processes of this machine, started as the manifest's `start` says. */

import { ABILITIES, each, REAL_MEMBERS } from '../../model/capabilities.ts';
import type { Backend } from '../../run/index.ts';
import { conflictOfNetworks, diskObstacle, isolationObstacle } from './obstacles.ts';
import { Orphan } from './orphan.ts';
import { removeDisksOf } from './own_disks.ts';
import { processSource } from './source.ts';
import { callObstacle } from './watched_calls.ts';

export const processes: Backend = {
  name: 'processes',
  description: "Starts the nodes as processes of this machine, with the manifest's `start`.",
  abilities: { ...each(ABILITIES, true), ...REAL_MEMBERS },
  isDefaultFor: ({ manifest, scenario }) => manifest.start !== undefined && scenario?.simulator === undefined,
  refusal: conflictOfNetworks,
  obstacle: (loaded) => isolationObstacle(loaded) ?? diskObstacle(loaded) ?? callObstacle(loaded),
  prepare: processSource,
  cleanUp: removeDisksOf,
  findKilledRun: async ({ directory, record }) => Orphan.find(directory.path, record),
};
