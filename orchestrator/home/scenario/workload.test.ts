import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../kit/system.ts';
import { scriptFile } from './script_file.ts';
import { load, manifest, mistakes } from './testing/scenario.ts';

const connected: SystemManifest = { ...manifest, connect: () => ({ write: async () => {}, readAll: () => ({}) }) };
const own = { manifest: async () => connected, loadScripts: () => [] };
const scenario = (fields: string, rest = '') =>
  `version: 2\nid: x\ntitle: X\nsystem: kv\nload: { ${fields}, rate: 10/s, duration: 30s }\n${rest}`;

test.each(['set', 'register'])('the workload %s brings its script and its checkers', async (name) => {
  const loaded = await load(scenario(`workload: ${name}, send_to: any`), {}, own);
  expect(loaded.scenario.load).toMatchObject({ workload: name, sendTo: 'any' });
  expect(loaded.manifest.checkers?.model).toBe(name);
  expect(existsSync(scriptFile('/no/home', loaded.scenario.load))).toBe(true);
});

test('a workload needs connect', async () => {
  expect(await mistakes(scenario('workload: set'))).toContain('a workload needs `connect` in the manifest, and kv has');
});

test.each([
  ['workload: set, script: kv/steady.ts', '', 'no script beside `workload`: leave one of the two out'],
  ['workload: sett', '', 'unknown workload "sett": expected one of register, set, '],
  ['workload: sett', '', ' — did you mean "set"?'],
  ['workload: 3', '', 'expected the name of a workload'],
  ['workload: set, send_to: primary', '', 'expected leader or any'],
  ['workload: set, read_share: 10%', '', 'makes no reads during the load: leave `read_share` out'],
  ['workload: set', 'objectives: { read_p99: 1s }', 'makes no reads during the load: leave "read_p99" out'],
  ['script: kv/steady.ts, send_to: any', '', 'a script chooses its nodes itself'],
])('refuses { %s } %s', async (fields, rest, message) => {
  expect(await mistakes(scenario(fields, rest), {}, own)).toContain(message);
});
