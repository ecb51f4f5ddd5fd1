/** Prepares the pods that a scenario strikes. All others run as they are written. */

import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { NAMESPACE_FAULTS } from '../../model/isolation.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Slot } from './slots.ts';
import { GAMEDAY, GATE } from './types.ts';

/** The faults that send signals from the sidecar. */
export const SIGNAL_FAULTS: readonly FaultKind[] = ['kill', 'pause'];
/** The faults that keep a new pod from starting. */
const HOLDING_FAULTS: readonly FaultKind[] = ['restart'];

/** Returns the workloads that a fault of these kinds may strike. */
export function struckWorkloads({ faults }: Scenario, kinds: readonly FaultKind[], slots: readonly Slot[]): string[] {
  const addressed = [...slots.keys()].filter((position) => slots[position]!.place !== undefined);
  const positions = faults
    .filter(({ kind }) => kinds.includes(kind))
    .flatMap(({ containers, candidates }) => containers ?? candidates ?? addressed);
  return [...new Set(positions.map((position) => slots[position]!.workload))];
}

export function hasNetworkFaults({ faults }: Scenario): boolean {
  return faults.some(({ kind }) => NAMESPACE_FAULTS.includes(kind));
}

/** Changes the pods of one workload. `image` needs only `sh`. */
export function equip(pod: PodSpec, workload: string, scenario: Scenario, slots: readonly Slot[], image: string): void {
  const isStruck = (kinds: readonly FaultKind[]) => struckWorkloads(scenario, kinds, slots).includes(workload);
  if (isStruck(HOLDING_FAULTS)) pod.schedulingGates = [...(pod.schedulingGates ?? []), { name: GATE }];
  // Process 1 ignores signals from its own namespace, so the program must not be process 1.
  if (isStruck(SIGNAL_FAULTS)) pod.shareProcessNamespace = true;
  if (!isStruck(SIGNAL_FAULTS) && !hasNetworkFaults(scenario)) return;
  const sidecar = {
    name: GAMEDAY,
    image,
    restartPolicy: 'Always',
    command: ['sh', '-c', 'trap exit TERM; sleep 2147483647 & wait'],
    // A quota may demand a request and a limit. The link filter holds up to 100 MB of packets.
    resources: { requests: { cpu: '10m', memory: '8Mi' }, limits: { cpu: '1', memory: '256Mi' } },
    securityContext: rightsIn(pod, hasNetworkFaults(scenario)),
  };
  pod.initContainers = [sidecar, ...(pod.initContainers ?? [])];
}

/** The sidecar is root only if it has to be, since the security level `restricted` forbids that. */
function rightsIn(pod: PodSpec, filtersPackets: boolean): Container['securityContext'] {
  const lasting = [...pod.containers, ...(pod.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy)];
  const users = new Set(lasting.map((each) => each.securityContext?.runAsUser ?? pod.securityContext?.runAsUser));
  const [user] = users.size === 1 && !filtersPackets ? users : [];
  const common = { allowPrivilegeEscalation: false, seccompProfile: { type: 'RuntimeDefault' } };
  if (user) return { ...common, runAsUser: user, runAsNonRoot: true, capabilities: { drop: ['ALL'] } };
  const add = filtersPackets ? ['KILL', 'NET_ADMIN', 'NET_RAW'] : ['KILL'];
  return { ...common, runAsUser: 0, runAsNonRoot: false, capabilities: { drop: ['ALL'], add } };
}
