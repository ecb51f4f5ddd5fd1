/** Keeps `gameday watch` working for a run in a network namespace, whose nodes no other process can reach. */

import type { RunContext } from '../../context/run_context.ts';
import { serveStatuses } from '../../members/node_statuses.ts';
import type { ClusterDriver } from '../../run/index.ts';

/** Runs `gather` with a driver that also serves the statuses of its nodes. */
export async function watchable(
  { options, journal }: RunContext,
  driver: ClusterDriver,
  gather: (driver: ClusterDriver) => Promise<void>,
): Promise<void> {
  let server: Awaited<ReturnType<typeof serveStatuses>> | undefined;
  const start: ClusterDriver['start'] = async (...given) => {
    const cluster = await driver.start(...given);
    try {
      server = await serveStatuses(cluster.nodes, Object.keys(options.loaded.manifest.roles ?? {}));
      journal.update({ nodeStatusUrl: server.url });
      options.emit({ type: 'nodeStatus', url: server.url });
    } catch (error) {
      await cluster.stop(0);
      throw error;
    }
    return cluster;
  };
  try {
    await gather({ ...driver, start });
  } finally {
    server?.stop();
  }
}
