import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { chartIngredients } from './chart.ts';
import { compareServices } from './services.ts';

const folder = temporaryFolder();

const USUAL = { image: 'shop:1', content: 'sha256:1', replicas: 2, mode: 'fast' };

async function side({ image, content, replicas, mode }: typeof USUAL) {
  const tree = mkdtempSync(join(folder, 'side-'));
  mkdirSync(join(tree, 'deploy'));
  writeFileSync(
    join(tree, 'deploy/shop.yaml'),
    `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: api },
       spec: { replicas: ${replicas}, template: { spec: { containers: [{ name: api, image: "${image}" }] } } } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { mode: ${mode} } }`,
  );
  const running = { service: 'api', image, imageContent: content, builtFrom: [], mounted: [], settings: {} };
  return { tree, ingredients: await chartIngredients({ path: 'deploy' }, tree, [running]) };
}

async function inspect(changed: string[], change: Partial<typeof USUAL>) {
  const [base, head] = [await side(USUAL), await side({ ...USUAL, ...change })];
  const trees = { base: base.tree, head: head.tree };
  const checkouts = { worktree: '/mine', folder, trees, changed, borrowed: [], building: { from: 0, to: 0 } };
  return compareServices(base.ingredients, head.ingredients, ['api'], checkouts);
}

test('a change to the chart is named by object and setting, without its values', async () => {
  expect(await inspect(['deploy/shop.yaml'], { replicas: 3, mode: 'slow' })).toEqual({
    differences: ['api: other replicas', 'ConfigMap/settings: other data'],
  });
});

test('a new image carries a change to the source', async () => {
  const found = await inspect(['src/main.go', 'deploy/shop.yaml'], { image: 'shop:2', content: 'sha256:2' });
  expect(found.differences).toEqual(['api: image shop:1 → shop:2']);
  expect(found.doubt).toBeUndefined();
});

test.each([
  ['nothing else has changed', {}],
  ['the chart has changed too', { replicas: 3 }],
  ['the same image has a new tag', { image: 'shop:2' }],
])('a change to the source is not measured if %s', async (_, change) => {
  const { doubt } = await inspect(['src/main.go', 'deploy/shop.yaml'], change);
  expect(doubt).toMatch(/the change to src\/main.go was not measured in api: .* --base image\/api=OLD/);
});
