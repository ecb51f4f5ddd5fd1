import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { mask } from '../../../basics/secrets/mask.ts';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { DataDirectory } from '../../files/data_directory.ts';
import { completeManifest } from '../manifest/complete.ts';
import { helmObjects } from './helm.ts';
import { monitoringFiles, withChartFiles } from './monitoring_files.ts';
import { renderChart } from './render.ts';

const directory = folderForEachTest();
let count = 0;

/** Returns a new folder, since a process renders each path only once. */
function plain(files: Record<string, unknown>): { readonly path: string } {
  const path = `k8s-${count++}`;
  for (const [name, content] of Object.entries(files)) {
    const file = join(directory, path, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return { path };
}

const render = (files: Record<string, unknown>) => renderChart(plain(files), directory);
const object = (kind: string, name: string, rest = {}) => ({ apiVersion: 'v1', kind, metadata: { name }, ...rest });
const GROUPS = { groups: [{ name: 'api', rules: [{ alert: 'Down', expr: 'up == 0' }] }] };
const DASHBOARD = JSON.stringify({ title: 'API', panels: [{ targets: [{ expr: 'up' }] }] });

describe('plain manifests', () => {
  test('are read from documents, lists and JSON, without the files that are no objects', async () => {
    const { objects, namespace } = await render({
      'a.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: a }\n---\n---\nreplicas: 3\n',
      'b/list.json': { apiVersion: 'v1', kind: 'List', items: [object('Service', 'b')] },
      'c.yml': 'apiVersion: batch/v1\nkind: Job\nmetadata: { generateName: c- }',
      'notes.yaml': 'no: [YAML',
      '.hidden/d.yaml': object('Service', 'd'),
    });
    expect(objects.map(({ metadata }) => metadata.name)).toEqual(['a', 'b', 'c']);
    expect(namespace).toBe('default');
  });

  test('have the scalars that Kubernetes reads', async () => {
    const text = 'apiVersion: v1\nkind: X\nmetadata: { name: x }\nspec: [0644, yes, 2024-01-02, 12:30]';
    expect((await render({ 'x.yaml': text })).objects).toMatchObject([{ spec: [420, true, '2024-01-02', '12:30'] }]);
  });

  test('have no null, which Helm leaves for an empty value', async () => {
    const { objects } = await render({
      'a.json': object('Secret', 'a', { data: { key: null }, stringData: { other: null } }),
      'b.json': object('Pod', 'b', {
        spec: { containers: [{ env: null, args: [null] }], volumes: [{ emptyDir: null }] },
      }),
      'c.json': object('NetworkPolicy', 'c', {
        spec: { podSelector: null, ingress: [{ from: [{ podSelector: null }, null] }] },
      }),
    });
    expect(objects).toEqual([
      object('Secret', 'a', { data: { key: '' }, stringData: { other: '' } }),
      object('Pod', 'b', { spec: { containers: [{ args: [''] }], volumes: [{ emptyDir: {} }] } }),
      object('NetworkPolicy', 'c', { spec: { podSelector: {}, ingress: [{ from: [{}] }] } }),
    ]);
  });

  test('are refused with the name of a broken one', async () => {
    await expect(render({ 'api.yaml': 'apiVersion: v1\nkind: [' })).rejects.toThrow(/api\.yaml is not valid YAML/);
  });

  test("have the application's namespace, not that of its monitoring", async () => {
    const pod = (image: string, namespace: string) =>
      object('Pod', image, { metadata: { name: image, namespace }, spec: { containers: [{ image }] } });
    const pods = {
      'a.json': pod('grafana', 'watch'),
      'b.json': pod('prometheus', 'watch'),
      'c.json': pod('api', 'shop'),
    };
    expect((await render(pods)).namespace).toBe('shop');
  });

  test('have their secrets masked, and each caller gets its own objects', async () => {
    const chart = plain({ 's.json': object('Secret', 'db', { data: { url: btoa('quince-sherbet') } }) });
    (await renderChart(chart, directory)).objects[0]!.metadata.name = 'changed';
    expect((await renderChart(chart, directory)).objects[0]!.metadata.name).toBe('db');
    expect(mask('quince-sherbet')).not.toContain('quince');
  });
});

describe('the rules and dashboards of a chart', () => {
  test.each([
    ['rate(errors_total[5m] > 0', true],
    ['sum(rate(errors_total{job="a"}[5m])) >', true],
    ['rate(errors_total[5m]){job="a"} > 0', true],
    ['errors_total{job=a} > 0', true],
    ['rate({"errors.total"}[5m] > 0', true],
    ['rate({__name__="errors_total"}[5m] > 0', true],
    ['{job="a"} == 0', true],
    ['sum by (app) (count_over_time({app="a"} != "debug" [1m])) > 0', false],
    ['bytes_rate({app="a"} | logfmt [1m]) > 1e6', false],
    ['quantile_over_time(0.99, {app="a"} | json | unwrap ms [1m]) by (path) > 1', false],
  ])('whether the only rule of a ConfigMap, %s, is for Prometheus: %s', (expr, isRead) => {
    const text = JSON.stringify({ groups: [{ name: 'a', rules: [{ alert: 'A', expr }] }] });
    const objects = [object('ConfigMap', 'rules', { data: { 'rules.yml': text } })];
    expect(monitoringFiles({ objects, namespace: 'shop' })).toHaveLength(Number(isRead));
  });

  test("are those of PrometheusRules and ConfigMaps, without Loki's and Grafana's rules", () => {
    const data = {
      'rules.yml': 'groups:\n- name: a\n  rules:\n  - { alert: A, expr: up == 0 }',
      'loki.yml': 'groups:\n- name: a\n  rules:\n  - alert: A\n    expr: rate({app="a"} |= "error" [1m]) > 0',
      'logs.yml': 'groups:\n- name: a\n  rules:\n  - alert: A\n    expr: rate({app="a"} | json [1m]) > 0',
      'lines.yml': 'groups:\n- name: a\n  rules:\n  - alert: A\n    expr: rate({app="a"}[1m]) > 0',
      'grafana.yml': 'apiVersion: 1\ngroups:\n- name: a\n  rules:\n  - alert: A',
      '../../api.json': DASHBOARD,
    };
    const objects = [
      object('PrometheusRule', 'api', { spec: GROUPS }),
      object('PrometheusRule', 'empty', { spec: { groups: null } }),
      object('PrometheusRule', 'etcd', { spec: GROUPS }),
      object('ConfigMap', 'files', { data }),
      object('ConfigMap', 'loki-rules', { data: { 'rules.yml': data['rules.yml'] } }),
    ];
    const sources = {
      'PrometheusRule/api': 'shop/templates/alerts.yaml',
      'PrometheusRule/etcd': 'shop/charts/kube-prometheus-stack/templates/prometheus/rules-1.14/etcd.yaml',
      'ConfigMap/files': '../k8s',
    };
    expect(monitoringFiles({ objects, sources, namespace: 'shop' }).map(({ kind, name }) => [kind, name])).toEqual([
      ['rules', 'shop/templates/alerts/api.yaml'],
      ['rules', 'k8s/files/rules.yml'],
      ['dashboards', 'k8s/files/api.json'],
    ]);
  });

  const filesOf = async (kubernetes: { readonly path: string }, more = {}) => {
    const manifest = completeManifest(
      { version: 1, name: 'shop', kubernetes, ...more, files: { rules: ['own.yml'] } },
      directory,
    );
    return (await withChartFiles(manifest, directory, DataDirectory.named(join(directory, 'data')), {})).files;
  };

  test("are added to the manifest's files", async () => {
    const chart = plain({ 'alerts.json': object('PrometheusRule', 'api', { spec: GROUPS }) });
    const { rules } = await filesOf(chart);
    expect(rules).toEqual(['own.yml', `data/chart/${chart.path}/alerts/api.yaml`]);
    expect(readFileSync(join(directory, rules[1]!), 'utf8')).toContain('expr: up == 0');
  });

  test('that cannot be rendered stop only a command that asks for them', async () => {
    const files = await filesOf({ path: 'gone' });
    expect(files.scenarios).toBeUndefined();
    expect(() => files.rules).toThrow(/cannot render .*gone does not exist/);
    expect(() => Object.values(files)).toThrow('cannot render');
    expect(() => files.rules).not.toThrow('remove');
    const beside = await filesOf({ path: 'gone' }, { compose: { file: 'compose.yaml', services: ['api'] } });
    expect(() => beside.rules).toThrow('or remove `kubernetes` from the manifest');
  });
});

test.each([
  ['.Files.Glob "panels/*"', ['Chart.yaml', 'panels', 'templates']],
  ['.Files.Get .Values.file', ['Chart.yaml', 'panels', 'src', 'templates']],
])('Helm gets the parts of a chart around the home that %s may read', async (template, parts) => {
  const files = { 'Chart.yaml': '', 'templates/a.yaml': template, 'panels/a.json': '', 'src/main.go': '' };
  const path = join(directory, plain(files).path);
  const copied: string[] = [];
  const helm = async (words: readonly string[]) => String(copied.push(...readdirSync(words.at(-1)!)));
  await helmObjects(helm, { path, release: 'shop', namespace: 'shop' }, path);
  expect(copied).toEqual(parts);
});
