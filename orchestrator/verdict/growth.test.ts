/** What the judge asks of Prometheus, and how often it looks at a thing, grows no faster than the run. */
import { expect, jest, test } from '@jest/globals';
import { stringify } from 'yaml';
import { parseRules } from '../inputs/rules/rule_set.ts';
import type { RunRecord } from '../model/record.ts';
import { Overlaps } from '../model/spans.ts';
import type { Grid, Span } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import { encodeWriteRequest } from '../programs/prometheus/remote_write.ts';
import { simulateAlert } from './alert_state.ts';
import { materialise } from './materialise.ts';
import { Presence } from './presence.ts';
import { RuleQuerier } from './rule_queries.ts';
import { mapRules, RuleReader, type RuleReaderOptions } from './rule_reader.ts';
import { scrapeGaps } from './scrapes.ts';
import { readTraffic } from './traffic.ts';

const listOf = <Item>(length: number, item: (place: number) => Item) => Array.from({ length }, (_, i) => item(i));
const rulesOf = (groups: readonly object[]) => parseRules([{ name: 'a/b.yml', text: stringify({ groups }) }], 1000);
const timesOf = ({ fromMs, toMs, stepMs }: Grid) => listOf((toMs - fromMs) / stepMs + 1, (i) => fromMs + i * stepMs);
const seriesAt = (times: readonly number[], labels = {}): MatrixSeries => ({
  labels,
  points: times.map((time) => [time, 1]),
  histograms: [],
});

/** The steps of all range queries for so many services, whose rules record one name and are evaluated at moments of their own. */
async function stepsAsked(services: number, seconds: number, areStored: boolean, skipsProof = false): Promise<number> {
  const groups = listOf(services, (service) => ({
    name: `${service}`,
    rules: [
      { record: 'slo:errors', expr: `errors{service="${service}"}`, labels: { service: `${service}` } },
      { alert: `Burn${service}`, expr: `slo:errors{service="${service}"} > 1` },
    ],
  }));
  const rules = rulesOf(groups);
  const span = { from: 0, to: seconds * 1000 };
  let steps = 0;
  const api: Pick<PromApi, 'queryRange' | 'samples' | 'series' | 'metricNames'> = {
    metricNames: async () => ['errors'],
    samples: async () => [],
    series: async () => [],
    async queryRange(expr, grid) {
      steps += timesOf(grid).length;
      return areStored && expr.startsWith('count(') ? [seriesAt(timesOf(grid))] : [];
    },
  };
  const alerts = [...rules.alerts.values()].flat();
  const heartbeats = new Map(alerts.map(({ group }, i) => [group.key, listOf(seconds, (second) => second * 1000 + i)]));
  const live = { rules, heartbeats };
  const querier = new RuleQuerier({ api: api as PromApi, rules, live, data: span, window: span, loading: span });
  for (const rule of alerts)
    expect((await querier.query(rule, { skipsProof })).data.missing.length === 0).toBe(areStored);
  return steps;
}

test.each([true, false])('ten times the rules of one name ask ten times as much (stored: %s)', async (areStored) => {
  expect(await stepsAsked(20, 60, areStored)).toBeLessThanOrEqual(10 * (await stepsAsked(2, 60, areStored)));
});

/** The queries that compute what an alert with this selector reads. */
async function recordingsAsked(selector: string): Promise<string[]> {
  const ofService = (service: number) => [
    { record: 'slo:errors', expr: `errors{service="${service}"}`, labels: { slo: `${service}` } },
    { record: 'slo:burn', expr: `slo:errors{slo="${service}"} * 1000`, labels: { slo: `${service}` } },
  ];
  const rules = rulesOf([{ name: 'g', rules: [...listOf(20, ofService).flat(), { alert: 'Burn', expr: selector }] }]);
  const asked: string[] = [];
  const queryRange = async (expr: string) => {
    // Whatever reads this result must wait for it.
    await new Promise(expr.startsWith('errors') ? setImmediate : (resolve) => resolve(undefined));
    asked.push(expr);
    return [];
  };
  const span = { from: 0, to: 1000 };
  const options = { api: { queryRange }, rules, live: null, data: span, run: { window: span, loading: span } };
  await new RuleReader(options as unknown as RuleReaderOptions).prepare(rules.alerts.get('Burn')!);
  return asked;
}

test('an alert needs only those rules of a name whose labels it may select, in the order in which they read each other', async () => {
  expect(await recordingsAsked('slo:burn{slo="7"}')).toEqual([
    'errors{service="7"}',
    'judged:slo:errors{slo="7"} * 1000',
  ]);
  expect(await recordingsAsked('slo:burn{slo="7"} > slo:burn{slo=~"1|2"}')).toHaveLength(6);
  expect(await recordingsAsked('slo:burn{region="eu"}')).toHaveLength(40);
  expect(await recordingsAsked('slo:burn{slo="misspelt"}')).toHaveLength(40);
});

test('long work on rules says how far it is, and stops when it ends', async () => {
  jest.useFakeTimers();
  const lines: string[] = [];
  const work = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  const done = mapRules('judging', [10, 4000, 7000], (line) => lines.push(line), work);
  await jest.advanceTimersByTimeAsync(20_000).finally(() => jest.useRealTimers());
  await done;
  expect(lines).toEqual(['judging: 1 of 3', 'judging: 2 of 3']);
});

test('a rule is evaluated over the whole run twice: for its values, and for its evidence', async () => {
  expect((await stepsAsked(1, 700, true)) - (await stepsAsked(1, 100, true))).toBe(2 * 600);
});

test('a silent rule whose silence decides nothing is evaluated once', async () => {
  expect(await stepsAsked(1, 100, true, true)).toBe(100);
});

test('a value counts as usual only if it lasts for a whole interval within the load', async () => {
  const grid = { fromMs: 300, toMs: 20_300, stepMs: 1000 };
  const isUsual = (loading: Span, has: (time: number) => boolean) => {
    const queryRange = async (_: string, asked: Grid) => [seriesAt(timesOf(asked).filter(has))];
    return new Presence({ queryRange, series: async () => [], metricNames: async () => [] }, loading).holdsMidLoad(
      'x',
      grid,
    );
  };
  expect(await isUsual({ from: 0, to: 20_000 }, () => true)).toBe(true);
  expect(await isUsual({ from: 0, to: 20_000 }, (time) => time <= 10_000)).toBe(false);
  expect(await isUsual({ from: 9900, to: 10_100 }, () => true)).toBe(false);
});

test('a value that comes and goes between the evaluations of a slow group is not usual', async () => {
  const grid = { fromMs: 2000, toMs: 22_000, stepMs: 10_000 };
  const has = (time: number) => Math.floor(time / 1000) % 10 !== 2;
  const queryRange = async (_: string, asked: Grid) => [seriesAt(timesOf(asked).filter(has))];
  const api = { queryRange, series: async () => [], metricNames: async () => [] };
  expect(timesOf(grid).filter(has)).toEqual([]);
  expect(await new Presence(api, { from: 0, to: 20_000 }).holdsMidLoad('x', grid)).toBe(false);
});

test('a recorded result that ends with a piece gets its stale marker, and no sample is written twice', async () => {
  const rules = rulesOf([{ name: 'g', rules: [{ record: 'r', expr: 'x' }] }]);
  const written: Uint8Array[] = [];
  const api: Pick<PromApi, 'queryRange' | 'write'> = {
    queryRange: async (_, grid) => [seriesAt(timesOf(grid).filter((time) => [999_000, 1_002_000].includes(time)))],
    write: async (body) => void written.push(body),
  };
  await materialise(
    rules.recordings.get('r')![0]!,
    rules,
    { fromMs: 0, toMs: 1_002_000, stepMs: 1000 },
    api as PromApi,
  );
  const labels = { __name__: 'judged:r' };
  const stale = { timeMs: 1_000_000, stale: 'float' } as const;
  expect(written).toEqual([
    encodeWriteRequest([{ labels, samples: [{ timeMs: 999_000, value: 1 }] }]),
    encodeWriteRequest([{ labels, samples: [stale, { timeMs: 1_002_000, value: 1 }] }]),
  ]);
});

test('an alert that was active for a moment of a day costs a moment', () => {
  const values = new Map([[5_000_000, 1]]);
  let looks = 0;
  values.get = (time) => {
    looks += 1;
    return Map.prototype.get.call(values, time);
  };
  const rule = { forMs: 0, keepFiringForMs: 2000, labels: {}, lowIsBad: false };
  const { firing } = simulateAlert({ labels: {}, values }, rule, { fromMs: 0, toMs: 86_400_000, stepMs: 1000 });
  expect(firing).toEqual([{ from: 5_000_000, to: 5_003_000, labels: {}, peak: 1 }]);
  expect(looks).toBe(4);
});

test('overlapping spans are found without looking at the others', () => {
  let looks = 0;
  const spans = listOf(1000, (place) => ({
    to: (1000 - place) * 10 + 15,
    get from() {
      looks += 1;
      return (1000 - place) * 10;
    },
  }));
  const overlaps = new Overlaps(spans);
  looks = 0;
  expect(overlaps.indicesIn({ from: 5005, to: 5020 })).toEqual([499, 500]);
  expect(looks).toBeLessThan(10);
});

test("a team's discovery may drop a replica that a fault is stopping, before any scrape of it has failed", async () => {
  const seconds = listOf(60, (second) => second * 1000);
  const samples = async () => [
    seriesAt(seconds, { job: 'gameday' }),
    seriesAt(
      seconds.filter((time) => time <= 20_000 || time >= 30_000),
      { instance: 'api:3000' },
    ),
  ];
  const gapsWith = (stops: { from: number; to: number }[]) => {
    const node = { index: 0, url: 'http://127.0.0.1:1', target: { job: 'api', instance: 'api:3000' }, stops };
    return scrapeGaps({ samples }, [node], { from: 0, to: 59_000 }, { nodes: 1000, orchestrator: 1000 });
  };
  expect(await gapsWith([{ from: 18_000, to: 28_000 }])).toEqual([]);
  expect(await gapsWith([{ from: 40_000, to: 50_000 }])).toEqual([{ target: 'api:3000', from: 20_000, to: 30_000 }]);
});

test('a gap in the scrapes is found across the pieces in which they are read', async () => {
  const times = listOf(3000, (second) => second * 1000).filter((time) => time < 1_190_000 || time > 1_210_000);
  const samples = async (_: string, to: number, rangeMs: number) => {
    const some = times.filter((time) => time > to - rangeMs && time <= to);
    expect(some.length).toBeLessThanOrEqual(1200);
    return [seriesAt(some, { node: '0' })];
  };
  const nodes = [{ index: 0, url: 'http://127.0.0.1:1' }];
  const found = await scrapeGaps({ samples }, nodes, { from: 0, to: 3_000_000 }, { nodes: 1000, orchestrator: 1000 });
  expect(found[0]).toEqual({ target: '127.0.0.1:1', from: 1_189_000, to: 1_211_000 });
  expect(found.slice(1).map(({ target }) => target)).toEqual(['the orchestrator']);
});

test("k6's counts around a hundred faults read an older run once, and a series that rests keeps its value", async () => {
  // One series counts an iteration each second. The other is pushed during the first fault, and again at the end.
  let readMs = 0;
  const queryRange: PromApi['queryRange'] = async (_, { fromMs, toMs, stepMs }) => {
    readMs += toMs - fromMs + stepMs;
    const times = listOf((toMs - fromMs) / stepMs + 1, (place) => fromMs + place * stepMs);
    const rare = times.filter((at) => (at - stepMs < 3000 && at >= 3000) || at === 1_000_000);
    return [times.map((at) => [at, at / 1000] as const), rare.map((at) => [at, 7] as const)].map((points, place) => ({
      labels: { __name__: 'k6_iterations_total', scenario: `${place}` },
      points,
      histograms: [],
    }));
  };
  const faults = listOf(100, (place) => ({ injectedAt: place * 10_000 + 3000, healedAt: place * 10_000 + 4000 }));
  const record = {
    startedAt: 0,
    faults,
    load: { from: 0, to: 1_000_000 },
    scenario: { load: { durationMs: 0 }, objectives: {}, faults: [] },
  };
  const source = { record: record as unknown as RunRecord, runDirectory: '/older', api: { queryRange } as PromApi };
  expect((await readTraffic(source, { metrics: [], thresholds: [] })).iterations).toEqual({ all: 1007, calm: 600 });
  expect(readMs).toBe(1_000_000);
});
