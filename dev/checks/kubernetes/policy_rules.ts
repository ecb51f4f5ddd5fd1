/** NetworkPolicies as rules of nftables, for IPv4. */
import type { Namespace, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import { selects } from '../../../orchestrator/model/kubernetes.ts';

export interface Endpoint {
  readonly pod: Pod;
  readonly address: string;
}

export interface World {
  readonly endpoints: readonly Endpoint[];
  readonly namespaces: readonly Namespace[];
  readonly policies: readonly NetworkPolicy[];
}

type Direction = 'Ingress' | 'Egress';

/** A namespace with this word in its name, or with this label, behaves as in a cluster that enforces nothing. */
const UNENFORCED = 'unenforced';

/** Replaces the table in one step. As in other clusters, open connections stay, and the node reaches every pod. */
export function rulesetOf(world: World): string {
  const chain = (name: string, hook: string, direction: Direction) => [
    `chain ${name} {`,
    `type filter hook ${hook} priority -10`,
    'ct state established,related accept',
    ...rulesOf(direction, world),
    '}',
  ];
  return [
    'add table ip policies',
    'delete table ip policies',
    'table ip policies {',
    ...chain('to_node', 'input', 'Egress'),
    ...chain('from_pod', 'forward', 'Egress'),
    ...chain('to_pod', 'forward', 'Ingress'),
    '}\n',
  ].join('\n');
}

function rulesOf(direction: Direction, world: World): string[] {
  const [own, other] = direction === 'Egress' ? ['saddr', 'daddr'] : ['daddr', 'saddr'];
  const accepted: string[] = [];
  const isolated: Endpoint[] = [];
  for (const { metadata, spec } of world.policies) {
    const namespace = metadata!.namespace!;
    if (!spec?.policyTypes?.includes(direction) || !isEnforced(namespace, world)) continue;
    const subjects = chosenBy({ podSelector: spec.podSelector ?? {} }, namespace, world);
    if (subjects.length === 0) continue;
    isolated.push(...subjects);
    const rules = direction === 'Egress' ? spec.egress : spec.ingress;
    for (const rule of (rules ?? []) as Partial<Record<'to' | 'from', NetworkPolicyPeer[]> & Ports>[]) {
      const peers = (rule.to ?? rule.from)?.flatMap((peer) => peerMatches(other, peer, namespace, world)) ?? [''];
      const ports = rule.ports?.flatMap((port) => portMatches(port, world)) ?? [''];
      for (const peer of peers)
        for (const port of ports) accepted.push(`ip ${own} ${setOf(subjects)} ${peer} ${port} accept`);
    }
  }
  return isolated.length === 0 ? [] : [...accepted, `ip ${own} ${setOf(isolated)} drop`];
}

type Ports = { ports: NetworkPolicyPort[] };

function isEnforced(name: string, world: World): boolean {
  return !name.includes(UNENFORCED) && labelsOf(name, world)?.[UNENFORCED] === undefined;
}

function labelsOf(name: string, { namespaces }: World) {
  return namespaces.find(({ metadata }) => metadata?.name === name)?.metadata?.labels;
}

function chosenBy({ podSelector, namespaceSelector }: NetworkPolicyPeer, home: string, world: World): Endpoint[] {
  return world.endpoints.filter(({ pod }) => {
    const { namespace = '', labels } = pod.metadata!;
    const isThere = namespaceSelector ? selects(namespaceSelector, labelsOf(namespace, world)) : namespace === home;
    return isThere && selects(podSelector ?? {}, labels);
  });
}

function peerMatches(field: string, peer: NetworkPolicyPeer, home: string, world: World): string[] {
  if (peer.ipBlock) {
    const { cidr, except = [] } = peer.ipBlock;
    if (cidr.includes(':')) return [];
    return [[cidr, ...except.map((range) => `!= ${range}`)].map((range) => `ip ${field} ${range}`).join(' ')];
  }
  const chosen = chosenBy(peer, home, world);
  return chosen.length === 0 ? [] : [`ip ${field} ${setOf(chosen)}`];
}

function portMatches({ protocol = 'TCP', port, endPort }: NetworkPolicyPort, { endpoints }: World): string[] {
  const transport = protocol.toLowerCase();
  if (port === undefined) return [`ip protocol ${transport}`];
  if (typeof port === 'number') return [`${transport} dport ${port}${endPort ? `-${endPort}` : ''}`];
  // Each pod has its own number for a name.
  return endpoints.flatMap(({ pod, address }) =>
    (pod.spec?.containers ?? [])
      .flatMap((container) => container.ports ?? [])
      .filter((each) => each.name === port && each.protocol === protocol)
      .map((each) => `ip daddr ${address} ${transport} dport ${each.containerPort}`),
  );
}

function setOf(endpoints: readonly Endpoint[]): string {
  return `{ ${[...new Set(endpoints.map(({ address }) => address))].join(', ')} }`;
}
