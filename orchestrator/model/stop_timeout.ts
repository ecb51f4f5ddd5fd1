/** How long the processes of a node may take to end after SIGTERM. */
import type { SystemManifest } from '../../kit/system.ts';

/** For processes that have outlived their node's command, before the node starts again. */
export const REMAINS_GRACE_MS = 5000;
/** As in Kubernetes. */
const STOP_SECONDS = 30;

/** How long a node may take to end after SIGTERM, before a fault kills it. */
export function stopTimeoutMs({ stopWithinSeconds = STOP_SECONDS }: SystemManifest): number {
  return stopWithinSeconds * 1000;
}
