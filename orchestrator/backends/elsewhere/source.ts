/** The driver of nodes that are already running. */
import type { SystemManifest } from '../../../api/system.ts';
import { systemTools } from '../../inputs/index.ts';
import type { ClusterDriver, NodeClient } from '../../run/index.ts';
import { Bridge } from '../../run/index.ts';
import { storedSecret } from '../stored_secret.ts';
import { connectElsewhere } from './cluster.ts';
import { disconnection } from './disconnection.ts';

/** Drives the nodes through the hooks in the manifest's `elsewhere`. */
export function hookDriver(manifest: SystemManifest, clients?: readonly NodeClient[]): ClusterDriver {
  return {
    tools: systemTools(manifest),
    start: (options) => {
      const { dataDirectory: sharedDirectory, tools = {}, parameters, programFolders } = options;
      const plan = { sharedDirectory, secret: storedSecret(sharedDirectory), tools, parameters, programFolders };
      return connectElsewhere(options, (nodes) => Bridge.start(options, { ...plan, nodes }), clients);
    },
    faults: () => (manifest.elsewhere?.disconnect === undefined ? {} : { partition: disconnection }),
  };
}
