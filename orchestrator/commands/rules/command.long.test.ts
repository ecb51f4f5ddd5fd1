import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { Ajv } from 'ajv';
import { parse } from 'yaml';
import { exportRemarks } from '../../inputs/export/remarks.ts';
import { exportRules } from '../../inputs/rules/export.ts';
import { commandLine } from '../testing/command_line.ts';

const exported = (...words: string[]) => commandLine(['rules', 'export', ...words]);

test('a PrometheusRule has the shape that its definition asks for, and objectives come from a scenario', async () => {
  const { code, stdout } = await exported(
    '--format',
    'prometheusrule',
    '--scenario',
    'kv/leader-kill',
    '--label',
    'release=prometheus',
  );
  expect(code).toBe(0);
  const resource = parse(stdout);
  expect(resource).toMatchObject({
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name: 'gameday-kv', labels: { release: 'prometheus' } },
  });
  // Of the operator 0.93.0: example/prometheus-operator-crd/monitoring.coreos.com_prometheusrules.yaml
  const schema = JSON.parse(readFileSync(join(import.meta.dirname, '../testdata/prometheusrule.schema.json'), 'utf8'));
  const ajv = new Ajv({
    strict: false,
    unicodeRegExp: false,
    code: { regExp: Object.assign(withoutFlags, { code: 'RegExp' }) },
  });
  const validate = ajv.compile(schema);
  expect([validate(resource), validate.errors]).toEqual([true, null]);
  expect(validate({ ...resource, spec: { groups: [{ ...resource.spec.groups[0], interval: '30 s' }] } })).toBe(false);
  const names = resource.spec.groups.map(({ name }: { name: string }) => name);
  expect(new Set(names).size).toBe(names.length);
});

/** The schema is written for Go, whose `(?i)` JavaScript has not. */
function withoutFlags(pattern: string): RegExp {
  return new RegExp(pattern.replace('(?i)', ''));
}

describe('what is wrong is said', () => {
  test.each([
    [
      ['--system', 'kv', '--format', 'prometheus'],
      /KvFsyncSlow needs the objective write_p99: --objective write_p99=50ms, or use --scenario/,
    ],
    [
      ['--system', 'kv', '--format', 'prometheus', '--objective', 'write_p9=50ms'],
      /unknown objective "write_p9".*did you mean "write_p99"/,
    ],
    [
      ['--system', 'kv', '--format', 'prometheus', '--objective', 'write_p99=5%'],
      /the objective write_p99 has the wrong unit: write it like write_p99=50ms/,
    ],
    [['--system', 'kv', '--format', 'prometheus', '--objective', 'write_p99'], /expected name=value/],
    [
      ['--system', 'kv', '--format', 'prometheusrule', '--objective', 'write_p99=50ms', '--name', 'Not_A_Name'],
      /--name Not_A_Name: Kubernetes allows only/,
    ],
    [['--format', 'prometheus', '--scrape-interval', '5m'], /Expected whole seconds, from 1s to 2m/],
    [['--format', 'yaml'], /Allowed choices are prometheus, prometheusrule/],
  ])('%j', async (words, message) => {
    const { code, stdout, stderr } = await exported(...words);
    expect([code, stdout, stderr]).toEqual([2, '', expect.stringMatching(message)]);
  });
});

test("a system's own rules and what all share, and where to look for its scenarios", async () => {
  const system = ['--system', 'examples/etcd/system.ts'];
  const { code, stdout, stderr: remarks } = await exported('--format', 'prometheus', ...system);
  expect([code, stdout.includes('alert: EtcdNoLeader')]).toEqual([0, true]);
  expect(stdout).not.toMatch(/kv|ErrorBudgetBurn|record: (?!job:cluster_targets)|docs\/runbooks/);
  expect(remarks).toMatch(/no link to a runbook: copy \S+ to examples\/etcd\/runbooks\/ClusterNodeDown.md/);
  expect(remarks).toContain('`dashboard_url` is only a path, such as d/gameday-etcd: pass --dashboard-base URL');
  const { stderr } = await exported('--format', 'prometheus', '--scenario', 'leader-kil', ...system);
  expect(stderr).toBe(
    'unknown scenario "leader-kil" — did you mean "leader-kill"? `npx gameday list --system examples/etcd/system.ts` shows them all',
  );
});

test('a base that is no URL is taken, with a warning', async () => {
  const words = ['--format', 'prometheus', '--system', 'examples/etcd/system.ts', '--dashboard-base', '/grafana/'];
  const { code, stderr } = await exported(...words);
  expect([code, stderr]).toEqual([0, expect.stringMatching(/looks like \/grafana\/d\/\S+, which will not open/)]);
});

test('an export has the rules of all documents, and says all that it changes or leaves out', () => {
  const text = `
kind: PrometheusRule
metadata: { name: shop }
spec:
  groups:
    - name: g
      partial_response_strategy: warn
      rules:
        - { alert: Slow, expr: 'p99 > gameday_objective_read_p99_seconds', annotations: { drill: slow } }
        - { record: p99, expr: max(latency) }
        - { record: clients, expr: k6_vus }
---
groups: [{ name: g, rules: [{ alert: Restarted, expr: 'count by (run_id) (redis_instance_info) > 1' }] }]
---
kind: ConfigMap
data: { rules: 'groups: [{ name: h, rules: [{ alert: Hidden, expr: a }] }]' }
`;
  const other = { name: 'b.yml', text: 'groups: [{ name: g, rules: [{ alert: Other, expr: b }] }]' };
  const objectives = new Map([['gameday_objective_read_p99_seconds', 0.2]]);
  const options = { objectives, scrapeIntervalMs: 15_000 };
  expect(exportRemarks(exportRules([{ name: 'a.yml', text }, other], options), options)).toEqual([
    'exported 3 alerts and 1 recording rule',
    'left out 1 recording rule on metrics that only a run has: clients',
    'numbered the groups with duplicate names: "g (3)"',
    'moved recording rules before the rules that read them, in "g"',
    'wrote 0.2 for gameday_objective_read_p99_seconds',
    'left out annotations that only Gameday reads: `drill`',
    'left out the `metadata` of the PrometheusRules in a.yml: name, namespace and labels',
    'left out `partial_response_strategy` of "g": only Thanos supports it',
    'a.yml:15:1: warning: the rules of this ConfigMap are left out: only PrometheusRules are read',
    'made for a scrape every 15 s or more often (--scrape-interval): a fault of less than 30 s may not fire any alert',
  ]);
});
