import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import { readRuleFile } from '../../inputs/rules/file.ts';
import { writeStandingFiles } from './prometheus_files.ts';

const root = join(import.meta.dirname, '../../..');
const home = mkdtempSync(join(tmpdir(), 'standing-'));
afterAll(() => rmSync(home, { recursive: true }));

test("a user's standing cluster has an alert for its own dead nodes, and links with a base", () => {
  const own =
    'groups: [{ name: g, rules: [{ alert: Full, expr: full, annotations: { runbook_url: runbooks/Full.md } }] }]';
  writeFileSync(join(home, 'shop.yml'), own);
  const manifest = { name: 'shop', nodes: { default: 1 }, files: { rules: ['shop.yml'] } } as unknown as SystemManifest;
  const links = { runbookBase: 'http://127.0.0.1:1/docs/', dashboardBase: 'http://127.0.0.1:2/' };
  const file = writeStandingFiles({ root, home, manifest, nodes: [] }, home, undefined, links);

  const configuration = parse(readFileSync(file, 'utf8'));
  expect(configuration.global.external_labels).toEqual({
    runbook_base: links.runbookBase,
    dashboard_base: links.dashboardBase,
  });
  const alerts = (configuration.rule_files as string[])
    .flatMap((name) => readRuleFile({ name, text: readFileSync(join(dirname(file), name), 'utf8') }).groups)
    .flatMap(({ rules }) => rules.filter(({ alert }) => alert !== undefined));
  expect(alerts).toMatchObject([
    { alert: 'Full', annotations: { runbook_url: '{{ $externalLabels.runbook_base }}runbooks/Full.md' } },
    { alert: 'ClusterNodeDown', expr: 'up{job="shop"} == 0', labels: { system: 'shop', route: 'page' } },
    { alert: 'ClusterNodeDown', expr: expect.stringContaining('{job="shop"}'), labels: { cause: 'vanished' } },
  ]);
});
