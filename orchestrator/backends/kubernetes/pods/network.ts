/** The network between pods, by Chaos Mesh. */

import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { messageOf } from '../../../../basics/message_of.ts';
import { CLIENTS, type Network } from '../../../members/network.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Kubectl } from '../kubectl.ts';
import { CHAOS_MESH, networkChaos } from '../network_chaos.ts';
import { type KubernetesObject, RUN_LABEL } from '../types.ts';

const INJECTED_SECONDS_MAX = 60;

interface NetworkChaos extends KubernetesObject {
  readonly status?: {
    readonly experiment?: {
      readonly containerRecords?: readonly { readonly events?: readonly { readonly message?: string }[] }[];
    };
  };
}

interface ChaosNetwork extends Network {
  /** The names of the rules that are set, by their ids. Chaos Mesh does not apply them to a new pod. */
  readonly inForce: ReadonlyMap<string, string>;
}

/** @param podOf returns the pod of a member, or undefined while the member is stopped: its pod has no network yet */
export function chaosNetwork(
  kubectl: Kubectl,
  mark: string,
  podOf: (member: number) => string | undefined,
): ChaosNetwork {
  const inForce = new Map<string, string>();
  const set: Network['set'] = async (rule) => {
    // The clients run in the pod of this process.
    const specs = networkChaos(rule, kubectl.namespace, (end) => (end === CLIENTS ? hostname() : podOf(end)));
    if (specs.length === 0) throw new GamedayError('FAULT_NOT_IN_FORCE', 'it affects no link between two running pods');
    const id = randomBytes(4).toString('hex');
    const labels = { [RUN_LABEL]: mark, 'gameday/fault': id };
    const these = [`networkchaos.${CHAOS_MESH}`, `--selector=gameday/fault=${id}`];
    try {
      await kubectl.create(
        specs.map((spec, place) => ({
          apiVersion: `${CHAOS_MESH}/v1alpha1`,
          kind: 'NetworkChaos',
          metadata: { name: `fault-${id}-${place}`, labels },
          spec,
        })),
      );
      const injected = ['--for=condition=AllInjected', `--timeout=${INJECTED_SECONDS_MAX}s`];
      await kubectl.run(['wait', ...these, ...injected], { signal: rule.signal });
    } catch (error) {
      const records = (await kubectl.list<NetworkChaos>(these).catch(() => [])).flatMap(
        ({ status }) => status?.experiment?.containerRecords ?? [],
      );
      const cause = records.flatMap(({ events = [] }) => events).findLast(({ message }) => message)?.message;
      await kubectl.run(['delete', ...these, '--wait=false']).catch(() => undefined);
      throw new GamedayError('FAULT_NOT_IN_FORCE', `Chaos Mesh did not inject it: ${cause ?? messageOf(error)}`);
    }
    inForce.set(id, rule.name);
    return async () => {
      inForce.delete(id);
      // Chaos Mesh lets the deletion finish only after it has undone the fault.
      await kubectl.run(['delete', ...these]);
      return { reported: 'Chaos Mesh reported it as injected into all its pods' };
    };
  };
  return { isGradual: true, set, inForce };
}
