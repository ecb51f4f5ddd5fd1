// @needs time

/** Every exported alert fires under its fault, and none on a healthy cluster, at the intervals that the export is made for. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { exportRules } from '../../inputs/rules/export.ts';
import type { FileGroup } from '../../inputs/rules/file.ts';
import { commandLine, root } from '../testing/command_line.ts';
import { CLUSTERS } from './testing/clusters.ts';
import { type Cluster, type Fault, replay } from './testing/replay.ts';

const SYSTEMS = {
  kv: ['--scenario', 'kv/leader-kill'],
  counter: ['--scenario', 'counter/game-day'],
  graph: ['--scenario', 'graph/game-day'],
  avalanche: ['--scenario', 'avalanche/game-day', '--objective', 'confirmation_p95=500ms'],
  etcd: ['--system', 'examples/etcd/system.ts'],
};
type System = keyof typeof SYSTEMS;

async function exported(system: System, seconds: number, ...more: string[]): Promise<FileGroup[]> {
  const words = [...SYSTEMS[system], '--scrape-interval', `${seconds}s`, ...more];
  const { code, stdout } = await commandLine(['rules', 'export', '--format', 'prometheus', ...words]);
  expect(code).toBe(0);
  return parse(stdout).groups;
}

async function expectEveryAlertToWork(groups: readonly FileGroup[], cluster: Cluster, seconds: number): Promise<void> {
  const alerts = groups.flatMap(({ rules }) => rules.flatMap(({ alert }) => alert ?? []));
  expect(new Set(cluster.faults.flatMap(({ fires }) => fires))).toEqual(new Set(alerts));
  expect(await replay(groups, cluster, seconds)).toBe('');
}

describe.each([15, 30])('with a scrape every %i s', (seconds) => {
  test.each(Object.keys(SYSTEMS) as System[])('the alerts of %s', async (system) => {
    await expectEveryAlertToWork(await exported(system, seconds), CLUSTERS[system], seconds);
  });

  test("a user's rules on counts, earlier values, subqueries and recorded series", async () => {
    const text = `
groups:
  - name: shop
    rules:
      - { record: 'job:errors:increase10s', expr: 'sum by (job) (increase(errors_total[10s]))' }
      - { alert: Recorded, expr: 'job:errors:increase10s > 200', for: 3s }
      - { alert: Counted, expr: 'increase(errors_total[10s]) > 100' }
      - { alert: Grown, expr: 'errors_total - errors_total offset 5s > 50' }
      - { alert: Peak, expr: 'max_over_time(rate(errors_total[5s])[20s:]) > 10' }
      - { alert: Doubled, expr: 'rate(errors_total[10s]) > 2 * rate(errors_total[10s] offset 10s)', for: 2s }
      - { alert: Restarted, expr: 'changes(start_time[10s]) > 0' }
      - { alert: Once, expr: 'changes(start_time[30s]) > 0.5', for: 20s }
`;
    const { groups } = exportRules([{ name: 'shop.yml', text }], {
      objectives: new Map(),
      scrapeIntervalMs: seconds * 1000,
    });
    const more = { nodes: [2], series: { errors_total: { perSecond: 20 } } };
    const faults = [
      { ...more, fires: ['Recorded', 'Counted', 'Grown', 'Peak'] },
      { ...more, fires: ['Doubled'], seconds: 5 * seconds, delaySeconds: seconds },
      { fires: ['Restarted', 'Once'], nodes: [2], series: { start_time: 2 }, seconds: 3600 },
    ];
    const healthy = { errors_total: { perSecond: 5 }, start_time: 1 };
    await expectEveryAlertToWork(groups, { job: 'shop', healthy, faults }, seconds);
  });
});

test.each([
  [15, 50],
  [15, 30],
  [30, 60],
])(
  'with a scrape every %i s, %i s without a leader fire whenever they begin, and one bad scrape never does',
  async (seconds, outage) => {
    const faults = [0, 0.2, 0.4, 0.6, 0.8].flatMap((share): Fault[] => {
      const leaderless = { nodes: [0, 1, 2], series: { raft_has_leader: 0 }, delaySeconds: share * seconds };
      return [
        { ...leaderless, seconds: outage, fires: ['KvNoLeader'] },
        { ...leaderless, seconds: 1.5, fires: [] },
        { ...leaderless, nodes: [2], series: { up: 0 }, seconds, fires: [] },
      ];
    });
    expect(await replay(await exported('kv', seconds), { ...CLUSTERS.kv, faults }, seconds)).toBe('');
  },
);

test('with --job and --nodes, the alerts watch that job, and miss a node that was never there', async () => {
  const cluster = { ...CLUSTERS.etcd, job: 'etcd-prod' };
  await expectEveryAlertToWork(await exported('etcd', 15, '--job', 'etcd-prod', '--nodes', '3'), cluster, 15);
  const tooFew = await replay(
    await exported('etcd', 15, '--job', 'etcd-prod', '--nodes', '4'),
    { ...cluster, faults: [] },
    15,
  );
  expect(tooFew).toMatch(/got: .*ClusterNodeDown/);
});

test.each(['kv', 'counter', 'graph', 'avalanche'] as const)(
  'the PrometheusRule of %s, at the interval of the ServiceMonitor',
  async (system) => {
    const read = (path: string) => parse(readFileSync(join(root, 'deploy/kubernetes/monitoring', path), 'utf8'));
    const seconds = Number.parseInt(read('base/service_monitor.yaml').spec.endpoints[0].interval, 10);
    // The PrometheusRule is made without the optional objective for confirmations.
    const faults = CLUSTERS[system].faults.filter(({ fires }) => !fires.includes('AvalancheConfirmationSlow'));
    await expectEveryAlertToWork(read(`${system}/rules.yaml`).spec.groups, { ...CLUSTERS[system], faults }, seconds);
  },
);
