/** Finds the standing clusters and leftover processes known from the working directory, and the one that a command is about. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { findLeftovers, type Leftover, type LeftoverSearch } from '../../programs/process/leftovers.ts';
import { StandingClusters } from '../../standing/index.ts';
import { type Context, commandFor } from './context.ts';
import { type ChosenSystem, manifestHere, oneSystem } from './system_choice.ts';

/** A standing cluster that is running, or whose data are kept. */
export interface ClusterSeen {
  readonly name: string;
  readonly clusters: StandingClusters;
  /** Absent for Gameday's own systems. */
  readonly manifestFile?: string;
}

/**
 * Returns the clusters of the working directory, then those of systems that were used from here. Two may have the same
 * name.
 */
export function clustersSeen({ directories: { data } }: Pick<Context, 'directories'>): ClusterSeen[] {
  const own = [data.own, ...data.others().map((other) => other.data.own)].flatMap(clustersIn);
  // An earlier version kept users' clusters in this folder. Clusters of Gameday's own systems there belong to another project.
  const earlier = clustersIn(data.earlier).filter(({ manifestFile }) => manifestFile !== undefined);
  const seen = new Map(
    [...earlier, ...own.reverse()].map((cluster) => [cluster.manifestFile ?? cluster.name, cluster]),
  );
  return [...seen.values()].reverse();
}

function clustersIn(base: string): ClusterSeen[] {
  const clusters = new StandingClusters(base);
  return clusters.names().map((name) => {
    const recorded = clusters.read(name)?.manifestFile;
    if (recorded === undefined) return { name, clusters };
    // The folder may have been moved since.
    const beside = join(dirname(base), basename(recorded));
    return { name, clusters, manifestFile: existsSync(beside) ? beside : recorded };
  });
}

/** Like `clustersSeen`, plus Gameday's own systems, which may have data from a failed `up`. */
export function allClusters(context: Context): ClusterSeen[] {
  const own = context.systems.names().map((name) => ({ name, clusters: standingClusters(context) }));
  return [...clustersSeen(context), ...own];
}

/** Returns the data directories of the working directory, and of the systems that were used from here. */
export function basesSeen({ directories: { data } }: Pick<Context, 'directories'>): string[] {
  const places = [data, ...data.others().map((other) => other.data)];
  return [...new Set(places.flatMap(({ base, own }) => [base, own]))];
}

/** Returns the processes of killed runs and of all standing clusters. */
export function leftoversSeen(context: Pick<Context, 'directories'>): LeftoverSearch {
  const searches = basesSeen(context).map(findLeftovers);
  const standing = clustersSeen(context).filter(({ name, clusters }) => clusters.running(name).length > 0);
  const leftovers = [...searches.flatMap((search) => search.leftovers), ...standing.flatMap(leftoversOf)];
  const alive = searches.flatMap((search) => search.alive);
  return {
    leftovers: [...new Map(leftovers.map((leftover) => [leftover.pid, leftover])).values()],
    alive: [...new Map(alive.map((run) => [run.runId, run])).values()],
  };
}

export function leftoversOf({ name, clusters }: ClusterSeen): Leftover[] {
  return findLeftovers(clusters.baseOf(name)).leftovers.filter(({ runId }) => runId === `up-${name}`);
}

/** Returns the clusters that `up` has started for the chosen systems. */
export function standingClusters({ directories: { data }, systems: { manifestFile } }: Context): StandingClusters {
  return new StandingClusters(data.own, manifestFile === undefined ? undefined : { base: data.earlier, manifestFile });
}

/**
 * Returns the system that was named, else that of the manifest here, else the only one that is up.
 * @throws USAGE if there is none, or more than one
 */
export async function standingSystem(context: Context, word: string | undefined): Promise<ChosenSystem> {
  if (word !== undefined) return oneSystem(context, word);
  const here = manifestHere(context);
  const up = clustersSeen(context).filter(({ name, clusters }) => clusters.running(name).length > 0);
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
  const seen = clustersSeen(context).map(({ name, clusters, manifestFile }) => ({
    name,
    clusters,
    word: manifestFile ?? name,
  }));
  const here = manifestHere(context);
  if (here !== undefined) {
    const others = seen.filter(({ name, clusters, word }) => word !== here && clusters.running(name).length > 0);
    return [here, ...others.map(({ word }) => word)];
  }
  const own = context.systems.names().map((name) => ({ name, word: name }));
  const words = new Map([...own, ...seen].map(({ name, word }) => [word, name]));
  return [...words].sort(([, a], [, b]) => (a < b ? -1 : 1)).map(([word]) => word);
}
