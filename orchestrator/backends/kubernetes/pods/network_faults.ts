/** Faults of the network between pods, by Chaos Mesh. */

import { randomBytes } from 'node:crypto';
import { messageOf } from '../../../../basics/message_of.ts';
import type { Fault, Faults, Heal, Strike } from '../../../faults/types.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Kubectl } from '../kubectl.ts';
import { CHAOS_MESH, NETWORK_CHAOS_KINDS, type NetworkChaosKind, networkChaos } from '../network_chaos.ts';
import { type KubernetesObject, RUN_LABEL } from '../types.ts';
import type { PodNode } from './pod_node.ts';

const INJECTED_SECONDS_MAX = 60;

interface NetworkChaos extends KubernetesObject {
  readonly status?: {
    readonly experiment?: {
      readonly containerRecords?: readonly { readonly events?: readonly { readonly message?: string }[] }[];
    };
  };
}

export function networkFaults(kubectl: Kubectl, mark: string, nodes: readonly PodNode[]): Partial<Faults> {
  const fault = (kind: NetworkChaosKind): Fault => ({
    kind,
    isGradual: true,
    available: () => true,
    inject: (strike) => inject(kubectl, mark, specsOf(kind, strike, kubectl.namespace, nodes), strike),
  });
  return Object.fromEntries(NETWORK_CHAOS_KINDS.map((kind) => [kind, fault(kind)]));
}

/** The NetworkChaos specs of a fault. They leave out stopped nodes, whose pods have no network yet. */
function specsOf(
  kind: NetworkChaosKind,
  { nodes: targets, groups, parameters }: Strike,
  namespace: string,
  nodes: readonly PodNode[],
): object[] {
  const pods = (indices: readonly number[]) =>
    indices.flatMap((index) => (nodes[index]!.state === 'stopped' ? [] : nodes[index]!.place.pod));
  return networkChaos(kind, parameters, {
    namespace,
    all: pods([...nodes.keys()]),
    targets: pods(targets.map(({ index }) => index)),
    groups: groups?.map(pods),
  });
}

async function inject(
  kubectl: Kubectl,
  mark: string,
  specs: readonly object[],
  { signal, note }: Strike,
): Promise<Heal> {
  if (specs.length === 0) throw new GamedayError('FAULT_NOT_IN_FORCE', 'no two running pods are on either side of it');
  const id = randomBytes(4).toString('hex');
  const labels = { [RUN_LABEL]: mark, 'gameday/fault': id };
  const these = [`networkchaos.${CHAOS_MESH}`, `--selector=gameday/fault=${id}`];
  // Chaos Mesh lets the deletion finish only after it has undone the fault.
  const heal = async () => void (await kubectl.run(['delete', ...these]));
  try {
    await kubectl.create(
      specs.map((spec, place) => ({
        apiVersion: `${CHAOS_MESH}/v1alpha1`,
        kind: 'NetworkChaos',
        metadata: { name: `fault-${id}-${place}`, labels },
        spec,
      })),
    );
    await kubectl.run(['wait', ...these, '--for=condition=AllInjected', `--timeout=${INJECTED_SECONDS_MAX}s`], {
      signal,
    });
    note({ effect: 'Chaos Mesh reported it as injected into all its pods' });
    return heal;
  } catch (error) {
    const records = (await kubectl.list<NetworkChaos>(these).catch(() => [])).flatMap(
      ({ status }) => status?.experiment?.containerRecords ?? [],
    );
    const cause = records.flatMap(({ events = [] }) => events).findLast(({ message }) => message)?.message;
    await kubectl.run(['delete', ...these, '--wait=false']).catch(() => undefined);
    throw new GamedayError('FAULT_NOT_IN_FORCE', `Chaos Mesh did not inject it: ${cause ?? messageOf(error)}`);
  }
}
