import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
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
  ['workload: set, script: kv/steady.ts', '', 'no script when `workload` is set: leave one of the two out'],
  ['workload: sett', '', 'unknown workload "sett": expected one of register, set, '],
  ['workload: sett', '', ' — did you mean "set"?'],
  ['workload: 3', '', 'expected the name of a workload'],
  ['workload: set, send_to: primary', '', 'expected leader or any'],
  ['workload: set, read_share: 10%', '', 'makes no reads during the load: leave `read_share` out'],
  ['workload: set', 'objectives: { read_p99: 1s }', 'makes no reads during the load: leave "read_p99" out'],
  ['workload: set, readers: 1/s', '', 'the workload set has no clients that only read'],
  ['workload: register, readers: 1/s, history: false', '', 'nothing judges what readers see'],
  ['workload: register, readers: 1/s, mix: { write: 1 }', '', 'readers use `read`, which this load omits'],
  ['script: kv/steady.ts, readers: 1/s', '', 'only a `workload` takes it'],
  ['script: kv/steady.ts, send_to: any', '', 'a script chooses its nodes itself'],
])('refuses { %s } %s', async (fields, rest, message) => {
  expect(await mistakes(scenario(fields, rest), {}, own)).toContain(message);
});

const loop = (fields: string, rest = '') => scenario(fields, rest).replace(', rate: 10/s', '');

test('a workload with `concurrency` is a closed loop, with or without a cap', async () => {
  const shape = 'workload: register, concurrency: 16, keys: 1000, value_size: 1.5KB, mix: { read: 2, batch: 1 }';
  const plan = { profile: 'loop', clients: 16, keys: 1000, valueBytes: 1500, mix: { read: 2, batch: 1 } };
  expect((await load(loop(shape), {}, own)).scenario.load).toMatchObject({ ...plan, ratePerSecond: 0 });
  expect((await load(scenario(shape), {}, own)).scenario.load).toMatchObject({ ...plan, ratePerSecond: 10 });
});

test.each([
  ['workload: set, keys: 5', '', 'the workload set chooses its keys itself: leave `keys` out'],
  ['workload: register, keys: 0', '', 'expected a number of keys from 1 to 100000'],
  ['workload: set, value_size: 2MB', '', 'a value has 2000000 bytes: expected 1B to 1MB'],
  ['workload: set, value_size: large', '', 'expected a size such as 100B'],
  ['workload: set, mix: { write: 0 }', '', '`mix` has no weight above 0'],
  ['workload: set, mix: { write: -1 }', '', 'expected a weight from 0'],
  ['workload: set, mix: [write]', '', 'expected weights by name'],
  ['workload: register, mix: { read: 1 }, read_share: 5%', '', 'leave `read_share` out'],
  ['workload: register, mix: { write: 1 }', 'objectives: { read_p99: 1s }', 'this `mix` makes no reads'],
  [
    'workload: set, concurrency: 4, profile: spike',
    '',
    'expected the profile count, or no profile, when `concurrency` is set',
  ],
  ['workload: set, concurrency: 4, of_peak: 50%', '', 'the clients set the pace'],
  ['script: kv/steady.ts, concurrency: 4', '', 'only a workload or the profile count takes it'],
  ['script: kv/steady.ts, keys: 4', '', 'only a `workload` takes it'],
])('refuses the shape { %s } %s', async (fields, rest, message) => {
  expect(await mistakes(scenario(fields, rest), {}, own)).toContain(message);
});

test.each([
  ['', 'has no field "duration"'],
  [', duration: 30s, rate: 0/s', 'the load has a rate of 0/s'],
  [', duration: 1h', 'the load has up to 18,000,000 operations'],
])('refuses a closed loop with {%s }', async (fields, message) => {
  const text = loop('workload: set, concurrency: 4').replace(', duration: 30s', fields);
  expect(await mistakes(text, {}, own)).toContain(message);
});

const SAFETY = 'judge: safety';
const idling = (times: string) => `workload: set, concurrency: 4, idle: [${times}]`;

test('idle times are shortened with the load', async () => {
  const { load: plan } = (await load(scenario(idling('{ at: 10s, for: 4s }'), SAFETY), { timeScale: 0.5 }, own))
    .scenario;
  expect(plan.idle).toEqual([{ atMs: 5000, forMs: 2000 }]);
});

test.each([
  [idling('{ at: 1s, for: 1s }'), '', 'while the clients are idle: add `judge: safety`'],
  ['workload: set, idle: [{ at: 1s, for: 1s }]', SAFETY, 'give the load `concurrency`'],
  ['script: kv/steady.ts, idle: [{ at: 1s, for: 1s }]', SAFETY, 'only a `workload` takes it'],
  [idling('{ at: 1s }'), SAFETY, 'has no field "for"'],
  [idling('{ at: 1s, for: 5s }, { at: 5s, for: 1s }'), SAFETY, 'the idle time before this one lasts until 6'],
  [idling('{ at: 28s, for: 5s }'), SAFETY, 'ends after the load'],
  [idling('{ at: 0s, for: 30s }'), SAFETY, 'idle for the whole load'],
  ['workload: register, mix: { read: 1, delete: 1 }', '', 'give `write` a weight too'],
])('refuses { %s } %s', async (fields, rest, message) => {
  expect(await mistakes(scenario(fields, rest), {}, own)).toContain(message);
});
