import { expect, test } from '@jest/globals';
import type { NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import { ofKind, selects } from '../../../model/kubernetes.ts';
import { opensTheSeal, policiesOf } from './policies.ts';
import { securityLevel } from './security_level.ts';

const plan = { homes: [], services: [], operated: ['db'], aliases: {}, allow: ['10.0.0.5:5432', 'a.example.com'] };
const policies = ofKind<NetworkPolicy>(policiesOf(plan, [{ host: 'fd00::1' }]), 'NetworkPolicy');
const appliedTo = (labels: Record<string, string>) =>
  policies.filter(({ spec }) => selects(spec!.podSelector, labels)).map(({ metadata }) => metadata.name);

test("seals every pod but the runner, and opens more only for an operator's", () => {
  expect(appliedTo({ 'gameday/sealed': 'true' })).toEqual(['gameday-seal', 'gameday-allowed']);
  expect(appliedTo({})).toEqual(['gameday-seal', 'gameday-allowed', 'gameday-operated']);
  expect(appliedTo({ 'gameday/role': 'runner' })).toEqual(['gameday-runner']);
});

test('opens allowed addresses and the API server at once', () => {
  expect(policies[0]!.spec!.egress!.slice(2)).toEqual([
    { to: [{ ipBlock: { cidr: '10.0.0.5/32' } }], ports: ['TCP', 'UDP'].map((protocol) => ({ protocol, port: 5432 })) },
    { to: [{ ipBlock: { cidr: 'fd00::1/128' } }] },
  ]);
});

test.each([
  [true, {}],
  [true, { to: [{ ipBlock: { cidr: '10.0.0.0/8' } }], ports: [{ port: 5432 }] }],
  [true, { to: [{ namespaceSelector: {} }] }],
  [false, { to: [{ podSelector: {} }] }],
  [false, { to: [{ namespaceSelector: {} }], ports: [{ port: 53 }] }],
])("a policy of the user's opens the seal: %s for %j", (opens, rule) => {
  expect(opensTheSeal({ podSelector: {}, egress: [rule] })).toBe(opens);
});

const STRICT = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };

test.each([
  ['restricted', STRICT],
  ['baseline', { ...STRICT, runAsUser: 0 }],
  ['baseline', { ...STRICT, capabilities: { drop: ['ALL'], add: ['KILL'] } }],
  ['baseline', {}],
  ['privileged', { capabilities: { add: ['NET_ADMIN'] } }],
])('a new namespace is %s for %j', (level, securityContext) => {
  const ofPod = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
  const spec = {
    securityContext: ofPod,
    containers: [{ securityContext: STRICT }],
    initContainers: [{ securityContext }],
  };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec };
  expect(securityLevel([pod, ...policies.slice(0, 1)])).toBe(level);
});
