/** Finds the standing clusters and leftover processes that are known from the working directory. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { findLeftovers, type Leftover, type LeftoverSearch } from '../../programs/process/leftovers.ts';
import { StandingClusters } from '../../standing/index.ts';
import type { Context } from './context.ts';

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

export function clustersRunning(context: Pick<Context, 'directories'>): ClusterSeen[] {
  return clustersSeen(context).filter(({ name, clusters }) => clusters.running(name).length > 0);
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
  const standing = clustersRunning(context);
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
