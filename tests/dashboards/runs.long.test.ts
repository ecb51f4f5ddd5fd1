// @needs quiet-machine

/**
 * Opens every dashboard of a run as Grafana does, in a Prometheus that holds a failed run, a later one that passed, and
 * a foreign job. The failed run has no stale markers, as after a kill.
 */
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { pathOf } from '../../grafana/generate.ts';
import { RUN } from '../../grafana/variables.ts';
import { parseExpression, selectorsOf } from '../../orchestrator/inputs/rules/expression.ts';
import { store } from '../../orchestrator/programs/prometheus/write_series.ts';
import { loadDashboards } from '../../orchestrator/report/dashboards.ts';
import { collectPanels, windowOf } from '../../orchestrator/report/panels.ts';
import { checkPanels } from '../../orchestrator/report/testing/panel_problems.ts';
import { tileValue } from '../../orchestrator/report/tiles.ts';
import type { Line, Page, View } from './testing/grafana.ts';
import { GAUGE, RATE } from './testing/nodes.ts';
import { FAILED, foreignSeries, KILLED, LAST_SECOND, LOAD, PASSED, type Run, runSeries } from './testing/runs.ts';
import {
  about,
  area,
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

const SHARED = ['overview', 'cluster', 'faults', 'soak'];
const SYSTEMS = ['kv', 'counter', 'graph', 'avalanche', 'etcd'];
const namesOf = (system: string) => (system === 'kv' ? [...SHARED, system] : [system]);

/** The start of each run, in milliseconds from the end of the window. The later one ends two minutes before it. */
const START = new Map([
  [FAILED, -290_400],
  [PASSED, -194_400],
]);
const timeOf = (run: Run, second: number) => START.get(run)! + second * 1000;

/** The ends of the windows: of the team's Prometheus, and of one that holds only the run that passed. */
const teamEnd = (system: string) => endOfCase(2 * SYSTEMS.indexOf(system));
const ownEnd = (system: string) => endOfCase(2 * SYSTEMS.indexOf(system) + 1);

let stage: Stage;
beforeAll(async () => {
  stage = await startStage();
  for (const system of SYSTEMS) {
    const dashboards = namesOf(system).map(dashboardOf);
    const end = teamEnd(system);
    const copy = (run: Run, isEnded: boolean) =>
      runSeries(run, system, dashboards, { start: end + timeOf(run, 0), labels: { run_id: run.id }, isEnded });
    const own = runSeries(PASSED, system, dashboards, { start: ownEnd(system) + timeOf(PASSED, 0), isEnded: true });
    await store([...foreignSeries(dashboards, end), ...copy(FAILED, false), ...copy(PASSED, true), ...own], stage.api);
  }
});
afterAll(() => stage?.stop());

function open(name: string, view: Omit<View, 'to'>, end = teamEnd): Promise<Page> {
  return stage.grafana.open(dashboardOf(name), { ...view, to: end(SHARED.includes(name) ? 'kv' : name) });
}

/** The value of every tile, by its title, worked out from the run. */
function tilesOf(run: Run): Record<string, unknown> {
  const passed = run === PASSED;
  const alive = passed ? 3 : 2;
  const gauge = GAUGE * run.scale;
  const failedShare = (5 * run.failing) / 12_000;
  // Node 0 counts nothing while it is dead.
  const counted = RATE * run.scale * (3 * 60 - (Math.min(run.deadUntil, LOAD[1]) - KILLED + 1));
  const quantile = (share: number) => about(0.1 + 0.1 * share, 1e-6);
  const states = passed ? 1 : 'Not measured (needs a run)';
  const memoryLeft = about((10_000 - 1000 - LAST_SECOND * run.scale) / run.scale, 1e-6);
  return {
    'Alerts that fired': run.alerts.length,
    Availability: about(1 - failedShare, 1e-9),
    'Error budget used': about(failedShare / 0.001, 1e-6),
    'Write p99': about(run.latency * 2 ** -0.01, 1e-6),
    'Read p99': about(run.latency * 2 ** -0.01, 1e-6),
    Recovery: passed ? 3.5 : 2.5,
    'Consistency violations': run.staleReads,
    'Impossible reads': run.staleReads,
    'Stale reads': run.staleReads,
    'Double spends': run.staleReads,
    'Acknowledged writes lost': run.lost,
    'Unfinished checkers': passed ? 0 : 1,
    'Distinct states': states,
    'Distinct graphs': states,
    'Operations checked': 12_000,
    'Writes checked': 6000,
    'Reads checked': 6000,
    'Nodes up': alive,
    'Nodes down': 3 - alive,
    'Alerts firing': 0,
    Restarts: passed ? 1 : 0,
    'Server errors': about(0.25, 1e-6),
    'Request p99': quantile(0.99),
    'Faults injected': 1,
    'Faults active': passed ? 0 : 1,
    'Longest outage or wait': 2.5,
    'Slowest full recovery': passed ? 3.5 : 0,
    'Recovery objective': 15,
    'Memory: time to the limit': 8950 / 2 / run.scale,
    'Threads: time to the limit': 1000 * 3600,
    'Disk: time to the limit': 100 / run.scale,
    'Heap: time to the limit': memoryLeft,
    'Open files: time to the limit': 1000 * 3600,
    'Memory: growth per hour': 2 * 3600 * run.scale,
    'Threads: growth per hour': 0,
    'Disk: growth per hour': 5 * 3600 * run.scale,
    'Heap: growth per hour': about(3600 * run.scale, 1e-6),
    'Open files: growth per hour': 0,
    Leaders: 1,
    'Leader changes': about(1),
    'State divergence': 3 * run.lost,
    'Acknowledged before fsync': 3 * run.lost,
    'Conflicting certificates': 3 * run.lost,
    Entries: gauge,
    Keys: gauge,
    'In-memory increments': gauge,
    'Missing operations': gauge,
    'Database quota used': gauge / 10_000,
    'Nodes with a stream': alive,
    'Nodes with a relay': alive,
    'Convergence, p99': quantile(0.99),
    'Publish, p95': quantile(0.95),
    'Sync latency, p50': quantile(0.5),
    'Sync latency, p95': quantile(0.95),
    'Sync latency, p99': quantile(0.99),
    'Accepted, p95': quantile(0.95),
    'Confirmed, p95': quantile(0.95),
    'Final, p95': quantile(0.95),
    'Changes per second': about(counted / 60),
    'Final transactions': about(counted / 60),
    'Accepted and reversed': counted,
    'Confirmed and reversed': counted,
  };
}

function expectTiles(tiles: Readonly<Record<string, unknown>>, run: Run): void {
  const expected = tilesOf(run);
  expect(tiles).toEqual(Object.fromEntries(Object.keys(tiles).map((title) => [title, expected[title]])));
}

/** A mark ends each step in which there was something to mark. */
function expectMarks(page: Page, name: string, run: Run, spans: Readonly<Record<string, readonly [number, number]>>) {
  const regions = page.marks[name]!;
  expect(regions.map(({ title }) => title).sort()).toEqual(Object.keys(spans).sort());
  for (const { title, from, to, stepMs } of regions) {
    const [first, last] = spans[title]!.map((second) => timeOf(run, second)) as [number, number];
    // Without stale markers, the end of a run shows when a rate interval has passed without a scrape.
    const lateMs = run === FAILED ? 31_000 + stepMs : stepMs;
    expect({ title, from: from >= first && from < first + stepMs, to: to >= last && to < last + lateMs }).toEqual({
      title,
      from: true,
      to: true,
    });
  }
}

const alertSpans = ({ alerts }: Run) =>
  Object.fromEntries(alerts.map(({ labels, from, to }) => [labels.alertname!, [from, to] as const]));

describe.each(VIEWS)('$name', (view) => {
  const failedView = { ...view, chosen: { run_id: FAILED.id } };

  describe.each(SYSTEMS.flatMap(namesOf))('%s', (name) => {
    test('offers both runs, the newest first, and only its nodes and alerts', async () => {
      expect((await open(name, view)).options).toMatchObject({
        run_id: [PASSED.id, FAILED.id, '(none)'],
        job: [SHARED.includes(name) ? 'kv' : name],
        instance: ['127.0.0.1:8080', '127.0.0.1:8081', '127.0.0.1:8082'],
        alert: ['MetricsMissing', 'NoLeader'],
      });
    });

    test('every tile has the value of the chosen run', async () => {
      expectTiles((await open(name, view)).tiles, PASSED);
      expectTiles((await open(name, failedView)).tiles, FAILED);
    });

    test("every panel is what it is in the run's own Prometheus, and each line has a name", async () => {
      const page = await open(name, view);
      const own = await open(name, view, ownEnd);
      expect([emptyPanels(page), badLines(page)]).toEqual([{}, []]);
      expectTiles(own.tiles, PASSED);
      expect(own.marks).toEqual(page.marks);
      // The age of a process depends on the date.
      for (const title of Object.keys(page.charts).filter((each) => each !== 'Time since start'))
        expect([title, own.charts[title]]).toEqual([title, page.charts[title]]);
    });

    test('every chart keeps the peaks and the counts that it shows second by second', async () => {
      const page = await open(name, view);
      const exact = await open(name, VIEWS[0]!);
      for (const title of Object.keys(page.charts).filter((each) => each !== 'Time since start')) {
        const expected = Object.entries(figuresOf(exact, title)).map(([line, value]) => [
          line,
          value && about(value, 0.1),
        ]);
        expect([title, figuresOf(page, title)]).toEqual([title, Object.fromEntries(expected)]);
      }
    });

    test('marks the alerts, faults and phases of the chosen run, and nothing after its end', async () => {
      const phases = { starting: [0, 4], loading: LOAD, settling: [65, LAST_SECOND] } as const;
      for (const [run, page] of [
        [PASSED, await open(name, view)],
        [FAILED, await open(name, failedView)],
      ] as const) {
        expectMarks(page, 'Firing alerts', run, alertSpans(run));
        expectMarks(page, 'Faults', run, { dies: [KILLED, run.deadUntil] });
        expectMarks(page, 'Phases', run, phases);
      }
    });
  });

  test('what lasted for seconds is on the charts', async () => {
    const [overview, faults, kv] = [await open('overview', view), await open('faults', view), await open('kv', view)];
    const { up, expected } = extremes(overview, 'Reachable nodes');
    expect([up![0], expected]).toEqual([2, [3, 3]]);
    expect(up![1]).toBeLessThanOrEqual(3);
    expect(extremes(overview, 'Alerts')).toEqual({ firing: [0, 1], pending: [0, 1] });
    expect(extremes(overview, 'Virtual users')).toMatchObject({ busy: { 1: 40 }, allocated: [50, 50] });
    expect(extremes(faults, 'Nodes up')).toMatchObject({ 'node 0': { 0: 0 }, 'node 1': [1, 1], 'node 2': [1, 1] });
    expect(extremes(faults, 'Active faults')).toEqual({ 'dies (kill)': [expect.any(Number), 1] });
    expect(extremes(kv, 'Nodes without a leader').nodes![1]).toBe(2);
    expect(extremes(kv, 'Nodes by role').leader![1]).toBe(1);
    expect(linesOf(faults, 'Operations, succeeded and failed').map(area)).toEqual([about(12_000, 0.05), about(5, 0.1)]);
  });

  test('the failed run shows its losses, and its alerts do not fire on', async () => {
    const lost = extremes(await open('faults', failedView), 'Correctness violations');
    expect(lost).toEqual({ 'entries not linearizable': [13, 13], 'acknowledged writes lost': [11, 11] });
    const overview = await open('overview', failedView);
    expect(extremes(overview, 'Alerts').firing).toEqual([0, 2]);
    expect(linesOf(overview, 'Alerts')[0]!.points.at(-1)![1]).toBe(0);
  });
});

/** One figure for each line of a chart that does not depend on the step. */
function figuresOf(page: Page, title: string): Record<string, number> {
  const figureOf = (line: Line): number => {
    const values = line.points.map(([, value]) => value).sort((one, other) => one - other);
    if (line.expr.includes('increase(')) return area(line) / Math.max(4, line.stepMs / 1000 + 1);
    if (!line.expr.includes('rate(')) return line.expr.includes('min_over_time') ? values[0]! : values.at(-1)!;
    // A share or a quantile is a mean over the step, and is the same in most steps.
    return / \/ |histogram_quantile/.test(line.expr) ? values[Math.floor(values.length / 2)]! : area(line);
  };
  return Object.fromEntries(linesOf(page, title).map((line) => [line.name, figureOf(line)]));
}

test('a tile counts the part of a run that is in the window', async () => {
  const overview = dashboardOf('overview');
  const part = async (from: number, to: number) => {
    const view = { to: teamEnd('kv') + timeOf(FAILED, to), rangeMs: (to - from) * 1000, scrapeMs: 1000 };
    return (await stage.grafana.open(overview, { ...view, chosen: { run_id: FAILED.id } })).tiles;
  };
  expect(await part(KILLED - 1, KILLED + 4)).toMatchObject({ Availability: 0.88 });
  expect(await part(40, 60)).toMatchObject({
    Availability: 1,
    'Acknowledged writes lost': 'Not measured (needs a run)',
  });
});

test.each([...SHARED, ...SYSTEMS, 'traces', 'relay', 'requests'])('every selector of %s names the run', (name) => {
  const { panels, annotations } = dashboardOf(name);
  const targets = [...panels.flatMap((panel) => panel.targets ?? []), ...annotations.list.map(({ target }) => target)];
  const selectors = targets.flatMap(({ expr }) => selectorsOf(parseExpression(expr.replace(/\$__\w+/g, '1m'))));
  expect(selectors.map(({ text }) => text).filter((text) => !text.includes(RUN))).toEqual([]);
});

test('one node can be chosen', async () => {
  const page = await open('kv', { ...VIEWS[0]!, chosen: { instance: '127.0.0.1:8082' } });
  expect(extremes(page, 'Term')).toEqual({ 'node 2': [GAUGE, GAUGE] });
});

test('the report of a day has an alert that fired for 2 s, and none from before the load', async () => {
  const from = ownEnd('kv') + timeOf(PASSED, LOAD[0]);
  const { firing } = await collectPanels([], stage.api, windowOf(from, from + 86_400_000));
  expect(firing.map(({ alert }) => alert)).toEqual(['NoLeader']);
});

test.each(SYSTEMS)('the report of a run of %s has the same tiles, and data in every panel', async (system) => {
  const dashboards = await loadDashboards(namesOf(system).map(pathOf));
  const at = (second: number) => ownEnd(system) + timeOf(PASSED, second);
  const window = windowOf(at(LOAD[0] - 1), at(LAST_SECOND) + 500);
  const collected = await collectPanels(dashboards, stage.api, window);
  const panels = collected.dashboards.flatMap(({ rows }) => rows.flatMap((row) => row.panels));
  const tiles = panels.filter(({ kind }) => kind === 'stat');
  expectTiles(Object.fromEntries(tiles.map((tile) => [tile.title, tileValue(tile).value])), PASSED);
  expect(await checkPanels(dashboards, stage.api, window)).toEqual([]);
  expect(panels.flatMap(({ queries }) => queries).filter((query) => /\$|run_id=/.test(query))).toEqual([]);
});
