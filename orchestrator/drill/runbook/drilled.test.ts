import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { kubernetes } from '../../backends/kubernetes/backend.ts';
import { processes } from '../../backends/processes/backend.ts';
import type { StoredRun } from '../../run/backend.ts';
import type { PlannedRun } from '../../run/conductor.ts';
import { DrilledRunbooks } from './drilled.ts';

const home = mkdtempSync(join(tmpdir(), 'drilled-'));
writeFileSync(join(home, 'Down.md'), '```console drill\n$ true\n```\n');
afterAll(() => rmSync(home, { recursive: true }));

test.each([
  ['inconclusive', processes],
  ['not run', kubernetes],
])('commands that did not start although the alert fired are %s', async (result, backend) => {
  const plan = { backend, loaded: { home, manifest: { name: 'kv', files: { runbooks: '.' } } } };
  const criteria = [{ alert: 'Down', expect: 'firing', firing: [{ from: 0, to: 1, labels: {} }] }];
  const drilled = new DrilledRunbooks(plan as unknown as PlannedRun, ['Down'], new Map());
  const results = await drilled.results({ record: { verdict: { criteria } } } as unknown as StoredRun);
  expect(results.get('Down')!.steps).toMatchObject([{ text: 'true', result }]);
});
