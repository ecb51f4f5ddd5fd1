/** Finds the running cluster that a command is about, and words the hints for clusters and nodes that are down. */

import type { SystemManifest } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { groupsOf } from '../../model/groups.ts';
import { canChange } from '../../model/membership.ts';
import type { StandingCluster } from '../../standing/index.ts';
import { standingSystem } from '../cli/cluster_choice.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor } from '../cli/context.ts';
import type { ChosenSystem } from '../cli/system_choice.ts';

export interface RunningCluster extends ChosenSystem {
  readonly manifest: SystemManifest;
  readonly standing: StandingCluster;
  /** Base URLs of the nodes. */
  readonly urls: readonly string[];
}

/**
 * @param word a system's name or the path of its manifest; without it, the system that is running
 * @throws USAGE when the system is not running
 */
export async function runningCluster(command: Context, word: string | undefined): Promise<RunningCluster> {
  const { context, name } = await standingSystem(command, word);
  const clusters = standingClusters(context);
  if (clusters.running(name).length === 0) throw notRunningError(context, name);
  const standing = clusters.read(name)!;
  const manifest = await context.systems.manifest(name);
  return { context, name, manifest, standing, urls: standing.nodes.map(({ url }) => url) };
}

/** @param flags the flags that `up` should be given */
export function notRunningError(context: Context, name: string, flags = ''): GamedayError {
  return new GamedayError(
    'USAGE',
    `${name} is not running: start it with \`${commandFor(context, 'up', name, flags)}\``,
  );
}

/** A line on how to replace a damaged node, or no line if the manifest cannot replace one. */
export function replacementHint(context: Context, manifest: SystemManifest, node: number): string[] {
  const { name } = manifest;
  if (groupsOf(manifest).some((group) => group.takesLoad && !canChange('replace', group))) return [];
  return [`if its data is damaged, replace it with \`${commandFor(context, 'up', name, `--replace ${node}`)}\``];
}
