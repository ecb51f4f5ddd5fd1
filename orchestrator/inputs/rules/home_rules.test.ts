import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { formatProblem } from '../../model/problems.ts';
import { PROJECT_ROOT } from '../project.ts';
import { ScenarioCatalogue } from '../scenario/catalogue.ts';
import { readRules } from './catalogue.ts';
import { HomeRules } from './home_rules.ts';
import { scenarioFinder } from './links.ts';

const home = folderForEachTest();
beforeEach(() => {
  for (const folder of ['rules', 'runbooks', 'scenarios/drills']) mkdirSync(join(home, folder), { recursive: true });
  writeFileSync(join(home, 'runbooks/Down.md'), '# Down\n');
  writeFileSync(join(home, 'scenarios/drills/down.yaml'), 'version: 1\n');
});

const manifest = { name: 'x', files: { rules: ['rules/x.yml'] } } as unknown as SystemManifest;

async function problems(annotations: string, more = ''): Promise<string[]> {
  const text = `groups:\n  - name: g\n    rules:\n      - { alert: Down, expr: up == 0, annotations: { ${annotations} } ${more} }\n`;
  writeFileSync(join(home, 'rules/x.yml'), text);
  const found = await new HomeRules(PROJECT_ROOT, home).problems(
    manifest,
    scenarioFinder(home, new ScenarioCatalogue(home)),
  );
  return found.map(formatProblem);
}

test.each([
  'drill: drills/down, runbook_url: runbooks/Down.md',
  'runbook_url: "{{ $externalLabels.runbook_base }}runbooks/Down.md#what-to-do"',
  'runbook_url: "https://example.org/Nowhere.md"',
  'runbook_url: "{{ $labels.base }}/Nowhere.md"',
])('annotations that lead somewhere, or out of the home: %s', async (annotations) => {
  expect(await problems(annotations)).toEqual([]);
});

test('a runbook may be named from the root of the repository', async () => {
  const inside = `${basename(home)}/runbooks`;
  expect(await problems(`runbook_url: "{{ $externalLabels.runbook_base }}${inside}/Down.md"`)).toEqual([]);
  expect(await problems(`runbook_url: "{{ $externalLabels.runbook_base }}${inside}/Dwn.md"`)).toHaveLength(1);
});

test('annotations that lead nowhere are mistakes, with their place and the nearest name', async () => {
  expect(await problems('drill: drills/dwn, runbook_url: runbooks/Dwn.md')).toEqual([
    'rules/x.yml:4:9: Down: unknown scenario "drills/dwn" — did you mean "drills/down"? `gameday list` shows them all',
    'rules/x.yml:4:9: Down: its runbook runbooks/Dwn.md does not exist — did you mean "runbooks/Down.md"?',
  ]);
});

test('all mistakes are there at once, in the order of the file', async () => {
  expect(await problems('drill: drills/dwn', ', fro: 5m }\n      - { alert: B, expr: "b >"')).toEqual([
    expect.stringMatching(/^rules.x.yml:4:9: Down: unknown scenario "drills.dwn"/),
    'rules/x.yml:4:76: unknown field "fro" in a rule — did you mean "for"?',
    expect.stringMatching(/^rules.x.yml:5:9: B: /),
  ]);
});

test('a file in another encoding is a mistake like others', async () => {
  const text = 'groups:\n  - name: größe\n    rules: [{ alert: Down, expr: up == 0, fro: 5m }]\n';
  writeFileSync(join(home, 'rules/x.yml'), text, 'latin1');
  const found = await new HomeRules(PROJECT_ROOT, home).problems(manifest, () => undefined);
  expect(found.map(formatProblem)).toEqual([
    'rules/x.yml:2:1: line 2 has a character that is not UTF-8: save the file as UTF-8',
    expect.stringContaining('unknown field "fro"'),
  ]);
});

test('a home may have no rules of its own', async () => {
  expect((await readRules(PROJECT_ROOT, [])).alerts.size).toBe(0);
});

test('whoever looks for other mistakes gets the rest of the rules, and nobody else does', async () => {
  writeFileSync(join(home, 'rules/x.yml'), 'groups: [{ name: g, rules: [{ alret: Down, expr: up == 0 }] }]');
  await expect(new HomeRules(PROJECT_ROOT, home).alerts(manifest)).rejects.toThrow('unknown field "alret"');
  const alerts = await new HomeRules(PROJECT_ROOT, home, { despiteMistakes: true }).alerts(manifest);
  expect(alerts.map(({ name }) => name)).toContain('Down');
});

test('a rule that only a running Prometheus can evaluate says why', async () => {
  const rules = ['up == 0', 'up @ 1 == 0'].map((expr) => `{ alert: Down, expr: ${expr} }`);
  writeFileSync(join(home, 'rules/x.yml'), `groups: [{ name: g, rules: [${rules.join(', ')}] }]`);
  const alerts = await new HomeRules(PROJECT_ROOT, home).alerts(manifest);
  expect(alerts.find(({ name }) => name === 'Down')).toMatchObject({
    metrics: ['up'],
    unjudged: expect.stringContaining('@ 1'),
  });
});
