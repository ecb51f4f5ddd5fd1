/** One injector for each row of `model/fault_kinds.ts`. The type checker names a row that has none. */

import type { SystemManifest } from '../../api/system.ts';
import { missingFor } from '../inputs/scenario/fault_support.ts';
import type { Cluster } from '../members/types.ts';
import { familyOf } from '../model/fault_kinds.ts';
import { hasLinks } from '../model/links.ts';
import { stopTimeoutMs } from '../model/stop_timeout.ts';
import { atCrashPoints } from './calls/crash_point.ts';
import { ioError } from './calls/io_error.ts';
import { corruptFile } from './corrupt_file.ts';
import { deploy } from './deploy.ts';
import { diskFaults } from './disk.ts';
import { execFault } from './exec.ts';
import { failover } from './failover.ts';
import { httpFault } from './http.ts';
import { type MembershipOptions, membershipFaults } from './membership.ts';
import { type Silencers, silence } from './monitoring.ts';
import { networkFaults } from './network/faults.ts';
import { NodeFaultState, nodeFaults } from './node_faults.ts';
import { injectWithEffect, processFaults } from './process.ts';
import { type RolloutOptions, rollingRestart } from './rollout.ts';
import { shortageFaults } from './shortage.ts';
import { type Pressure, spike } from './spike.ts';
import { supervised } from './supervised.ts';
import type { Fault, Faults } from './types.ts';

export interface FaultsOptions {
  readonly manifest: SystemManifest;
  readonly cluster?: Pick<Cluster, 'all'> & Partial<Cluster>;
  /** Undefined if the cluster is not part of a run. */
  readonly silencers?: Silencers;
  readonly pressure?: () => Promise<Pressure | undefined>;
  /** Whether the nodes were started with a token for their fault endpoints. */
  readonly hasFaultEndpoints: boolean;
  /** Whether each node's data lie on a disk of its own. */
  readonly hasOwnDisks?: boolean;
  /** The faults that earlier commands left in force on the nodes. */
  readonly nodeState?: NodeFaultState;
  readonly membership?: MembershipOptions;
  readonly rollout?: RolloutOptions;
  /** The advice to show if the links or the nodes were not set up for faults. */
  readonly remedy: { readonly links: string; readonly nodes: string };
}

/** The fault `operate` runs an operator's procedure on a running node. There is nothing to heal. */
const operate: Fault = {
  kind: 'operate',
  available: () => true,
  inject: (strike) =>
    injectWithEffect(strike, 'the system accepted the operation', async (node) => {
      const { as } = strike.parameters;
      if (as === undefined) throw new Error('`as` is missing: the name of an operation');
      await node.operate(as);
      return async () => {};
    }),
};

export function createFaults({
  manifest,
  cluster,
  silencers,
  pressure,
  hasFaultEndpoints,
  hasOwnDisks = false,
  membership,
  rollout,
  remedy,
  nodeState = new NodeFaultState(),
}: FaultsOptions): Faults {
  const { name } = manifest;
  const withoutLinks = `only in scenarios, whose nodes get network namespaces: ${name} has no \`links\` for proxies`;
  const ofProcesses = processFaults(nodeState, stopTimeoutMs(manifest));
  const ofDisks = diskFaults(
    nodeState,
    hasOwnDisks,
    cluster?.all.some(({ member }) => member?.fillVolumes),
  );
  const ofNodes = nodeFaults({
    nodeState,
    available: (kind) => {
      const missing = missingFor(kind, manifest);
      if (missing !== undefined) return `${name} does not support it: its manifest has no ${missing}`;
      return hasFaultEndpoints ? true : remedy.nodes;
    },
  });
  return {
    ...ofProcesses,
    failover: failover(cluster?.moves, nodeState),
    operate,
    ...membershipFaults(membership),
    http: httpFault(cluster),
    ...shortageFaults(nodeState),
    exec: execFault(),
    deploy: deploy(ofProcesses.restart, rollout),
    rollout: supervised('rollout', cluster?.workloads, rollout),
    evict: supervised('evict', cluster?.workloads, rollout),
    restart: rollout?.restartsInTurns ? rollingRestart(ofProcesses.restart, rollout) : ofProcesses.restart,
    spike: spike(pressure),
    silence: silence(silencers),
    ...networkFaults(cluster?.network ?? (hasLinks(manifest) ? remedy.links : withoutLinks), cluster?.all.length ?? 0),
    ...ofNodes,
    ...ofDisks,
    disk_full: familyOf('disk_full', manifest) === 'node' ? ofNodes.disk_full : ofDisks.disk_full,
    corrupt_file: corruptFile(nodeState),
    kill: atCrashPoints(ofProcesses.kill, nodeState),
    power_failure: atCrashPoints(ofDisks.power_failure, nodeState),
    io_error: ioError(nodeState),
  };
}
