/** The driver of nodes that are already running. */
import type { SystemManifest } from '../../../api/system.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import type { ClusterDriver } from '../../run/index.ts';
import { connectElsewhere } from './cluster.ts';

/** Drives the nodes through the hooks in the manifest's `elsewhere`. */
export function hookDriver(manifest: SystemManifest): ClusterDriver {
  return {
    tools: systemTools(manifest),
    start: connectElsewhere,
  };
}
