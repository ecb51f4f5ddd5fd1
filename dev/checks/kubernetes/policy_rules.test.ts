import { expect, test } from '@jest/globals';
import type { NetworkPolicySpec } from 'kubernetes-types/networking/v1.d.ts';
import { rulesetOf } from './policy_rules.ts';

const pod = (namespace: string, app: string, address: string) => ({
  address,
  pod: {
    metadata: { namespace, labels: { app } },
    spec: { containers: [{ name: app, ports: [{ name: app, containerPort: 5432, protocol: 'TCP' }] }] },
  },
});

/** The rules that one policy adds to the chain, with single spaces. */
function rules(chain: string, spec: NetworkPolicySpec, labels = {}): string[] {
  const ruleset = rulesetOf({
    endpoints: [pod('shop', 'api', '10.0.0.1'), pod('shop', 'db', '10.0.0.2'), pod('other', 'api', '10.0.0.3')],
    namespaces: [{ metadata: { name: 'shop', labels } }, { metadata: { name: 'other', labels: { team: 'b' } } }],
    policies: [{ metadata: { namespace: 'shop' }, spec }],
  });
  const lines = ruleset.replaceAll(/ +/g, ' ').split('\n');
  const first = lines.indexOf(`chain ${chain} {`) + 3;
  return lines.slice(first, lines.indexOf('}', first));
}

const CLOSED: NetworkPolicySpec = { podSelector: {}, policyTypes: ['Egress'] };

test('a policy without rules closes its namespace in its direction, also towards the node', () => {
  for (const chain of ['from_pod', 'to_node'])
    expect(rules(chain, CLOSED)).toEqual(['ip saddr { 10.0.0.1, 10.0.0.2 } drop']);
  expect(rules('to_pod', CLOSED)).toEqual([]);
});

test('a namespace can be exempt', () => {
  expect(rules('from_pod', CLOSED, { unenforced: 'yes' })).toEqual([]);
});

test('a selector of pods means the own namespace, unless another is selected', () => {
  const api = { podSelector: { matchLabels: { app: 'api' } } };
  const from = [api, { ...api, namespaceSelector: { matchLabels: { team: 'b' } } }];
  const ingress = [{ from, ports: [{ port: 'db' }] }];
  expect(rules('to_pod', { podSelector: { matchLabels: { app: 'db' } }, policyTypes: ['Ingress'], ingress })).toEqual([
    'ip daddr { 10.0.0.2 } ip saddr { 10.0.0.1 } ip daddr 10.0.0.2 tcp dport 5432 accept',
    'ip daddr { 10.0.0.2 } ip saddr { 10.0.0.3 } ip daddr 10.0.0.2 tcp dport 5432 accept',
    'ip daddr { 10.0.0.2 } drop',
  ]);
});

test('a block has its exceptions and ports, and a selector that finds nothing opens nothing', () => {
  const to = [
    { ipBlock: { cidr: '0.0.0.0/0', except: ['10.0.0.0/8'] } },
    { podSelector: { matchLabels: { app: 'x' } } },
  ];
  expect(
    rules('from_pod', { ...CLOSED, egress: [{ to, ports: [{ protocol: 'UDP', port: 80, endPort: 90 }] }] }),
  ).toEqual([
    'ip saddr { 10.0.0.1, 10.0.0.2 } ip daddr 0.0.0.0/0 ip daddr != 10.0.0.0/8 udp dport 80-90 accept',
    'ip saddr { 10.0.0.1, 10.0.0.2 } drop',
  ]);
});
