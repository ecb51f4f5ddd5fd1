/** How long the processes of a node may take to end after SIGTERM. */
import type { SystemManifest } from '../../api/system.ts';

/** How long to wait for processes that outlive their node's main process, before the node is started again. */
export const REMAINS_GRACE_MS = 5000;
/** The default for `stopWithinSeconds`, which is also Kubernetes' default grace period. */
const STOP_SECONDS = 30;

/** How long a node may take to end after SIGTERM, before a fault kills it. */
export function stopTimeoutMs({ stopWithinSeconds = STOP_SECONDS }: SystemManifest): number {
  return stopWithinSeconds * 1000;
}
