import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { copyRun } from './artifact.ts';

const folder = folderForEachTest();

async function copyWith(rule: object) {
  const run = join(folder, 'run');
  for (const name of ['tsdb', 'prometheus/rules']) mkdirSync(join(run, name), { recursive: true });
  writeFileSync(join(run, 'tsdb/chunk'), '');
  writeFileSync(join(run, 'prometheus/rules/shop.yml'), JSON.stringify({ groups: [{ rules: [rule] }] }));
  const { warnings } = await copyRun(run, join(folder, 'reports'));
  return { warnings, hasSeries: existsSync(join(folder, 'reports/run/tsdb')) };
}

test('the series are left out if a mask changes what a rule selects', async () => {
  expect(await copyWith({ expr: 'errors_total{url="/items?page_token=next"} > 0' })).toEqual({
    warnings: [expect.stringMatching(/series of run are left out, because a rule .*page_token=XXXX/)],
    hasSeries: false,
  });
});

test('a mask in an annotation keeps the series', async () => {
  const rule = { expr: 'up == 0', annotations: { dashboard: 'http://grafana/?token=abc123' } };
  expect(await copyWith(rule)).toEqual({ warnings: [], hasSeries: true });
});

test('the copy has the thresholds by which `recheck` judges a row of --dependencies', async () => {
  const run = join(folder, 'run');
  mkdirSync(run);
  writeFileSync(join(run, 'thresholds.json'), '[]');
  await copyRun(run, join(folder, 'reports'));
  expect(existsSync(join(folder, 'reports/run/thresholds.json'))).toBe(true);
});
