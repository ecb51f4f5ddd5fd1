/** The rules of kv as production takes them: promtool takes them, and they fire where the original does. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { stringify } from 'yaml';
import { obtain } from '../../../tools/obtain.ts';
import { Playground, root } from '../../testing/cli.ts';

const playground = new Playground();
let directory: string;
let promtool: string;
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'rules-'));
  promtool = (await obtain(['promtool'])).get('promtool')!.path;
});
afterAll(async () => {
  rmSync(directory, { recursive: true, force: true });
  await playground.remove();
});

const exported = (...words: string[]) => playground.run('rules', 'export', ...words);

/** The series under which KvFsyncSlow fires: fsyncs of 40 to 80 ms on one node, of 1 ms on the other. */
const INPUT = [
  ['slow', '0.04', '0x60'],
  ['slow', '0.08', '0+100x60'],
  ['slow', '+Inf', '0+100x60'],
  ['fast', '0.001', '0+100x60'],
  ['fast', '+Inf', '0+100x60'],
].map(([node, le, values]) => ({
  series: `kv_wal_fsync_duration_seconds_bucket{job="kv", instance="i", node="${node}", le="${le}"}`,
  values,
}));

/** What promtool says of the alert at 5 s, 40 s: an error shows every alert that it got. */
function firing(file: string, input: readonly object[]): string {
  const tests = [5, 40].map((second) => ({
    eval_time: `${second}s`,
    alertname: 'KvFsyncSlow',
    exp_alerts: [{ exp_labels: { never: 'so' } }],
  }));
  const test = {
    rule_files: [file],
    evaluation_interval: '1s',
    tests: [{ interval: '1s', input_series: input, alert_rule_test: tests }],
  };
  const testFile = join(directory, 'test.yml');
  writeFileSync(testFile, stringify(test));
  const { stdout, stderr, status } = spawnSync(promtool, ['test', 'rules', testFile], { encoding: 'utf8' });
  expect(status).toBe(1);
  return (stdout + stderr)
    .replaceAll(file, 'FILE')
    .replaceAll(/\s*(drill|depends_on_speed|dashboard_url|runbook_url)="[^"]*",?/g, '');
}

test('promtool takes it, and an alert fires there as the original does, with an objective that a run would export', async () => {
  const file = join(directory, 'exported.yml');
  const { code, stdout, stderr } = await exported(
    '--system',
    'kv',
    '--format',
    'prometheus',
    '--objective',
    'write_p99=50ms',
    '--scrape-interval',
    '1s',
    '--runbook-base',
    'https://git.example.org',
    '--output',
    file,
  );
  expect([code, stdout]).toEqual([0, '']);
  for (const line of [
    'alerts on metrics that only a run has: AvailabilityBelowObjective, ',
    'recording rules on metrics that only a run has: run:operations:success_ratio15s',
    'made for a scrape every 1 s ',
  ])
    expect(stderr).toContain(line);
  const text = readFileSync(file, 'utf8');
  expect(text).not.toMatch(/gameday_(?!indicators)|k6_|run_id|drill:/);
  expect(text).toContain('runbook_url: https://git.example.org/docs/runbooks/KvFsyncSlow.md');
  const check = spawnSync(promtool, ['check', 'rules', '--lint=all', '--lint-fatal', file], { encoding: 'utf8' });
  expect([check.status, check.stdout + check.stderr]).toEqual([0, expect.stringMatching(/SUCCESS: \d+ rules found/)]);
  const objective = (value: number) => ({
    series: 'gameday_objective_write_p99_seconds{job="gameday", instance="o"}',
    values: `${value}x60`,
  });
  const original = firing(join(root, 'alerts/kv.rules.yml'), [...INPUT, objective(0.05)]);
  expect(original).toMatch(/node="slow"/);
  expect(original).not.toMatch(/node="fast"/);
  expect(firing(file, INPUT)).toBe(original);
  // With another objective it would not fire: the number is the one that was given.
  expect(firing(join(root, 'alerts/kv.rules.yml'), [...INPUT, objective(0.5)])).not.toBe(original);
});

test("a user's rule that cannot be widened is refused with what to do, and long ranges bring no advice on scrapes", async () => {
  const manifest = join(directory, 'system.ts');
  const fields = {
    version: 1,
    name: 'shop',
    title: 'Shop',
    nodes: { default: 1, min: 1, max: 3 },
    ports: [{ name: 'http', first: 22101 }],
    paths: { ready: '/ready' },
    metrics: { path: '/metrics' },
    faults: [],
    defaultScenario: 'smoke',
    files: { rules: ['shop.yml'] },
  };
  writeFileSync(manifest, `export default ${JSON.stringify(fields)};`);
  const exportOf = (expr: string, ...words: string[]) => {
    writeFileSync(join(directory, 'shop.yml'), stringify({ groups: [{ name: 'g', rules: [{ alert: 'A', expr }] }] }));
    return exported('--format', 'prometheus', '--system', manifest, ...words);
  };

  const refused = await exportOf('changes(leader[20s]) > 2', '--scrape-interval', '15s');
  expect(refused.stderr).toContain('A: `changes(leader[20s])` would mean something else over 60 s');
  expect(refused.stderr).toContain('scrape more often and pass --scrape-interval 5s');
  expect([refused.code, refused.stdout]).toEqual([2, '']);

  const unasked = await exportOf('changes(leader[20s]) > 2');
  expect([unasked.code, unasked.stdout]).toEqual([0, expect.stringContaining('expr: changes(leader[20s]) > 2')]);
  expect(unasked.stderr).toContain(
    'warning: this export needs a scrape every 5 s, since these rules cannot be widened',
  );

  const { stdout, stderr } = await exportOf('sum_over_time(errors[30d]) / count_over_time(errors[30d]) > 0.001');
  expect(stderr.match(/scrape (at least )?every \d+ \w+/g)).toEqual(['scrape every 15 s']);
  expect(stdout).toContain('expr: up{job="shop"} == 0');
});
