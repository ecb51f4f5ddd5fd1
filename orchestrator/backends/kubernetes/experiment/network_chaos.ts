/** A rule on links as NetworkChaos of Chaos Mesh. */

import type { LinkRule } from '../../../members/network.ts';
import type { FaultKind } from '../../../model/fault_kinds.ts';
import type { FaultParameters } from '../../../model/scenario.ts';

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

export function isNetworkChaos(kind: FaultKind): kind is NetworkChaosKind {
  return kind in ACTIONS;
}

/**
 * The `spec` of each NetworkChaos. Each disturbs the traffic from some pods to others, and no two of them overlap.
 * @param podOf returns the pod at the end of a link; a link without one is left out
 */
export function networkChaos(
  { kind, parameters, links }: Pick<LinkRule, 'kind' | 'parameters' | 'links'>,
  namespace: string,
  podOf: (end: number) => string | undefined,
): object[] {
  const routes = links
    .map(({ from, to }) => ({ from: podOf(from), to: podOf(to) }))
    .filter(({ from, to }) => from && to);
  const all = [...new Set(routes.flatMap(({ from, to }) => [from!, to!]))];
  const senders = [...Map.groupBy(routes, ({ from }) => from!)].map(([pod, own]) => ({
    pod,
    to: own.map(({ to }) => to!),
  }));
  // The senders to all other pods share one object, except in a partition, which would then cut each pod from itself.
  const alike = Map.groupBy(senders, ({ to }) =>
    kind !== 'partition' && to.length === all.length - 1 ? '' : to.join(),
  );
  return [...alike.values()].map((same) => {
    const from = same.map(({ pod }) => pod);
    return {
      ...ACTIONS[kind as NetworkChaosKind](parameters),
      ...selection(namespace, from),
      direction: 'to',
      target: selection(namespace, [...new Set(same.flatMap(({ to }) => to))]),
    };
  });
}

export function selection(namespace: string, pods: readonly string[]): object {
  return { mode: 'all', selector: { namespaces: [namespace], pods: { [namespace]: pods } } };
}
