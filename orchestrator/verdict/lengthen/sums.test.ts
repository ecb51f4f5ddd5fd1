import { expect, test } from '@jest/globals';
import { stringify } from 'yaml';
import { parseRules } from '../../inputs/rules/rule_set.ts';
import { findTraits } from '../../inputs/rules/stretch/traits.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { layOut, type Subject } from './layout.ts';
import { summedTracks } from './sums.ts';
import { Ticks, type Track, toTracks } from './tracks.ts';
import { Trial } from './trial.ts';

const START_MS = 1_700_000_000_000;
const ticks = new Ticks({ fromMs: START_MS, toMs: START_MS + 2000, stepMs: 1000 });

function trackOf(labels: Track['labels'], values: readonly (number | null)[] = [1, 2, 4]): Track {
  const points = values.flatMap((value, tick) => (value === null ? [] : [[START_MS + 1000 * tick, value] as const]));
  const series = { labels: { __name__: 'x_total', ...labels }, points, histograms: [] };
  return toTracks(series, ticks, { isCounter: {}, rated: new Set() })[0]!;
}

/** 50 replicas with three codes each. */
const FLEET = Array.from({ length: 50 }, (_, instance) =>
  ['200', '204', '500'].map((code) => trackOf({ instance: `${instance}`, code })),
).flat();

function subjectOf(expr: string, tracks = FLEET): Subject {
  const recording = { record: 'job:x:rate5m', expr: 'sum(rate(x_total[5m]))' };
  const text = stringify({ groups: [{ name: 'g', rules: [recording, { alert: 'A', expr }] }] });
  const rules = parseRules([{ name: 'a/b.yml', text }], 1000);
  const rule = rules.alerts.get('A')![0]!;
  return { tracks, rules, rule, ticks, traits: findTraits(rule, rules), scrapeMs: 15_000, readsTotals: false };
}

function stored(expr: string, tracks = FLEET, intervalOf = (_: Track) => 15_000): readonly Track[] {
  return summedTracks(subjectOf(expr, tracks), intervalOf).rough;
}

/** The bytes that one continuation writes, if Prometheus answers that the rule's condition holds, or that it does not. */
async function bytesWritten(tracks: Track[], holds: boolean): Promise<number> {
  const subject = subjectOf('sum(rate(x_total[5m])) > 1', tracks);
  const played = { from: START_MS, to: START_MS + 2000 };
  const reading = { kind: 'whole', window: { from: 0, to: 2 }, scrapedAt: 2, slopes: new Map() } as const;
  const bodies: Uint8Array[] = [];
  const api: Pick<PromApi, 'write' | 'queryRange'> = {
    write: async (body) => void bodies.push(body),
    queryRange: async (_, { toMs }) => (holds ? [{ labels: {}, points: [[toMs, 2]], histograms: [] }] : []),
  };
  await Trial.store(subject, layOut(subject, { played, measured: played }, reading), {
    api: api as PromApi,
    nextName: () => 'longer1',
    objectives: {},
    scrapeMsOf: () => 15_000,
    summed: (tried) => summedTracks(tried, () => 15_000),
  });
  return Buffer.concat(bodies).length;
}

test('a quiet rule writes no more for 150 series than for a few, and any other is evaluated on all of them', async () => {
  const few = await bytesWritten(FLEET.slice(0, 3), false);
  expect(await bytesWritten(FLEET, false)).toBeLessThan(1.5 * few);
  expect(await bytesWritten(FLEET, true)).toBeGreaterThan(10 * few);
});

test.each([
  ['sum(rate(x_total[5m]))', 1],
  ['job:x:rate5m', 1],
  ['sum((increase(x_total[5m] offset 1m)))', 1],
  ['sum(rate(x_total{code=~"5.."}[5m])) + sum(rate(x_total[5m]))', 2],
  ['sum by (code) (rate(x_total[5m]))', 3],
  ['sum without (code) (rate(x_total[5m]))', 50],
  ['sum by (code) (rate(x_total[5m])) > on () group_left sum by (instance) (rate(x_total[5m]))', 150],
  ['job:x:rate5m / count(x_total)', 150],
  ['max(rate(x_total[5m]))', 150],
  ['avg(rate(x_total[5m]))', 150],
  ['sum(rate(x_total[5m]) > 1)', 150],
  ['sum(changes(x_total[5m]))', 150],
  ['sum(rate(x_total[5m:]))', 150],
  ['rate(x_total[5m])', 150],
])('%s needs %d of 150 series', (expr, count) => {
  expect(stored(expr)).toHaveLength(count);
});

test.each([
  ['job:x:rate5m * 60 > 5', 1],
  ['max(job:x:rate5m) / 2 >= 5', 1],
  ['job:x:rate5m < 5', 150],
  ['5 > job:x:rate5m', 150],
  ['job:x:rate5m * -1 > -5', 150],
  ['9 - job:x:rate5m > 5', 150],
  ['sum(rate(x_total{code=~"5.."}[5m])) / job:x:rate5m > 0.1', 150],
  ['histogram_quantile(0.9, sum by (le) (rate(x_total[5m]))) > 1', 150],
])('since a rough sum may read too high, %s needs %d series', (expr, count) => {
  expect(stored(expr)).toHaveLength(count);
});

test('a sum has the counts of all its series, and leaves those as they are', () => {
  const [sum] = stored('job:x:rate5m');
  expect([...sum!.values, ...sum!.totals]).toEqual([150, 300, 600, 0, 150, 450]);
  expect([...FLEET[0]!.values]).toEqual([1, 2, 4]);
});

test('a series stays apart if it is reset, missing at other times, or scraped at another interval', () => {
  const others = [trackOf({ a: '1' }, [5, 1, 2]), trackOf({ a: '2' }, [1, null, 2]), trackOf({ job: 'slow' })];
  const intervalOf = ({ labels }: Track) => (labels.job === 'slow' ? 60_000 : 15_000);
  expect(stored('job:x:rate5m', [...FLEET, ...others], intervalOf).slice(1)).toEqual(others);
});

test('only counters that never rose are added up without changing a result', () => {
  const idle = [trackOf({ a: '1' }, [0, 0, 0]), trackOf({ a: '2' }, [7, 7, 7])];
  const { exact } = summedTracks(subjectOf('job:x:rate5m', [...idle, ...FLEET]), () => 15_000);
  expect(exact).toEqual([{ ...idle[1], labels: idle[0]!.labels }, ...FLEET]);
});
