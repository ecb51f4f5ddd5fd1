/** The NetworkPolicies of a copy. They add up: the first closes all, and the others open. Pure. */

import { isIP, isIPv6 } from 'node:net';
import type { NetworkPolicyEgressRule, NetworkPolicySpec } from 'kubernetes-types/networking/v1.d.ts';
import { type Place, placesOf } from '../../../model/allow.ts';
import type { KubernetesObject } from '../../../model/kubernetes.ts';
import { RECEIVER_PORT } from '../exporters.ts';
import { ROLE_LABEL, RUNNER } from '../types.ts';
import type { SealPlan } from './names.ts';

export const DNS_PORT = 53;
/** The runner listens here, and only the seal keeps a pod from connecting. */
export const FORBIDDEN_PORT = 54;
/** The policy to which the runner adds the addresses of allowed names. */
export const ALLOWED = 'gameday-allowed';
/** The label of the pods whose DNS server is the runner. Those of an operator lack it. */
export const SEALED_LABEL = 'gameday/sealed';

const BUT_RUNNER = { key: ROLE_LABEL, operator: 'NotIn', values: [RUNNER] };
const COPY = { matchExpressions: [BUT_RUNNER] };

/** @param apiServers empty if the pods have no business there */
export function policiesOf({ allow, operated }: SealPlan, apiServers: readonly Place[]): KubernetesObject[] {
  const runner = { matchLabels: { [ROLE_LABEL]: RUNNER } };
  const ingress = [{ from: [{ podSelector: {} }] }];
  const addresses = [...placesOf(allow), ...apiServers].filter(({ host }) => isIP(host));
  const specs: Record<string, NetworkPolicySpec> = {
    'gameday-seal': {
      podSelector: COPY,
      policyTypes: ['Ingress', 'Egress'],
      ingress,
      egress: [
        { to: [{ podSelector: COPY }] },
        { to: [{ podSelector: runner }], ports: [DNS_PORT, RECEIVER_PORT].flatMap(portsOf) },
        ...addresses.map(ruleFor),
      ],
    },
    'gameday-runner': { podSelector: runner, policyTypes: ['Ingress'], ingress },
    [ALLOWED]: { podSelector: COPY, policyTypes: ['Egress'] },
  };
  // The run cannot change the pods of an operator, and does not know in which namespace the operator is.
  if (operated.length > 0)
    specs['gameday-operated'] = {
      podSelector: { matchExpressions: [BUT_RUNNER, { key: SEALED_LABEL, operator: 'DoesNotExist' }] },
      policyTypes: ['Ingress', 'Egress'],
      ingress: [{ from: [{ namespaceSelector: {} }] }],
      egress: [{ ports: portsOf(DNS_PORT) }],
    };
  const apiVersion = 'networking.k8s.io/v1';
  return Object.entries(specs).map(([name, spec]) => ({ apiVersion, kind: 'NetworkPolicy', metadata: { name }, spec }));
}

/** @param place has an IP address */
export function ruleFor({ host, port }: Place): NetworkPolicyEgressRule {
  return { to: [{ ipBlock: { cidr: `${host}/${isIPv6(host) ? 128 : 32}` } }], ...(port && { ports: portsOf(port) }) };
}

function portsOf(port: number) {
  return ['TCP', 'UDP'].map((protocol) => ({ protocol, port }));
}

/** Whether a policy that is not the run's lets pods connect to more than their namespace and DNS. */
export function opensTheSeal({ egress = [] }: NetworkPolicySpec): boolean {
  return egress.some(
    ({ to = [], ports = [] }) =>
      (to.length === 0 || to.some(({ ipBlock, namespaceSelector }) => ipBlock ?? namespaceSelector)) &&
      (ports.length === 0 || ports.some(({ port }) => port !== DNS_PORT)),
  );
}
