import { mkdtempSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { adoptedFiles } from './adopted_files.ts';
import { chartCandidates } from './chart_search.ts';
import { createHome } from './create_home.ts';
import type { InitOptions } from './options.ts';
import { Repository } from './repository.ts';
import { MONITOR, PROMETHEUS_RULE, WITHOUT_COMPOSE, WORKLOAD } from './testing/charts.ts';
import { type Files, writeRepository } from './testing/repository.ts';

const directory = folderForEachTest();
const PLAIN = { 'k8s/app/api.yaml': WORKLOAD, 'k8s/monitor.yaml': MONITOR, 'k8s/rules.yaml': PROMETHEUS_RULE };

function repository(files: Files): string {
  const folder = mkdtempSync(join(directory, 'shop'));
  writeRepository(folder, { ...WITHOUT_COMPOSE, ...files });
  return folder;
}

async function init(files: Files, flags: InitOptions = {}) {
  const folder = repository(files);
  const trial = () => Promise.reject(new Error('nothing may be started'));
  const { summary, commands } = await createHome({ workingDirectory: folder, takenNames: [] }, '.', flags, trial);
  const text = [...summary!.rows.map((row) => row.join(' ')), ...summary!.notes].join('\n');
  return { manifest: readFileSync(join(folder, 'system.ts'), 'utf8'), text, commands };
}

test('the candidates are what can be deployed as a whole, production first', () => {
  const folder = repository({
    'chart/Chart.yaml': 'name: shop',
    'chart/charts/db/Chart.yaml': 'name: db',
    'chart/templates/api.yaml': WORKLOAD,
    'common/Chart.yaml': 'name: common\ntype: library',
    'examples/demo/Chart.yaml': 'name: demo',
    'deploy/base/kustomization.yaml': 'resources: [api.yaml]',
    'deploy/base/api.yaml': WORKLOAD,
    'deploy/dev/kustomization.yaml': 'resources: [../base]',
    'deploy/prod/kustomization.yaml': 'resources: [../base]',
    'k8s/api.yaml': WORKLOAD,
  });
  const found = chartCandidates(new Repository(folder)).map(([path]) => relative(folder, path!));
  expect(found).toEqual(['deploy/prod', 'chart', 'deploy/dev', 'k8s']);
});

test('with only manifests, init starts nothing and writes a script', async () => {
  const { manifest, text, commands } = await init({ ...PLAIN, 'k6/load.js': undefined });
  expect(manifest).toContain("kubernetes: { path: 'k8s' }");
  expect(manifest).toContain("metrics: { path: '/stats' }");
  expect(manifest).not.toMatch(/start|compose|rules/);
  expect(text).toContain('load k6/load.ts to the Service api:8080');
  expect(text).toContain('rules 1 alert in the chart\n');
  expect(text).not.toMatch(/No trial|not judged|inconclusive/);
  expect(commands).toContain('run --context NAME');
});

test('a command stays the way to start nodes, and no rule or dashboard is there twice', async () => {
  const dashboard = (title: string) => JSON.stringify({ title, panels: [{ targets: [{ expr: 'up' }] }] });
  const data = { 'api.json': dashboard('API') };
  const files = {
    ...PLAIN,
    'k8s/panels.json': JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'panels' }, data }),
    'grafana/api.json': dashboard('API'),
    'grafana/other.json': dashboard('Other'),
    'rules/same.yml': 'groups:\n- name: a\n  rules:\n  - { alert: ApiDown, expr: up == 0 }',
    'rules/other.yml': 'groups:\n- name: a\n  rules:\n  - { alert: Other, expr: up == 0 }',
  };
  const { manifest } = await init(files, { command: 'serve' });
  expect(manifest).toMatch(/start: .*\n {2}kubernetes: /);
  expect(manifest).toContain("files: { rules: ['rules/other.yml'], dashboards: ['grafana/other.json'] }");
  expect((await init(files, { command: 'serve', chart: false })).manifest).not.toContain('kubernetes');
});

test('a folder that mixes environments gives way to one of them', async () => {
  const { manifest, text } = await init({ 'k8s/dev/api.yaml': WORKLOAD, 'k8s/staging/api.yaml': WORKLOAD });
  expect(manifest).toContain("path: 'k8s/dev'");
  expect(text).toContain('k8s/staging. --chart chooses');
});

test('the namespace is the one that the rules expect, unless the objects name another', async () => {
  const rules = { ...PLAIN, 'k8s/rules.yaml': PROMETHEUS_RULE.replace('job="api"', 'namespace="store"') };
  expect((await init(rules)).manifest).toContain("kubernetes: { path: 'k8s', namespace: 'store' }");
  const placed = WORKLOAD.replace('{ name: api }', '{ name: api, namespace: shop }');
  expect((await init({ ...rules, 'k8s/app/api.yaml': placed })).manifest).not.toContain('namespace');
});

test('a broken chart is left out if something else starts the nodes', async () => {
  const files = { 'k8s/api.yaml': `${WORKLOAD}---\n[` };
  expect((await init(files, { command: 'serve' })).text).toMatch(
    /The chart is left out: .*api\.yaml is not valid YAML/,
  );
  await expect(init(files)).rejects.toThrow('api.yaml is not valid YAML');
});

test.each<[InitOptions, string]>([
  [{ chart: ['gone'] }, '--chart gone does not exist'],
  [{ set: { a: 'b' } }, '--values and --set need a Helm chart'],
  [{ service: 'web' }, 'the chart has no Service web'],
])('%j is refused', (flags, message) => expect(init(PLAIN, flags)).rejects.toThrow(message));

test('a chart without monitoring is left out beside a command, unless it is named', async () => {
  const files = { 'k8s/api.yaml': WORKLOAD };
  expect((await init(files, { command: 'serve' })).manifest).not.toContain('kubernetes');
  expect((await init(files, { command: 'serve', chart: ['k8s'] })).manifest).toContain('kubernetes');
});

test("the monitors' namespace counts before that of a dependency", async () => {
  const { manifest, text } = await init({
    ...PLAIN,
    'k8s/monitor.yaml': MONITOR.replace('spec: {', 'spec: { namespaceSelector: { matchNames: [shop] },'),
    'k8s/rules.yaml': PROMETHEUS_RULE.replace('up{job="api"}', 'pg_up{namespace="databases"}'),
  });
  expect(manifest).toContain("namespace: 'shop'");
  expect(text).toContain('The namespace shop is a guess');
});

test('a secret value for Helm stays out of the manifest', () => {
  const set = { 'db.password': 'quince-jelly', 'db.existingSecret': 'db-login', replicas: '2' };
  const adoption = {
    script: 'load.js',
    isScriptNew: true,
    rules: [],
    ruleFiles: [],
    dashboards: [],
    chart: { field: { set } },
  };
  expect(adoptedFiles('shop', directory, adoption as never)[0]!.text).toContain(
    "{ 'db.password': process.env.CHART_DB_PASSWORD ?? '', 'db.existingSecret': 'db-login', replicas: '2' }",
  );
});
