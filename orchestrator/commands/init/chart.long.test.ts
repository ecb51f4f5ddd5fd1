// @needs helm kubectl
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { MONITOR, PROMETHEUS_RULE, WITHOUT_COMPOSE, WORKLOAD } from '../../init/testing/charts.ts';
import { type Files, writeRepository } from '../../init/testing/repository.ts';
import { renderChart } from '../../inputs/kubernetes/render.ts';
import { commandLine, root } from '../testing/command_line.ts';

const directory = folderForEachTest();
const CHART = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
const when = (condition: string, text: string) => `{{- if ${condition} }}\n${text}{{- end }}\n`;
const configMap = (data: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: ${data}\n`;

async function init(files: Files, ...flags: string[]) {
  const folder = mkdtempSync(join(directory, 'shop'));
  writeRepository(folder, { ...WITHOUT_COMPOSE, ...files });
  const result = await commandLine(['init', ...flags], { workingDirectory: folder, base: join(folder, '.gameday') });
  return { ...result, folder, manifest: () => readFileSync(join(folder, 'system.ts'), 'utf8') };
}

test('init finds the switches of the monitoring by trying them, and an edit of the chart counts', async () => {
  const hasOperator = '(.Capabilities.APIVersions.Has "monitoring.coreos.com/v1")';
  const { code, folder, manifest } = await init({
    'chart/Chart.yaml': CHART,
    'chart/values.yaml': 'ops: { watched: false, pages: false }\ngrafana: { enabled: false }',
    'chart/templates/api.yaml': WORKLOAD,
    'chart/templates/monitor.yaml': when(`and .Values.ops.watched ${hasOperator}`, MONITOR),
    'chart/templates/alerts.yaml': when('and .Values.ops.pages .Values.ops.watched', PROMETHEUS_RULE),
    'chart/templates/grafana.yaml': when('.Values.grafana.enabled', WORKLOAD.replaceAll('name: api', 'name: grafana')),
  });
  expect(code).toBe(0);
  expect(manifest()).toContain("kubernetes: { path: 'chart', set: { 'ops.pages': true, 'ops.watched': true } }");
  writeFileSync(join(folder, 'chart/templates/alerts.yaml'), PROMETHEUS_RULE.replace('== 0', '== ('));
  // This process has rendered the chart already.
  const check = promisify(execFile)(process.execPath, [join(root, 'bin/gameday.mjs'), 'check'], { cwd: folder });
  const { stdout, stderr } = await check.catch((error) => error);
  expect(stdout + stderr).toMatch(/chart\/shop\/templates\/alerts\/api\.yaml:\d+:\d+: ApiDown: could not parse/);
});

test("a missing value or subchart gives Helm's message and the next step", async () => {
  const files = {
    'chart/Chart.yaml': CHART,
    'chart/templates/api.yaml': `${WORKLOAD}---\n${configMap('{ a: {{ required "name a host" .Values.host | quote }} }')}`,
  };
  expect(await init(files)).toMatchObject({ code: 2, stderr: expect.stringMatching(/name a host\n.*--set/) });
  expect((await init({ ...files, 'chart/values-dev.yaml': 'host: a' })).manifest()).toContain('chart/values-dev.yaml');
  const dependencies = 'dependencies: [{ name: db, version: 1.0.0, repository: "file://../db" }]';
  expect((await init({ ...files, 'chart/Chart.yaml': CHART + dependencies })).stderr).toContain(
    'helm dependency update',
  );
});

test('a chart around the home keeps commas, hooks and its random values', async () => {
  const hook = (name: string) =>
    `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, annotations: { helm.sh/hook: ${name} } }\n`;
  writeRepository(directory, {
    'Chart.yaml': CHART,
    // Helm refuses a chart with such a file.
    '.gameday/runs/1/requests.ndjson': ' '.repeat(6e6),
    'templates/a.yaml': configMap('{ hosts: "{{ .Values.hosts }}", random: "{{ randAlpha 9 }}" }'),
    'templates/b.yaml': `${hook('pre-install')}---\n${hook('test')}`,
  });
  const chart = { path: '.', set: { hosts: 'a,b=c' } };
  const rendered = await renderChart(chart, directory);
  expect(rendered).toMatchObject({
    namespace: 'shop',
    objects: [{ data: { hosts: 'a,b=c' } }, { metadata: { name: 'pre-install' } }],
  });
  expect(await renderChart(chart, directory)).toEqual(rendered);
});

test('with a Compose file, the nodes are the services that the monitors scrape', async () => {
  const compose = "services:\n  web: { build: web, ports: ['8080:80'], depends_on: [api] }\n  api: { build: api }";
  const web = WORKLOAD.replaceAll(/(name|app): api/g, '$1: web');
  const { manifest } = await init({
    'compose.yaml': compose,
    'k8s/all.yaml': [WORKLOAD, web, MONITOR, PROMETHEUS_RULE].join('---\n'),
  });
  expect(manifest()).toContain("compose: { file: 'compose.yaml', services: ['api:8080'], entry: 'web' }");
  expect(manifest()).toContain("kubernetes: { path: 'k8s' }");
});

test('init takes the overlay of a kustomization', async () => {
  const { stdout, manifest } = await init({
    'k8s/base/kustomization.yaml': 'resources: [api.yaml, rules.yaml]',
    'k8s/base/api.yaml': WORKLOAD,
    'k8s/base/rules.yaml': PROMETHEUS_RULE,
    'k8s/prod/kustomization.yaml': 'namespace: store\nresources: [../base]',
  });
  expect(stdout).toContain('k8s/prod: api, in the namespace store');
  expect(manifest()).not.toContain('rules');
});
