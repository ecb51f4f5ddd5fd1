/** A standing cluster whose data lie in a folder that a system's own command chooses. */
import { join } from 'node:path';
import { assignPorts, StandingNodes } from '../../standing/index.ts';
import { type Context, note } from '../cli/context.ts';
import { readyText } from '../cli/terminal.ts';

export interface OwnCluster {
  readonly system: string;
  /** The cluster's name among all standing clusters. */
  readonly name: string;
  /** The absolute path of the folder for the nodes' data and for `logs/`. */
  readonly dataDirectory: string;
  readonly count: number;
  /** The first port of node 0. */
  readonly firstPort: number;
  /** See `StandingNodesOptions.findHolder`. */
  readonly findHolder?: (dataDirectory: string) => number | undefined;
}

/** Takes control of the cluster's running nodes. It starts and writes nothing. */
export async function openCluster(context: Context, cluster: OwnCluster): Promise<StandingNodes> {
  const { systems, directories } = context;
  const manifest = await systems.manifest(cluster.system);
  return new StandingNodes({
    ...cluster,
    manifest,
    home: systems.home,
    directory: join(directories.base, 'up', cluster.name),
    logDirectory: join(cluster.dataDirectory, 'logs'),
    ports: assignPorts(manifest, cluster.count, cluster.firstPort),
    onReady: (ready, total) => note(context, readyText(ready, total)),
  });
}
