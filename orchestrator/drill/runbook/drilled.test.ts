import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { kubernetes } from '../../backends/kubernetes/backend.ts';
import { processes } from '../../backends/processes/backend.ts';
import type { StoredRun } from '../../run/backend.ts';
import type { RunPlan } from '../../run/conductor.ts';
import { DrilledRunbooks } from './drilled.ts';

const home = temporaryFolder();
writeFileSync(join(home, 'Down.md'), '```console drill\n$ true\n```\n');

test.each([
  ['inconclusive', processes],
  ['not run', kubernetes],
])('commands that did not start although the alert fired are %s', async (result, backend) => {
  const plan = { backend, loaded: { home, manifest: { name: 'kv', files: { runbooks: '.' } } } };
  const criteria = [{ alert: 'Down', expect: 'firing', firing: [{ from: 0, to: 1, labels: {} }] }];
  const drilled = new DrilledRunbooks(plan as unknown as RunPlan, ['Down'], new Map());
  const results = await drilled.results(
    { record: { verdict: { criteria } } } as unknown as StoredRun,
    new AbortController().signal,
  );
  expect(results.get('Down')!.steps).toMatchObject([{ text: 'true', result }]);
});
