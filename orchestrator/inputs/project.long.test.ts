import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { Systems } from './manifest/systems.ts';
import { PROJECT_ROOT, rulesOf, scenarioLoader } from './project.ts';

const home = temporaryFolder();

/** How a run judges ClusterNodeDown in a system whose only alert has this name. */
async function nodeAlertWith(alert: string, criteria = '[{ alert: TargetMissing, expect: silent }]') {
  mkdirSync(join(home, 'loadtests'), { recursive: true });
  writeFileSync(join(home, 'loadtests/load.js'), 'export default function () {}\n');
  writeFileSync(join(home, 'rules.yml'), `groups: [{ name: g, rules: [{ alert: ${alert}, expr: members < 3 }] }]\n`);
  const load = '{ script: load.js, rate: 10/s, duration: 30s }';
  writeFileSync(
    join(home, 's.yaml'),
    `{ version: 2, id: s, title: S, system: x, load: ${load}, criteria: ${criteria} }`,
  );
  const manifest = {
    name: 'x',
    metrics: { path: '/metrics' },
    nodes: { default: 3, min: 1 },
    files: { rules: ['rules.yml'] },
  } as unknown as SystemManifest;
  const systems = new Systems({ x: async () => ({ default: manifest }) }, home);
  const loaded = await scenarioLoader(PROJECT_ROOT, systems).load('s.yaml', { ci: false, timeScale: 1 });
  const rules = (await rulesOf(PROJECT_ROOT, loaded)).alerts.get('ClusterNodeDown') ?? [];
  return {
    expects: loaded.scenario.criteria.filter((each) => each.alert === 'ClusterNodeDown').map((each) => each.expect),
    rules: rules.length,
  };
}

test("Gameday's alert for dead nodes is judged only if the scenario names it", async () => {
  expect(await nodeAlertWith('Other')).toEqual({ expects: [], rules: 0 });
  const named = '[{ alert: ClusterNodeDown, expect: silent }]';
  expect(await nodeAlertWith('Other', named)).toEqual({ expects: ['silent'], rules: 2 });
});

test("a system's own alert of that name is judged like any other, and without Gameday's", async () => {
  expect(await nodeAlertWith('ClusterNodeDown')).toEqual({ expects: ['silent'], rules: 1 });
});
