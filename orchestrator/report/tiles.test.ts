import { expect, test } from '@jest/globals';
import { CHECKERS } from '../inputs/checkers/list.ts';
import type { Finding } from '../model/findings.ts';
import type { RunRecord } from '../model/record.ts';
import type { PanelData, Panels } from './panels.ts';
import { figureOfTile } from './result/figures.ts';
import { syntheticRecord } from './testdata/synthetic.ts';
import { htmlOf } from './testing/printed.ts';
import { tileText, tileValue, topTiles, withFigures } from './tiles.ts';

test('a run that ended before its checkers began has no tile for their missing results', () => {
  const tile = { kind: 'stat', title: 'Unfinished checkers', series: [{ values: [2] }] };
  const panels = { dashboards: [{ rows: [{ panels: [tile] }] }] } as unknown as Panels;
  const record = syntheticRecord('fail');
  expect(topTiles(panels, record)).toEqual([tile]);
  expect(topTiles(panels, { ...record, verdict: undefined, checkers: undefined })).toEqual([]);
});

test('a run that ended before its first fault has no recovery', () => {
  const tile = { kind: 'stat', title: 'Recovery', series: [{ values: [0] }] };
  const panels = { dashboards: [{ rows: [{ panels: [tile] }] }] } as unknown as Panels;
  const record = syntheticRecord('fail');
  const faults = record.faults.map((fault) => ({ ...fault, injectedAt: undefined }));
  expect([topTiles(panels, record), topTiles(panels, { ...record, faults })]).toEqual([[tile], []]);
});

const tileOf = (title: string, value: number, unit = 'none') =>
  ({ kind: 'stat', title, unit, thresholds: [], series: [{ values: [value] }] }) as unknown as PanelData;

test('a run without alerts, checkers and operations has no tiles', () => {
  const tiles = [tileOf('Alerts that fired', 0), tileOf('Unfinished checkers', 0)];
  const panels = { dashboards: [{ rows: [{ panels: tiles }] }] } as unknown as Panels;
  expect(topTiles(panels, syntheticRecord('fail'))).toEqual([]);
});

test.each([
  [11, true, '11'],
  [11, false, '≥ 11'],
  [0, false, '0'],
])('%d lost writes, exact: %s, are shown as %s', (lost, isExact, text) => {
  const record = { ...syntheticRecord('fail'), checkers: { durability: { isExact } } } as unknown as RunRecord;
  expect(tileText(tileOf('Acknowledged writes lost', lost), record)).toBe(text);
});

test.each([
  [0.4, '40 %'],
  [14.64, '14.6×'],
  [Number.POSITIVE_INFINITY, 'all'],
])('%d of the error budget is shown as %s', (used, text) => {
  expect(tileText(tileOf('Error budget used', used, 'percentunit'), syntheticRecord('fail'))).toBe(text);
});

test('the name of an alert can wrap between its words', () => {
  const tile = { ...tileOf('Backlog', 0), caveat: 'but QueueStuck failed' };
  expect(htmlOf([{ kind: 'figures', figures: [figureOfTile(tile)] }])).toContain('but Queue<wbr>Stuck failed');
});

test('recovery and availability have no more digits than they need', () => {
  const tiles = [tileOf('Recovery', 3.42, 's'), { ...tileOf('Availability', 0.8517, 'percentunit'), decimals: 3 }];
  expect(tiles.map((tile) => tileText(tile, syntheticRecord('pass')))).toEqual(['3.4 s', '85.17 %']);
});

/** Returns the tiles that are no green 0 beside the findings. */
function tilesBeside(findings: readonly Partial<Finding>[], criteria: readonly object[] = []) {
  const thresholds = [
    { value: null, color: 'green' },
    { value: 1, color: 'red' },
  ];
  const tiles = Object.entries({
    'Consistency violations': 'gameday_linearizability_violations',
    'Acknowledged writes lost': 'gameday_acknowledged_writes_lost',
    Backlog: 'sum(queue_length)',
  }).map(([title, query]) => ({ ...tileOf(title, 0), thresholds, queries: [query] }));
  const panels = { times: [0], dashboards: [{ rows: [{ panels: tiles }] }] } as unknown as Panels;
  const record = { ...syntheticRecord('fail'), verdict: { findings, criteria } } as unknown as RunRecord;
  return topTiles(withFigures(panels, null, record), record)
    .map((tile) => ({ ...tile, ...tileValue(tile) }))
    .filter(({ state }) => state !== 'good');
}

test.each([...CHECKERS])('one tile shows what the checker $name found, or that this is open', ({ name, alert }) => {
  const about = { kind: 'checker', subject: name, alert } as const;
  const failure = { ...about, result: 'fail', count: 60 } as const;
  const shown = tilesBeside([failure, failure]).map(({ value, state }) => `${value} ${state}`);
  expect(shown.sort()).toEqual(['0 plain', '60 bad']);
  expect(tilesBeside([{ ...about, result: 'inconclusive' }])).toMatchObject([
    { caveat: `but ${alert} is inconclusive` },
  ]);
  expect(tilesBeside([{ ...about, result: 'pass', count: 0 }])).toEqual([]);
});

test("a user's tile is not green beside a failed alert on its metric", () => {
  const finding = { kind: 'alert', result: 'fail', alert: 'Stuck', text: 'Stuck: fired' } as const;
  const criterion = { alert: 'Stuck', reason: 'fired', expr: 'queue_length > 9' };
  expect(tilesBeside([finding], [criterion])).toMatchObject([{ title: 'Backlog', caveat: 'but Stuck failed' }]);
});
