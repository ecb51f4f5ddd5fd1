import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { elsewhere } from '../../backends/elsewhere/backend.ts';
import { missingFor, supportedFaults } from '../scenario/fault_support.ts';
import { loadScripts, ruleFiles, ruleFilesOfRun, Systems } from './systems.ts';

const manifest = { name: 'kv', files: { loadtests: 'loadtests/kv' } } as unknown as SystemManifest;
const systems = new Systems(
  { kv: async () => ({ default: manifest }), graph: async () => ({ default: manifest }) },
  '/home',
);

test('an unknown system is refused with the nearest name', async () => {
  await expect(systems.manifest('grahp')).rejects.toThrow(
    'unknown system "grahp": expected kv, graph — did you mean "graph"?',
  );
  await expect(systems.manifest('constructor')).rejects.toThrow('unknown system "constructor"');
});

test('a system of an earlier release is refused if its servers would not start', async () => {
  using checkout = mkdtempDisposableSync(join(tmpdir(), 'checkout-'));
  mkdirSync(join(checkout.path, 'services'));
  writeFileSync(join(checkout.path, 'package.json'), '{ "type": "module" }');
  const registry = 'export const systems = { graph: async () => ({ default: { backing: {} } }) };';
  writeFileSync(join(checkout.path, 'services/index.ts'), registry);
  await expect((await Systems.checkout(checkout.path)).manifest('graph')).rejects.toThrow('choose a later commit');
});

test('a system is judged by the rules that all share and its own, wherever its home is', () => {
  const shared = ['alerts/gameday.rules.yml', 'alerts/slo.rules.yml', 'prometheus/recording/gameday.rules.yml'].map(
    (file) => `/project/${file}`,
  );
  expect(ruleFiles('/project', '/project', ['alerts/kv.rules.yml'])).toEqual([
    ...shared,
    '/project/alerts/kv.rules.yml',
  ]);
  expect(ruleFiles('/project', '/mine', ['rules.yml'])).toEqual([...shared, '/mine/rules.yml']);
  // A system that lists a shared file has it once.
  expect(ruleFiles('/project', '/project', ['alerts/slo.rules.yml'])).toEqual(shared);
});

test('load scripts are named as in a scenario', () => {
  expect(loadScripts(join(import.meta.dirname, '../../..'), manifest)).toContain('kv/steady.ts');
});

describe('nodes elsewhere', () => {
  const start = () => ({ command: '', arguments: [], environment: {} });
  const ports = [
    { name: 'http', first: 1 },
    { name: 'metrics', first: 2 },
  ];
  const own = (change: Partial<SystemManifest>) =>
    new Systems({ x: async () => ({ default: { name: 'x', ports, start, ...change } as SystemManifest }) }, '/home');

  test('take the faults for which they have hooks, and each of the others needs something', async () => {
    const hook = async () => {};
    const manifest = await own({
      start: undefined,
      faults: ['kill', 'pause', 'restart', 'upgrade'],
      links: { port: 'http' },
      elsewhere: { targets: ['http://a:1'], start: hook, stop: hook, resume: hook },
    } as unknown as SystemManifest).manifest('x');
    expect(supportedFaults(manifest, elsewhere)).toEqual(['restart', 'spike', 'silence']);
    const lacks = ['kill', 'pause', 'operate'] as const;
    expect(lacks.map((kind) => missingFor(kind, manifest, elsewhere))).toEqual([
      '`elsewhere.kill`',
      '`elsewhere.pause`',
      '`operations`',
    ]);
  });
});

test('a run has the alert for dead nodes only if its scenario names it', () => {
  const filesWith = (alert: string) =>
    ruleFilesOfRun('/project', '/mine', [], { criteria: [{ alert, expect: 'silent' }] });
  expect(filesWith('TargetMissing')).toEqual(ruleFiles('/project', '/mine', []));
  expect(filesWith('ClusterNodeDown')).toContain('/project/alerts/nodes.rules.yml');
});
