import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import { load, manifest, mistakes, VALID } from '../inputs/scenario/testing/scenario.ts';
import { supports, whyNotInjected } from '../model/capabilities.ts';
import { FAULT_KINDS } from '../model/fault_kinds.ts';
import { Capabilities } from '../search/capabilities.ts';
import { fakeManifest } from '../search/testing/fake_search.ts';
import { BACKENDS } from './list.ts';

const nodeFaults = { kinds: ['disk_full'] } as unknown as SystemManifest['nodeFaults'];
const place = (name: string) => BACKENDS.find((backend) => backend.name === name)!;

function check(backend: string, fault: string, fields: Partial<SystemManifest> = {}): Promise<string> {
  const own = { manifest: async () => ({ ...manifest, ...fields }) };
  return mistakes(VALID.replace('kill: leader', fault), { placeOf: () => place(backend) }, own);
}

test.each([
  [
    'elsewhere',
    'power_failure: any',
    'is of the kind power_failure: Gameday does not control the disks of these nodes',
  ],
  ['elsewhere', 'latency: any, delay: 5ms', 'hooks can only cut it'],
  ['elsewhere', 'kill: any, when: { log: elected }', 'waits for a log line, but the logs stay'],
  ['compose', 'corrupt_file: any, file: wal', 'Docker owns the volumes'],
  ['kubernetes', 'kill: any, before_call: rename', 'waits for a call, but Kubernetes starts'],
  ['kubernetes', 'disk_full: any', 'lists in `nodeFaults.kinds`'],
])('%s refuses "%s" at its line, and processes take it', async (backend, fault, reason) => {
  expect(await check(backend, fault)).toMatch(
    new RegExp(`x.yaml:10:\\d+: the backend ${backend} cannot run kv-x: .*${reason}`),
  );
  expect(await check('processes', fault)).toBe('no mistake');
});

test('pods take the disk_full that the nodes implement', async () => {
  expect(await check('kubernetes', 'disk_full: any', { nodeFaults })).toBe('no mistake');
});

test('the manifest is asked for a field only where that would help', async () => {
  expect(await check('processes', 'stall: any, probability: 5%')).toContain('needs `links`');
  expect(await check('compose', 'stall: any, probability: 5%')).not.toContain('`links`');
  expect(await check('elsewhere', 'pause: any')).toContain('needs `elsewhere.pause` and `elsewhere.resume`');
  expect(await check('compose', 'pause: any', { start: undefined })).toBe('no mistake');
});

test('a sidecar is a target as a process, and not in a pod', async () => {
  const sidecars = { exporter: manifest.start! };
  expect(await check('processes', 'kill: exporter:0', { sidecars })).toBe('no mistake');
  expect(await check('kubernetes', 'kill: exporter:0', { sidecars })).toContain('targets a sidecar, but');
});

test('a parameter reaches containers only through their images', async () => {
  const withImages = (images?: () => Record<string, string>) => {
    const system = { ...manifest, parameters: { version: '1' }, compose: { file: 'a.yml', services: ['a'], images } };
    return mistakes(
      VALID,
      { set: { version: '2' }, placeOf: () => place('compose') },
      { manifest: async () => system },
    );
  };
  expect(await withImages()).toContain('"version" would have no effect');
  expect(await withImages(() => ({}))).toBe('no mistake');
});

test.each([
  ['partition: any', undefined],
  ['partition: any, clients: true', expect.stringContaining('"slow" needs proxies')],
])('processes answer "%s" beside a stall', async (fault, refusal) => {
  const stall = 'faults:\n  - { name: slow, at: 1s, stall: any, probability: 5%, heal_after: 1s }\n';
  const text = VALID.replace('kill: leader', fault).replace('faults:\n', stall);
  const loaded = await load(text, {}, { manifest: async () => ({ ...manifest, links: { port: 'http' } }) });
  expect(await place('processes').refusal!(loaded, {}, {} as never)).toEqual(refusal);
});

test('the simulator has the faults of its model', () => {
  const kinds = FAULT_KINDS.filter((kind) => !whyNotInjected(place('simulator'), kind, { nodeFaults }));
  expect(kinds.join(' ')).toBe(
    'kill pause restart partition latency message_loss message_duplication message_reordering misbehave',
  );
});

test('a search leaves out what the place cannot inject, and says why', () => {
  const on = (backend: string, faults?: ['power_failure']) =>
    new Capabilities(fakeManifest(), { faults }, [], place(backend));
  expect(on('processes').kindsOfFaults()).toContain('power_failure');
  expect(on('compose').kindsOfFaults()).not.toContain('power_failure');
  expect(on('compose').leftOut()).toContainEqual(expect.stringMatching(/power_failure.*: Docker owns the volumes/));
  expect(() => on('compose', ['power_failure'])).toThrow('Docker owns the volumes');
  expect(() => on('elsewhere')).toThrow('Gameday does not start these nodes');
});

test.each(BACKENDS)('$name gives a next step with each reason, and resumes only if it finds killed runs', (backend) => {
  expect(Object.values(backend.abilities).filter((entry) => entry !== true && !entry.includes(': '))).toEqual([]);
  expect(supports(backend, 'resume')).toBe(backend.findKilledRun !== undefined);
});
