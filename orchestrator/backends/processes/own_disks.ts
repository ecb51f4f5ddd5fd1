/** Whether the nodes of a run get disks of their own, and whether this machine can make them. */

import { join } from 'node:path';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import { faultOfOwnDisks } from '../../model/fault_kinds.ts';
import { RUN_FILES } from '../../model/record.ts';
import { diskBytes, removeLeftDisks } from '../../programs/disk/node_disks.ts';
import { isInOwn } from '../../programs/namespaces/own.ts';
import type { StoredRun } from '../../run/index.ts';
import { diskObstacle } from './obstacles.ts';

/**
 * The size of each node's disk. Undefined if the scenario needs none.
 * @throws FAULT_UNAVAILABLE if this machine cannot make them
 */
export function ownDiskBytes(loaded: LoadedScenario): number | undefined {
  if (faultOfOwnDisks(loaded.scenario.faults, loaded.manifest) === undefined) return undefined;
  const obstacle = diskObstacle(loaded);
  if (obstacle !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', obstacle);
  return diskBytes(process.env);
}

/** Throws unless mounts are private to this command. Elsewhere they would outlive a kill, and other namespaces would copy them. */
export function assertOwnMounts(): void {
  if (!isInOwn('mount'))
    throw new GamedayError(
      'USAGE',
      'its nodes need disks of their own, which only `run`, `start`, `drill` and `search` create',
    );
}

export function removeDisksOf({ directory }: StoredRun): Promise<string | undefined> {
  return removeLeftDisks(join(directory.path, RUN_FILES.nodes));
}
