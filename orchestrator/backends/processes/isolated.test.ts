import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { missingFor } from '../../inputs/scenario/fault_support.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { assertFitsLoopback } from '../../model/isolation.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Machine } from '../../programs/namespaces/availability.ts';
import bare from '../../testing/bare/system.ts';
import { isIsolated } from './isolated.ts';
import { isolationObstacle } from './obstacles.ts';

const LINUX: Machine = {
  platform: 'linux',
  isRoot: true,
  hasCapability: () => true,
  has: () => true,
  setting: () => undefined,
  attempt: () => undefined,
};
const MAC = { ...LINUX, platform: 'darwin' };

const links = { port: 'http' };
const MANIFESTS = {
  plain: bare,
  links: { ...bare, links },
  isolated: { ...bare, network: 'isolated' },
  both: { ...bare, network: 'isolated', links },
} satisfies Record<string, SystemManifest>;
type Name = keyof typeof MANIFESTS;

function subject(name: Name, kind: FaultKind, parameters = {}) {
  return {
    manifest: MANIFESTS[name],
    scenario: { id: 'x', faults: [{ name: 'cut', kind, parameters }] } as unknown as Scenario,
  };
}

test.each<[Name, FaultKind, boolean]>([
  ['plain', 'kill', false],
  ['plain', 'partition', true],
  ['plain', 'packet_loss', true],
  ['plain', 'bandwidth', true],
  ['plain', 'reset', true],
  ['links', 'partition', false],
  ['links', 'packet_loss', false],
  ['isolated', 'kill', true],
  ['both', 'partition', true],
  ['plain', 'latency', true],
  ['links', 'latency', false],
  ['both', 'latency', true],
  ['both', 'stall', false],
])('the manifest "%s" with the fault %s gets namespaces: %s', (name, kind, expected) => {
  expect(isIsolated(subject(name, kind), LINUX)).toBe(expected);
});

test('without namespaces, a manifest with `links` keeps its proxies', () => {
  expect(isIsolated(subject('both', 'partition'), MAC)).toBe(false);
  expect(isolationObstacle(subject('both', 'partition'), MAC)).toBeUndefined();
  expect(isIsolated(subject('plain', 'kill'), MAC)).toBe(false);
});

test('without namespaces and `links`, the refusal says what needs them, why they are missing, and the way out', () => {
  expect(() => isIsolated(subject('plain', 'partition'), MAC)).toThrow(
    /^x cannot run here: the fault "cut" \(partition\) needs a network namespace .* this is macOS.* With `links`/,
  );
  expect(isolationObstacle(subject('isolated', 'kill'), MAC)).toContain("`network: 'isolated'` needs a network");
});

test('proxies cannot cut off clients', () => {
  const cut = subject('links', 'partition', { clients: true });
  expect(isIsolated(cut, LINUX)).toBe(true);
  expect(isolationObstacle(cut, MAC)).toMatch(/^(?!.*With `links`).*needs a network namespace/);
});

test('only `stall` needs proxies', () => {
  const kinds = ['partition', 'packet_loss', 'latency', 'stall'] as const;
  expect(kinds.map((kind) => missingFor(kind, bare))).toEqual([undefined, undefined, undefined, '`links`']);
});

test('nodes that expect a network of their own are not started on loopback', () => {
  expect(() => assertFitsLoopback(MANIFESTS.isolated)).toThrow(
    'only `run`, `start`, `drill`, `gate` and `search` make',
  );
  expect(() => assertFitsLoopback(MANIFESTS.both)).not.toThrow();
});
