import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { ruleFiles, Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { loadDashboards } from '../../orchestrator/report/dashboards.ts';
import { loadReference } from '../../orchestrator/report/reference.ts';

const ROOT = resolve(import.meta.dirname, '../..');

test('every reference names panels and alerts that there are', async () => {
  const systems = await Systems.project(ROOT);
  const manifests = (await systems.manifests()).filter(({ files }) => files.reference !== undefined);
  expect(manifests.map(({ name }) => name)).toContain('counter');
  for (const { files } of manifests) {
    const reference = await loadReference(resolve(ROOT, files.reference!));
    const dashboards = await loadDashboards(
      ['grafana/dashboards/overview.json', ...(files.dashboards ?? [])].map((file) => resolve(ROOT, file)),
    );
    const titles = dashboards.flatMap(({ rows }) => rows.flatMap(({ panels }) => panels.map(({ title }) => title)));
    const rules = ruleFiles(ROOT, ROOT, files.rules).map((file) => readFileSync(file, 'utf8'));
    for (const { panel, alerts } of reference!.rows) {
      if (panel !== undefined) expect(titles).toContain(panel);
      for (const alert of alerts) expect(rules.join('\n')).toContain(`alert: ${alert}\n`);
    }
  }
});
