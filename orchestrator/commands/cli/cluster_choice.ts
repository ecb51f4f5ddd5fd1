/** Chooses the standing cluster that a command is about. */
import { GamedayError } from '../../model/error.ts';
import { type ClusterSeen, clustersRunning, clustersSeen, standingClusters } from './clusters_seen.ts';
import { type Context, commandFor } from './context.ts';
import { type ChosenSystem, manifestHere, oneSystem } from './system_choice.ts';

/**
 * Returns the system that was named, else that of the manifest here, else the only one that is up.
 * @throws USAGE if there is none, or more than one
 */
export async function standingSystem(context: Context, word: string | undefined): Promise<ChosenSystem> {
  if (word !== undefined) return oneSystem(context, word);
  const here = manifestHere(context);
  const up = clustersRunning(context);
  if (here !== undefined) {
    const chosen = await oneSystem(context, here);
    // Choose another running system only if the one in this folder is not running.
    if (up.length !== 1 || standingClusters(chosen.context).running(chosen.name).length > 0) return chosen;
  }
  if (up.length > 1)
    throw new GamedayError(
      'USAGE',
      `name one of the systems that are running: ${up.map(({ name }) => name).join(', ')}`,
    );
  const names = context.systems.names();
  if (up.length === 0 && names.length > 1)
    throw new GamedayError('USAGE', `no system is running: start one with \`${commandFor(context, 'up', names[0]!)}\``);
  const [{ name, manifestFile } = { name: names[0]!, manifestFile: undefined }] = up;
  return oneSystem(context, manifestFile ?? name);
}

/** Finds a system's cluster. A running cluster is found by its name even if its manifest is broken or gone. */
export async function clusterNamed(context: Context, word: string): Promise<ClusterSeen> {
  try {
    const { context: chosen, name } = await oneSystem(context, word);
    return { name, clusters: standingClusters(chosen) };
  } catch (error) {
    const seen = clustersSeen(context).find(({ name }) => name === word);
    if (seen === undefined) throw error;
    return seen;
  }
}

/**
 * Returns the systems that `status` lists, as arguments for `oneSystem`. In a manifest's folder these are its system
 * and all running ones. Elsewhere they are all known systems.
 */
export function systemsSeen(context: Context): string[] {
  const wordOf = ({ name, manifestFile }: Omit<ClusterSeen, 'clusters'>) => manifestFile ?? name;
  const here = manifestHere(context);
  if (here !== undefined) return [...new Set([here, ...clustersRunning(context).map(wordOf)])];
  const own = context.systems.names().map((name) => ({ name }));
  const words = new Map([...own, ...clustersSeen(context)].map((each) => [wordOf(each), each.name]));
  return [...words].sort(([, a], [, b]) => (a < b ? -1 : 1)).map(([word]) => word);
}
