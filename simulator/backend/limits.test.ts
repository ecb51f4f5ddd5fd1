import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { scenarioLoader } from '../../orchestrator/inputs/project.ts';
import { ScenarioCatalogue } from '../../orchestrator/inputs/scenario/catalogue.ts';
import type { ScenarioOptions } from '../../orchestrator/inputs/scenario/resolve.ts';
import { root } from '../../orchestrator/testing/cli.ts';
import { refuseFullDisk, whyNotSimulated } from './limits.ts';

const directory = mkdtempSync(join(tmpdir(), 'gameday-limits-'));
afterAll(() => rmSync(directory, { recursive: true }));
const holes = join(directory, 'holes.csv');
writeFileSync(holes, ',Oslo,Lima\nOslo,1,\nLima,,1\n');
let loader: ReturnType<typeof scenarioLoader>;
beforeAll(async () => {
  loader = scenarioLoader(root, await Systems.project(root));
});

async function refusal(name: string, options: Partial<ScenarioOptions> = {}) {
  const loaded = await loader.load(name.endsWith('.yaml') ? name : `scenarios/${name}.yaml`, {
    ci: false,
    timeScale: 1,
    simulator: {},
    ...options,
  });
  return whyNotSimulated(loaded);
}

test('every scenario of QR-Avalanche can be simulated, the day as a sample', async () => {
  const names = new ScenarioCatalogue(root)
    .find(['avalanche', 'avalanche/LT-003', 'avalanche/scale'], root)
    .map(({ name }) => name);
  const simulator = (name: string) => (name === 'avalanche/SK-001' ? { sample: 0.01 } : {});
  const refusals = await Promise.all(names.map((name) => refusal(name, { simulator: simulator(name) })));
  expect(names.length).toBeGreaterThan(30);
  expect(refusals.filter(Boolean)).toEqual([]);
});

test.each<[string, Partial<ScenarioOptions>, RegExp]>([
  ['drills/lagging', {}, /fault "slow-processor" is dawdle/],
  [
    'smoke',
    { nodes: 20_000, hostNodes: 20 },
    /^20,000 nodes would need about [\d.]+ GiB: the scaled mode supports 1 to 10,000$/,
  ],
  ['smoke', { nodes: 2000, hostNodes: 20, simulator: { mode: 'exact' } }, /the exact mode supports 1 to 1,000$/],
  [
    'smoke',
    { nodes: 10_000, hostNodes: 1 },
    /^10,000 processes would need about [\d.]+ GiB: the simulator supports 1 to 2,000/,
  ],
  ['SK-001', {}, /^12,960,000 operations on 4 processes would need about [\d.]+ GiB.*use --sample, or give Node more/],
  ['beyond-a-third', { simulator: { mode: 'scaled' } }, /only --mode exact simulates/],
  ['smoke', { simulator: { network: 'regoin' } }, /did you mean "region"/],
  ['smoke', { simulator: { network: holes } }, /holes.csv: there is no round trip between Oslo and Lima$/],
])('%s with %j is refused', async (name, options, message) => {
  expect(await refusal(`avalanche/${name}`, options)).toMatch(message);
});

function written(fields: string): string {
  const file = join(directory, 'own.yaml');
  const load = 'load: { script: avalanche/transactions.ts, rate: 10/s, duration: 30s }';
  writeFileSync(
    file,
    `version: 2\nid: own\ntitle: Own\nsystem: avalanche\nnodes: 40\nhost_nodes: 10\n${load}\n${fields}`,
  );
  return file;
}

test('a network is looked for beside its scenario', async () => {
  expect(await refusal(written('simulator: { network: holes.csv }'))).toMatch(/no round trip between Oslo and Lima/);
});

test.each([
  ['5s', /only --mode exact simulates/],
  ['15s', /^undefined$/],
])('a quarter equivocates at 5s, and another quarter at %s', async (at, message) => {
  const fault = (node: number, at: string) =>
    `{ name: f${node}, at: ${at}, misbehave: "node:${node}", as: checkpoints_equivocate, heal_after: 5s }`;
  const file = written(`simulator: { mode: scaled }\nfaults: [${fault(0, '5s')}, ${fault(1, at)}]`);
  expect(String(await refusal(file))).toMatch(message);
});

test('a sample of nothing is refused', async () => {
  await expect(refusal('avalanche/smoke', { simulator: { sample: 0 } })).rejects.toThrow(
    'the sample is 0%: expected more than 0%',
  );
});

test('a run ends before its samples fill the disk', async () => {
  await refuseFullDisk(directory, async () => 2 ** 30);
  await expect(refuseFullDisk(directory, async () => 2 ** 20)).rejects.toThrow(
    /only 1 MiB are left for the samples.*--sample/,
  );
});
