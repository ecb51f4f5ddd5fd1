import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { templateOf } from '../../model/kubernetes.ts';
import { renderChart } from './render.ts';
import { chartWith, idleValues, stableFields } from './values.ts';

const home = temporaryFolder();

const pods = (kind: string, name: string, image: string, more = '') =>
  `{ apiVersion: ${kind === 'Job' ? 'batch' : 'apps'}/v1, kind: ${kind}, metadata: { name: ${name} },
     spec: { template: { spec: { containers: [{ name: main, image: "${image}" }${more}] } } } }`;

function chartOf(path: string, ...objects: string[]) {
  writeFileSync(join(home, path), objects.join('\n---\n'));
  return { path };
}

const SHOP = chartOf(
  'shop.yaml',
  pods('Deployment', 'api', 'shop:1', ', { name: proxy, image: "envoy:1" }'),
  pods('Deployment', 'worker', 'shop:1'),
  pods('Job', 'migrate', 'shop:1'),
  pods('StatefulSet', 'db', 'postgres:18'),
);

async function imagesWith(values: Record<string, string>) {
  const { objects } = await renderChart(chartWith(SHOP, values), home);
  return objects.flatMap((object) => templateOf(object)!.spec.containers.map(({ image }) => image)).join(' ');
}

test('a value overrides that of the manifest, and keeps the others', () => {
  const chart = { path: 'chart', set: { 'image.tag': '1', 'metrics.enabled': true } };
  expect(chartWith(chart, { 'image.tag': '2', 'image/db': 'postgres:19' })).toEqual({
    path: 'chart',
    set: { 'image.tag': '2', 'metrics.enabled': true },
    images: { db: 'postgres:19' },
  });
});

test('an image also goes to what shares the old one, unless that has its own', async () => {
  expect(await imagesWith({ 'image/api': 'shop:2' })).toBe('shop:2 envoy:1 shop:2 shop:2 postgres:18');
  expect(await imagesWith({ 'image/worker': 'shop:1', 'image/api': 'shop:2' })).toMatch(/^shop:2 envoy:1 shop:1 /);
  expect(await imagesWith({})).toBe('shop:1 envoy:1 shop:1 shop:1 postgres:18');
});

test('an image for an unknown workload is refused', () =>
  expect(imagesWith({ 'image/wroker': 'shop:2' })).rejects.toThrow(/no workload wroker.*did you mean "worker"/));

test('a value that changes no object is named', async () => {
  expect(await idleValues(SHOP, { replicaCount: '3', 'image/api': 'shop:2' }, home)).toEqual(['replicaCount']);
});

test('fields and objects that change from one rendering to the next do not count', async () => {
  const render = (random: string) =>
    chartOf(
      'random.yaml',
      `{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { mode: fast, salt: ${random} } }`,
      pods('Job', `migrate-${random}`, 'shop:1'),
    );
  await renderChart(render('abc'), home);
  const fields = await stableFields(render('xyz'), home);
  expect([...fields.keys()]).toEqual(['ConfigMap/settings']);
  expect([...fields.get('ConfigMap/settings')!].filter(([path]) => path.startsWith('data'))).toEqual([
    ['data.mode', 'fast'],
  ]);
});
