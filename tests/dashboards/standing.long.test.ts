// @needs quiet-machine

/** Opens the dashboards as Grafana does where there is no orchestrator: production, `up --observe`, and containers. */
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { store } from '../../orchestrator/programs/prometheus/write_series.ts';
import type { View } from './testing/grafana.ts';
import { GAUGE, RATE, recordNodes } from './testing/nodes.ts';
import { during, Recording } from './testing/recording.ts';
import { FAILED, foreignSeries, HEARTBEAT, PASSED, recordLoad, runSeries } from './testing/runs.ts';
import {
  about,
  badLines,
  dashboardOf,
  emptyPanels,
  endOfCase,
  extremes,
  linesOf,
  type Stage,
  startStage,
  VIEWS,
} from './testing/stage.ts';

const DASHBOARDS = ['cluster', 'overview', 'faults', 'soak', 'kv'].map(dashboardOf);
/** The cluster has stood for ten minutes. Its leader died after four. */
const SECONDS = 600;
const DEATH = 240;
const SCRAPES_MS = [1000, 15_000, 30_000];
const productionEnd = (scrapeMs: number) => endOfCase(SCRAPES_MS.indexOf(scrapeMs));
const OBSERVED_END = endOfCase(3);
const COMPOSE_END = endOfCase(4);

function cluster(end: number, every: number, isEnded = false): Recording {
  const recording = new Recording({ start: end - SECONDS * 1000 - 400, seconds: SECONDS, every, isEnded });
  const nodes = { job: 'kv', port: 8080, scale: 1, violations: 0 };
  recordNodes(recording, DASHBOARDS, { ...nodes, busy: [1, SECONDS], dead: [DEATH, SECONDS] });
  const probes = { job: 'kv', instance: '127.0.0.1:8081', node: '1', route: '/ready', status: '503' };
  recording.add('http_requests_total', probes, (second) => 100 * second);
  return recording;
}

/** Production shares its Prometheus with a foreign job, and with the copy of a failed run of the same system. */
function production(scrapeMs: number) {
  const end = productionEnd(scrapeMs);
  const recording = cluster(end, scrapeMs / 1000);
  const firing = (labels: Record<string, string>) =>
    recording.add('ALERTS', { ...labels, alertstate: 'firing' }, during(DEATH, SECONDS));
  firing({ alertname: 'KvFollowerLagging', system: 'kv' });
  firing({ alertname: 'TargetDown', job: 'kv' });
  recording.add('up', { job: 'collector' }, () => 1);
  const span = { service_name: 'gameday-kv', span_name: 'fsync' };
  for (const [status_code, rate] of Object.entries({ STATUS_CODE_OK: 8, STATUS_CODE_ERROR: 2 }))
    recording.add('traces_span_metrics_calls_total', { ...span, status_code }, (second) => rate * second);
  for (const [le, rate] of Object.entries({ 0.1: 0, 0.2: 10, '+Inf': 10 }))
    recording.add('traces_span_metrics_duration_seconds_bucket', { ...span, le }, (second) => rate * second);
  recording.add('graph_relay_connections', { job: 'relay' }, () => 3);
  recording.add('graph_relay_messages_total', { job: 'relay' }, (second) => 6 * second);
  recording.add('graph_relay_refused_total', { job: 'relay', reason: 'token' }, (second) => second);
  // A gate's result is one sample.
  for (const [name, value] of Object.entries({ drift: 0.12, change: 0.03, upper: 0.05 })) {
    const labels = { system: 'kv', figure: 'throughput', round: 'all' };
    const __name__ = `gameday_regression_${name}_ratio`;
    recording.series.push({ labels: { __name__, ...labels }, samples: [{ timeMs: end - 400_000, value }] });
  }
  const copy = runSeries(FAILED, 'kv', DASHBOARDS, { start: end - 200_000, labels: { run_id: FAILED.id } });
  return [...recording.series, ...foreignSeries(DASHBOARDS, end), ...copy];
}

/** The Prometheus of `up --observe` has the heartbeat. Its cluster is gone a second after the end of the window. */
function observed() {
  const recording = cluster(OBSERVED_END, 1, true);
  recording.add(HEARTBEAT, { rule_group: 'a' }, () => 1);
  // Rules lag 3 s behind.
  const alerts = new Recording({ start: OBSERVED_END - 64_000, seconds: 60 });
  alerts.add('ALERTS', { alertname: 'OwnRule', alertstate: 'firing' }, () => 1);
  return [...recording.series, ...alerts.series];
}

/** In Compose, a k6 for each system runs by itself. */
function compose() {
  const loads = new Recording({ start: COMPOSE_END - 200_400, seconds: 74, isEnded: true });
  recordLoad(loads, { ...PASSED, id: 'kv-1700000000' });
  recordLoad(loads, { ...FAILED, id: 'zoo-1700000000' });
  const nodes = cluster(COMPOSE_END, 15);
  // `deploy/prometheus/scenario.rules.yml` records the objectives.
  nodes.add('gameday_objective_availability_ratio', {}, () => 0.999);
  return [...nodes.series, ...loads.series];
}

let stage: Stage;
beforeAll(async () => {
  stage = await startStage();
  for (const scrapeMs of SCRAPES_MS) await store(production(scrapeMs), stage.api);
  await store([...observed(), ...compose()], stage.api);
});
afterAll(() => stage?.stop());

const open = (name: string, view: View) => stage.grafana.open(dashboardOf(name), view);

const CLUSTER_TILES = {
  'Nodes up': 2,
  'Nodes down': 1,
  Restarts: 0,
  'Server errors': about(0.25, 1e-6),
  'Request p99': about(0.199, 1e-6),
};

describe.each(VIEWS)('production: $name', (each) => {
  const view = { ...each, to: productionEnd(each.scrapeMs) };

  test('the cluster is shown first, and its dashboard is full', async () => {
    const page = await open('cluster', view);
    expect(page.options).toMatchObject({ run_id: ['none', FAILED.id], job: ['kv'] });
    expect(page.tiles).toEqual({ ...CLUSTER_TILES, 'Alerts firing': 2 });
    expect([emptyPanels(page), badLines(page)]).toEqual([{}, []]);
    expect(extremes(page, 'Reachable nodes')).toEqual({ up: [2, 3], expected: [3, 3] });
    expect(extremes(page, 'Firing alerts')).toEqual({ none: [0, 0], KvFollowerLagging: [1, 1], TargetDown: [1, 1] });
    expect(linesOf(page, 'CPU').map(({ name, points }) => [name, name === 'node 0' || points.at(-1)![1]])).toEqual([
      ['node 0', true],
      ['node 1', about(RATE)],
      ['node 2', about(RATE)],
    ]);
  });

  test("only the system's alerts are marked, each without a gap", async () => {
    const { marks } = await open('kv', view);
    expect(marks['Firing alerts']!.map(({ title }) => title).sort()).toEqual(['KvFollowerLagging', 'TargetDown']);
    expect([marks.Faults, marks.Phases]).toEqual([[], []]);
  });

  test.each(['overview', 'faults', 'soak', 'kv'])('%s says which panels need a run', async (name) => {
    const page = await open(name, view);
    expect(badLines(page)).toEqual([]);
    expect(Object.entries(emptyPanels(page)).filter(([, text]) => !text.includes('needs a run'))).toEqual([]);
  });

  test('without a run, the time to a limit comes from what the nodes export', async () => {
    const { tiles } = await open('soak', view);
    expect(tiles).toMatchObject({
      'Memory: time to the limit': expect.any(Number),
      'Open files: growth per hour': 0,
    });
  });

  test('no tile shows a 0 that nobody measured', async () => {
    const measured = async (name: string) => {
      const { tiles } = await open(name, view);
      return Object.fromEntries(Object.entries(tiles).filter(([, value]) => typeof value === 'number'));
    };
    expect(await measured('overview')).toEqual({ 'Alerts that fired': 2 });
    expect(await measured('faults')).toEqual({});
    expect(await measured('kv')).toEqual({
      Leaders: 1,
      'State divergence': 0,
      'Acknowledged before fsync': 0,
      'Leader changes': about(1, 0.1),
      Entries: GAUGE,
    });
  });

  test('the run is shown without the cluster of the same name', async () => {
    const page = await open('overview', { ...view, chosen: { run_id: FAILED.id } });
    expect(page.tiles).toMatchObject({ 'Acknowledged writes lost': 11, 'Alerts that fired': 2 });
    expect(extremes(page, 'Reachable nodes')).toMatchObject({ up: { 0: 2 }, expected: [3, 3] });
  });

  test('traces, the relay and the gate', async () => {
    const shown = async (name: string) => {
      const { tiles, charts } = await open(name, view);
      const last = Object.keys(charts).flatMap((title) =>
        linesOf({ charts }, title).map(({ name, points }) => [`${title}: ${name}`, points.at(-1)![1]]),
      );
      return { ...tiles, ...Object.fromEntries(last) };
    };
    expect(await shown('traces')).toEqual({
      'Collector up': 1,
      'Span duration, p99: fsync': about(0.199),
      'Spans: fsync': about(10),
      'Failed spans: fsync': about(2),
    });
    expect(await shown('relay')).toEqual({
      'Connected nodes': 3,
      'Messages: forwarded': about(6),
      'Messages: refused token': about(1),
    });
    expect(await shown('regression')).toEqual({
      'Largest drift': 0.12,
      'Drift: kv throughput': 0.12,
      'Change per commit: kv throughput': 0.03,
      'Upper bound per commit: kv throughput': 0.05,
    });
  });
});

test('`up --observe` shows every alert of its Prometheus', async () => {
  const page = await open('cluster', { ...VIEWS[0]!, to: OBSERVED_END });
  expect(page.tiles).toEqual({ ...CLUSTER_TILES, 'Alerts firing': 1 });
  expect([emptyPanels(page), page.options.alert]).toEqual([{}, ['OwnRule']]);
});

test('a cluster whose targets have vanished has no leader', async () => {
  const view = { ...VIEWS[0]!, to: OBSERVED_END + 30_000 };
  expect((await open('kv', view)).tiles).toMatchObject({ Leaders: 0, Entries: 'No data for kv_entries' });
  expect((await open('cluster', view)).tiles).toMatchObject({ 'Nodes up': 0 });
});

test('a simulated run, which stores no alerts, does not say that none fired', async () => {
  const end = endOfCase(5);
  const recording = new Recording({ start: end - 60_000, seconds: 60 });
  recording.add('gameday_run_info', { job: 'gameday', instance: 'simulator', run_id: 'r', system: 'kv' }, () => 1);
  await store(recording.series, stage.api);
  const { tiles } = await open('overview', { ...VIEWS[0]!, to: end });
  expect(tiles).toMatchObject({ 'Alerts that fired': 'Not stored in a simulated run', Recovery: 0 });
});

test('in containers, a dashboard shows the nodes with the load of their system', async () => {
  const page = await open('kv', { ...VIEWS[1]!, to: COMPOSE_END });
  expect(page.options.run_id).toEqual(['kv-1700000000']);
  expect(page.tiles).toMatchObject({ Leaders: 1, 'Stale reads': 0 });
});

test('in containers, every panel of k6 has data, though no orchestrator names the run', async () => {
  const page = await open('overview', { ...VIEWS[1]!, to: COMPOSE_END, chosen: { run_id: 'kv-1700000000' } });
  const ofK6 = dashboardOf('overview')
    .panels.filter(({ targets = [] }) => targets.some(({ expr }) => expr.includes('k6_')))
    .map(({ title }) => title);
  expect(ofK6.length).toBeGreaterThan(5);
  expect(ofK6.filter((title) => title in emptyPanels(page))).toEqual([]);
});

describe.each([
  ['no label `node`', () => '', 6],
  ['the name of a machine in `node`', (node: number) => `ip-10-0-1-${node}`, 8],
])("a team's job with %s, beside a foreign job and the copy of a run", (_, name, index) => {
  const unknown = { ...VIEWS[1]!, to: endOfCase(index) };
  const watched = { ...VIEWS[1]!, to: endOfCase(index + 1) };

  beforeAll(async () => {
    for (const { to } of [unknown, watched]) {
      const recording = new Recording({ start: to - SECONDS * 1000 - 400, seconds: SECONDS, every: 15 });
      const nodes = { job: 'kv-prod', port: 8080, scale: 1, violations: 0, name };
      recordNodes(recording, DASHBOARDS, { ...nodes, busy: [1, SECONDS], dead: [DEATH, SECONDS] });
      recording.add('ALERTS', { alertname: 'KvNoLeader', system: 'kv', alertstate: 'firing' }, () => 1);
      if (to === watched.to) recording.add('job:cluster_targets:expected', { job: 'kv-prod' }, () => 3);
      const copy = runSeries(FAILED, 'kv', [], { start: to - 200_000, labels: { run_id: FAILED.id } });
      await store([...recording.series, ...foreignSeries([], to), ...copy], stage.api);
    }
  });

  test('is shown first if the exported rules watch it', async () => {
    const page = await open('cluster', watched);
    expect(page.options).toMatchObject({ run_id: ['none', FAILED.id], job: ['kv-prod'] });
    expect(page.tiles).toMatchObject(CLUSTER_TILES);
  });

  test('can be chosen without them', async () => {
    const chosen = { run_id: '(none)', job: 'kv-prod' };
    const options = { run_id: [FAILED.id, '(none)'], job: ['kv-prod', 'shop'] };
    expect(await open('cluster', { ...unknown, chosen })).toMatchObject({ options, tiles: CLUSTER_TILES });
    expect(await open('kv', { ...unknown, chosen })).toMatchObject({
      options: { ...options, alert: ['KvNoLeader'] },
      tiles: { Leaders: 1 },
    });
  });
});
