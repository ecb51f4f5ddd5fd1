/** A fault of the network as NetworkChaos of Chaos Mesh. Only traffic between the given pods suffers, not that of clients and Prometheus. */
import { groupBy } from '../../../basics/group_by.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { FaultParameters } from '../../model/scenario.ts';

export const CHAOS_MESH = 'chaos-mesh.org';

/** The burst and the queue of a bandwidth limit: one large packet, and about the buffer of a router. */
const BURST_BYTES = 10_000;
const QUEUE_BYTES = 1_000_000;

const ACTIONS = {
  partition: () => ({ action: 'partition' }),
  latency: ({ delayMs = 0, jitterMs = 0 }) => ({
    action: 'delay',
    delay: { latency: `${delayMs}ms`, jitter: `${jitterMs}ms` },
  }),
  // `bps` is bytes a second, as in tc.
  bandwidth: ({ bytesPerSecond = 1 }) => ({
    action: 'bandwidth',
    bandwidth: { rate: `${Math.ceil(bytesPerSecond)}bps`, buffer: BURST_BYTES, limit: QUEUE_BYTES },
  }),
  packet_loss: ({ probability = 1 }) => ({
    action: 'loss',
    loss: { loss: String(Number((probability * 100).toFixed(4))) },
  }),
} satisfies Partial<Record<FaultKind, (parameters: FaultParameters) => object>>;

export type NetworkChaosKind = keyof typeof ACTIONS;
export const NETWORK_CHAOS_KINDS = Object.keys(ACTIONS) as NetworkChaosKind[];

export function isNetworkChaos(kind: FaultKind): kind is NetworkChaosKind {
  return kind in ACTIONS;
}

/** The pods that a network fault concerns, by name. */
export interface PodSelection {
  readonly namespace: string;
  readonly all: readonly string[];
  readonly targets: readonly string[];
  /** Groups of pods that still reach each other. Used in place of `targets`. */
  readonly groups?: readonly (readonly string[])[];
}

/** The `spec` of each NetworkChaos. Each disturbs the traffic from some pods to others, and no two of them overlap. */
export function networkChaos(kind: NetworkChaosKind, parameters: FaultParameters, scope: PodSelection): object[] {
  return routesOf(scope, parameters)
    .filter((route) => route.every((pods) => pods.length > 0))
    .map(([from, to]) => ({
      ...ACTIONS[kind](parameters),
      ...selection(scope.namespace, from),
      direction: 'to',
      target: selection(scope.namespace, to),
    }));
}

export function selection(namespace: string, pods: readonly string[]): object {
  return { mode: 'all', selector: { namespaces: [namespace], pods: { [namespace]: pods } } };
}

type Route = readonly [from: readonly string[], to: readonly string[]];

function routesOf({ all, targets, groups }: PodSelection, { direction = 'both' }: FaultParameters): Route[] {
  const without = (pods: readonly string[]) => all.filter((pod) => !pods.includes(pod));
  if (groups !== undefined) {
    // Groups may overlap. Pods that are in the same groups have the same route.
    const groupsOf = (pod: string) => groups.filter((group) => group.includes(pod));
    const alike = groupBy([...new Set(groups.flat())], (pod) => JSON.stringify(groupsOf(pod)));
    const routes = [...alike.values()].map((pods): Route => [pods, without(groupsOf(pods[0]!).flat())]);
    if (direction === 'both') return routes;
    // A direction is seen from the first group.
    const ofFirst = routes.filter(([pods]) => groups[0]!.includes(pods[0]!));
    return direction === 'out' ? ofFirst : ofFirst.map(([pods, others]) => [others, pods]);
  }
  if (direction === 'in') return [[all, targets]];
  return direction === 'out'
    ? [[targets, all]]
    : [
        [targets, all],
        [without(targets), targets],
      ];
}
