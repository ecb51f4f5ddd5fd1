import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { collectCriterionCharts } from './criterion_charts.ts';
import { firingSpans } from './input.ts';
import type { RangeQueries } from './panels.ts';
import { criterionCharts as chartBlocks } from './result/criterion_charts.ts';
import { START, syntheticRecord } from './testdata/synthetic.ts';
import { htmlOf } from './testing/printed.ts';

type Line = readonly [labels: Record<string, string>, value: (offsetMs: number) => number];

function prometheus(answers: Readonly<Record<string, readonly Line[]>>): RangeQueries {
  return {
    async queryRange(expr, { fromMs, toMs, stepMs }) {
      const lines = answers[expr];
      if (lines === undefined) throw new Error(`cannot evaluate ${expr}`);
      const times = Array.from({ length: (toMs - fromMs) / stepMs + 1 }, (_, place) => fromMs + place * stepMs);
      return lines.map(([labels, value]) => ({
        labels,
        histograms: [],
        points: times.map((time) => [time, value(time - START)] as const),
      }));
    },
  };
}

async function charted(change: Partial<CriterionResult>, api: RangeQueries, more: Partial<RunRecord> = {}) {
  const base = syntheticRecord('fail');
  const criterion = { ...base.verdict!.criteria.find(({ result }) => result === 'fail')!, ...change };
  const passed = base.verdict!.criteria.filter(({ result }) => result === 'pass');
  const record = { ...base, ...more, verdict: { ...base.verdict!, criteria: [...passed, criterion] } };
  const criterionCharts = await collectCriterionCharts(api, record, '/nowhere');
  const input = { record, panels: null, load: null, runbooks: new Map(), criterionCharts };
  const blocks = chartBlocks(input, criterion);
  return { text: htmlOf(blocks), charts: blocks.flatMap((block) => (block.kind === 'chart' && block.data) || []) };
}

const firing = [{ from: START + 20_400, to: START + 22_400, labels: {}, peak: 0.4 }];

test('has the value at the times of its evaluations, and the real limit with its unit', async () => {
  const api = prometheus({
    fsync: [[{ node: '1', instance: 'n:1' }, (ms) => (ms === 20_400 ? 0.4 : 0.01)]],
    '(objective / 2)': [[{}, () => 0.125]],
  });
  const annotations = { description: 'It takes {{ $value | humanizeDuration }}.' };
  const { text, charts } = await charted({ expr: 'fsync > on () (objective / 2)', firing, annotations }, api);
  expect(text).toContain('It alerts while this is above 125 ms: <code>fsync</code>');
  expect(charts).toHaveLength(1);
  expect(charts[0]!.series.map(({ name, values }) => [name, Math.max(...(values as number[]))])).toEqual([
    ['node 1', 0.4],
    ['limit', 0.125],
  ]);
  expect(charts[0]!.firing).toMatchObject([{ from: (START + 20_400) / 1000 }]);
});

test('of a long run keeps a dip of one evaluation', async () => {
  const phases = [{ name: 'settling' as const, from: START, to: START + 3_600_000 }];
  const api = prometheus({ share: [[{}, (ms) => (ms === 1_001_400 ? 0.5 : 1)]], '0.9': [[{}, () => 0.9]] });
  const [chart] = (await charted({ expr: 'share < 0.9', firing }, api, { phases })).charts;
  expect(chart!.times!.length).toBeLessThanOrEqual(601);
  expect(chart!.series[0]!.values.filter((value) => value === 0.5)).toHaveLength(1);
  expect(chart!.extreme).toBe('min');
});

test('of many nodes has the worst, and says so', async () => {
  const lag = Array.from({ length: 30 }, (_, node): Line => [{ node: `${node}` }, () => node]);
  const { text, charts } = await charted({ expr: 'lag > 28' }, prometheus({ lag, 28: [[{}, () => 28]] }));
  const worst = [22, 23, 24, 25, 26, 27, 28, 29].map((node) => `node ${node}`);
  expect(charts[0]!.series.map(({ name }) => name)).toEqual([...worst, 'limit']);
  expect(text).toContain('The worst 8 of 30 series.');
});

test.each([
  ['up == 0', 0],
  ['up != 1', 1],
])('of %s has the node that was down for a moment of a long run', async (expr, limit) => {
  const phases = [{ name: 'settling' as const, from: START, to: START + 3_600_000 }];
  const up = Array.from(
    { length: 9 },
    (_, node): Line => [{ node: `${node}` }, (ms) => Number(node < 8 || ms !== 1_001_400)],
  );
  const api = prometheus({ up, [limit]: [[{}, () => limit]] });
  const [chart] = (await charted({ expr, firing }, api, { phases })).charts;
  expect(chart!.series.find(({ name }) => name === 'node 8')?.values).toContain(0);
  expect(chart!.extreme).toBe('min');
});

test('names a limit that changes as it was when the alert fired', async () => {
  const api = prometheus({ lag: [[{}, () => 3]], allowed: [[{}, (ms) => (ms < 30_000 ? 2 : 50)]] });
  const { text } = await charted({ expr: 'lag > allowed', firing, annotations: {} }, api);
  expect(text).toContain('above the limit (2 when it fired)');
});

test('says why there is none', async () => {
  const api = prometheus({ 'absent(up)': [] });
  expect((await charted({ expr: 'absent(up)' }, api)).text).toContain('It had no value in this run.');
  expect((await charted({ expr: 'other' }, api)).text).toContain('No chart: cannot evaluate other.');
  expect((await charted({ expr: 'absent(up)', stretch: 60 }, api)).text).toContain('judged with time × 60');
});

test('the charts mark what fired in stretched time, which `ALERTS` lacks', () => {
  const base = syntheticRecord('fail');
  const criterion = { ...base.verdict!.criteria[0]!, alert: 'Errors', provenBy: undefined, stretch: 150, firing };
  const record = { ...base, verdict: { ...base.verdict!, criteria: [criterion] } };
  expect(firingSpans({ record, panels: null, load: null, runbooks: new Map() })).toEqual([
    { alert: 'Errors', from: START + 20_400, to: START + 22_400 },
  ]);
});

test('an alternative that had no value gets no chart beside one that had', async () => {
  const api = prometheus({ memory: [], descriptors: [[{}, () => 3]], '5': [[{}, () => 5]] });
  const { text } = await charted({ expr: 'memory < 5 or descriptors < 5', firing }, api);
  expect(text).toContain('It alerts while this is below 5: <code>descriptors</code>');
  expect(text).not.toContain('memory');
});
