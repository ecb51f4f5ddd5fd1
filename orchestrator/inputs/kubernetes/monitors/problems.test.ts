import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../../api/system.ts';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { formatProblem } from '../../../model/problems.ts';
import { deadMonitors, monitoringProblems } from './problems.ts';
import { deployment, service, serviceMonitor } from './testing/charts.ts';

const home = temporaryFolder();
const groupsWith = (alert: string) => ({ groups: [{ name: 'api', rules: [{ alert, expr: 'up == 0' }] }] });

test('a dead monitor is named with its file, and so are rules that nothing deploys', async () => {
  const files = {
    'api.json': { apiVersion: 'v1', kind: 'List', items: [deployment('api'), service('api')] },
    'monitor.json': serviceMonitor({ endpoints: [{ port: 'metrics' }] }),
    'rules.json': { ...serviceMonitor(), kind: 'PrometheusRule', spec: groupsWith('Deployed') },
    'source.yaml': groupsWith('Deployed'),
    'forgotten.yaml': groupsWith('Forgotten'),
  };
  mkdirSync(join(home, 'k8s'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, 'k8s', name), JSON.stringify(content));
  const manifest = { kubernetes: { path: 'k8s' } } as SystemManifest;
  const cause = 'the Service api has no port named metrics: use http';
  expect((await monitoringProblems(manifest, home)).map(formatProblem)).toEqual([
    `k8s/monitor.json:1:1: warning: the ServiceMonitor metrics scrapes nothing: ${cause}`,
    expect.stringMatching(/^k8s\/forgotten.yaml:1:\d+: warning: the chart deploys none of the alerts/),
  ]);
  expect(await deadMonitors(manifest, home)).toEqual([{ kind: 'ServiceMonitor', name: 'metrics', cause }]);
});
