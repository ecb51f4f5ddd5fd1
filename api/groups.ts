/** Groups: the nodes of a cluster that has several kinds, such as brokers and controllers. */

import type { SystemManifest, SystemMetrics } from './system.ts';

/** A group with its defaults filled in. The fields mean what they mean in `SystemManifest`. */
export interface NodeGroup
  extends Pick<
    SystemManifest,
    'nodes' | 'ports' | 'start' | 'setUp' | 'setUpCluster' | 'sidecars' | 'connect' | 'membership' | 'paths'
  > {
  /** Whether its members are the nodes that get the load, and that the checkers read. */
  readonly takesLoad: boolean;
  readonly metrics?: Pick<SystemMetrics, 'path' | 'port' | 'job'>;
}
