// @needs kubernetes

/** The rows of the audit that only Kubernetes has, on a chart with five defects and on its sound twin. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import type { AuditFinding } from '../../orchestrator/audit/findings.ts';
import { ClusterPlayground, context } from '../../orchestrator/backends/kubernetes/testing/cluster.ts';

const TIMEOUT_MS = 1_200_000;

/** Returns the exit code, and the findings that are more than warnings, by their ids. */
async function audited(values: readonly string[]) {
  const playground = new ClusterPlayground();
  try {
    cpSync(fileURLToPath(new URL('testing', import.meta.url)), playground.directory, { recursive: true });
    const kubernetes = { path: 'shop', values, set: { 'metrics.enabled': true } };
    const manifest = { version: 1, name: 'shop', kubernetes, metrics: { path: '/metrics' } };
    const system = playground.file('system.ts', `export default ${JSON.stringify(manifest)};`);
    const script = join(playground.directory, 'shop/load/orders.js');
    const flags = ['--system', system, '--context', context, '--only', 'kill,rollout,evict,spike', '--json'];
    const { code, stdout } = await playground.run('audit', script, ...flags);
    const findings = (JSON.parse(stdout).findings as AuditFinding[]).filter(({ result }) => result !== 'warning');
    return { code, found: Object.fromEntries(findings.map(({ id, text, cause }) => [id, `${text} ${cause}`])) };
  } finally {
    await playground.remove();
  }
}

test(
  'finds five defects with their causes',
  async () => {
    expect(await audited(['five_defects.yaml'])).toEqual({
      code: 1,
      found: {
        'shop-database-kill/crash': expect.stringMatching(
          /after shop-database was killed.*liveness probe GET \/health/,
        ),
        'spike/crash': expect.stringContaining('exceeding its memory limit of 128Mi'),
        'shop-rollout/dropped-requests': expect.stringContaining('shop has no preStop hook'),
        'shop-evict/blocked-drain': expect.stringContaining('PodDisruptionBudget shop needs 2 of 2 pods'),
        'shop/dead-monitor': expect.stringContaining('app.kubernetes.io/component=server'),
      },
    });
  },
  TIMEOUT_MS,
);

test(
  'passes the sound twin',
  async () => {
    expect(await audited([])).toEqual({ code: 0, found: {} });
  },
  TIMEOUT_MS,
);
