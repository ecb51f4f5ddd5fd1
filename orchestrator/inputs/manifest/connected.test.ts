import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import { load, manifest } from '../scenario/testing/scenario.ts';
import { fileOfConnect, withConnection } from './connected.ts';
import { manifestProblems } from './schema.ts';

async function manifestOfRun(connectFor: SystemManifest['connectFor'], source: string) {
  const connect = () => ({ write: async () => {}, readAll: () => ({}) });
  const written = withConnection({ ...manifest, connect, connectFor }, '/home/system.ts');
  const scenario = `version: 2\nid: x\ntitle: X\nsystem: kv\nload: { ${source}, rate: 10/s, duration: 30s }`;
  return (await load(scenario, {}, { manifest: async () => written })).manifest;
}

test('a script goes through the bridge, unless `connect` is only for workloads', async () => {
  expect(fileOfConnect(await manifestOfRun(undefined, 'script: kv/steady.ts'))).toBe('/home/system.ts');
  const direct = await manifestOfRun('workloads', 'script: kv/steady.ts');
  expect(direct.connect).toBeUndefined();
  expect(direct.checkers).toBe(manifest.checkers);
});

test('a workload then has the bridge, and none of the checkers of the scripts', async () => {
  const bridged = await manifestOfRun('workloads', 'workload: set');
  expect(fileOfConnect(bridged)).toBe('/home/system.ts');
  expect(bridged.checkers).toEqual({ model: 'set', readAll: entriesAtBridge });
});

test('`connectFor` needs `connect`', () => {
  expect(manifestProblems({ version: 1, name: 'db', connectFor: 'workloads' }, import.meta.dirname)).toEqual([
    'it has `connectFor`, which needs `connect`',
  ]);
});
