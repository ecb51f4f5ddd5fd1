/** The driver of nodes that are already running. */
import type { ClusterPlan, SystemManifest } from '../../../api/system.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import { Bridge } from '../../members/bridge/bridge.ts';
import type { ClusterOptions } from '../../members/types.ts';
import type { ClusterDriver } from '../../run/index.ts';
import { storedSecret } from '../stored_secret.ts';
import { connectElsewhere } from './cluster.ts';
import { disconnection } from './disconnection.ts';

/** Drives the nodes through the hooks in the manifest's `elsewhere`. */
export function hookDriver(manifest: SystemManifest): ClusterDriver {
  return {
    tools: systemTools(manifest),
    start: (options) => connectElsewhere(options, (nodes) => startBridge(options, nodes)),
    faults: () => (manifest.elsewhere?.disconnect === undefined ? {} : { partition: disconnection }),
  };
}

/** Starts the bridge to nodes that are no processes of the run, if the manifest has `connect`. */
export function startBridge(options: ClusterOptions, nodes: ClusterPlan['nodes']): Promise<Bridge | undefined> {
  const { dataDirectory: sharedDirectory, tools = {}, parameters, programFolders } = options;
  const secret = storedSecret(sharedDirectory);
  return Bridge.start(options, { sharedDirectory, secret, tools, parameters, programFolders, nodes });
}
