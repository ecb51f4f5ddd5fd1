import { describe, expect, test } from '@jest/globals';
import { CHECKER_NAMES } from '../inputs/checkers/list.ts';
import type { FaultRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import { createRunMetrics } from './metrics.ts';
import { MetricsServer } from './metrics_server.ts';

const scenario = {
  id: 'kv-x',
  system: 'kv',
  load: {},
  criteria: [],
  objectives: { availability: { unit: 'ratio', value: 0.999 }, write_p99: { unit: 'seconds', value: 0.05 } },
  faults: [{ name: 'dies', kind: 'kill', target: 'leader', parameters: {}, atMs: 0, healAfterMs: 0 }],
} as unknown as Scenario;

function create() {
  const time = { now: 10_000 };
  const metrics = createRunMetrics({
    runId: 'r',
    version: '1',
    scenario,
    nodes: 3,
    checkers: CHECKER_NAMES,
    probed: true,
    scrapeIntervalMs: 2000,
    now: () => time.now,
  });
  const lines = async () =>
    (await metrics.exposition()).body.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return { metrics, time, lines };
}

const fault = (change: Partial<FaultRecord> = {}): FaultRecord => ({
  name: 'dies',
  kind: 'kill',
  target: 'leader',
  ...change,
});

describe("the orchestrator's metrics", () => {
  test('exist from the start, objectives and planned faults included', async () => {
    const { lines } = create();
    expect(await lines()).toEqual(
      expect.arrayContaining([
        'gameday_phase{phase="starting"} 1',
        'gameday_phase{phase="loading"} 0',
        'gameday_run_info{run_id="r",scenario="kv-x",system="kv"} 1',
        'gameday_scrape_info{interval="2000ms"} 1',
        'gameday_nodes_expected 3',
        'gameday_objective_availability_ratio 0.999',
        'gameday_objective_write_p99_seconds 0.05',
        'gameday_fault_active{fault="dies",kind="kill",target="leader"} 0',
        'gameday_faults_injected_total{fault="dies",kind="kill"} 0',
        'gameday_recovering_seconds{fault="dies",injection="1"} 0',
      ]),
    );
  });

  test('follow the phase', async () => {
    const { metrics, lines } = create();
    metrics.phase('settling');
    expect((await lines()).filter((line) => line.startsWith('gameday_phase'))).toEqual([
      'gameday_phase{phase="starting"} 0',
      'gameday_phase{phase="loading"} 0',
      'gameday_phase{phase="settling"} 1',
    ]);
  });

  test('follow a fault to its recovery; each injection counts once', async () => {
    const { metrics, time, lines } = create();
    metrics.fault(fault({ injectedAt: 9000 }));
    metrics.fault(fault({ injectedAt: 9000, serviceRecoveredAt: 9600 }));
    expect(await lines()).toEqual(
      expect.arrayContaining([
        'gameday_fault_active{fault="dies",kind="kill",target="leader"} 1',
        'gameday_faults_injected_total{fault="dies",kind="kill"} 1',
        'gameday_recovery_service_seconds{fault="dies",injection="1"} 0.6',
        'gameday_recovering_seconds{fault="dies",injection="1"} 0',
      ]),
    );
    const healed = fault({ injectedAt: 9000, serviceRecoveredAt: 9600, healedAt: 10_000 });
    metrics.fault(healed);
    time.now = 12_000;
    expect(await lines()).toContain('gameday_recovering_seconds{fault="dies",injection="1"} 2');
    metrics.fault({ ...healed, recoveredAt: 12_500 });
    expect(await lines()).toEqual(
      expect.arrayContaining([
        'gameday_fault_active{fault="dies",kind="kill",target="leader"} 0',
        'gameday_recovery_seconds{fault="dies",injection="1"} 2.5',
        'gameday_recovering_seconds{fault="dies",injection="1"} 0',
      ]),
    );
  });

  test('a service that does not come back ages from the injection on', async () => {
    const { metrics, time, lines } = create();
    metrics.fault(fault({ injectedAt: 1000, healedAt: 9000 }));
    time.now = 11_000;
    expect(await lines()).toContain('gameday_recovering_seconds{fault="dies",injection="1"} 10');
  });

  test('are served on loopback', async () => {
    const { metrics } = create();
    const server = await MetricsServer.start(metrics);
    const answer = await fetch(`http://127.0.0.1:${server.port}/metrics`);
    expect(await answer.text()).toContain('gameday_nodes_expected 3');
    expect((await fetch(`http://127.0.0.1:${server.port}/`)).status).toBe(404);
    await server.stop();
  });
});

test.each([
  ['kill', 'silent', 2],
  ['kill', 'firing', 3],
  ['partition', 'silent', 3],
] as const)(
  'after a %s that is never healed, with TargetMissing %s, %d nodes are expected',
  async (kind, expected, count) => {
    const criteria = [{ alert: 'TargetMissing', expect: expected }];
    const options = { runId: 'r', version: '1', nodes: 3, checkers: [], probed: true, now: () => 9000 };
    const metrics = createRunMetrics({ ...options, scenario: { ...scenario, criteria } });
    metrics.fault({
      name: 'dies',
      kind,
      target: 'leader',
      isPermanent: true,
      lost: [1],
      injectedAt: 1000,
      recoveredAt: 3000,
    });
    const { body } = await metrics.exposition();
    expect(body).toMatch(new RegExp(`^gameday_nodes_expected ${count}$`, 'm'));
    expect(body).toMatch(/^gameday_recovery_seconds\{.*\} 2$/m);
  },
);
