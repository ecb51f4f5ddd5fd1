import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import type { Panels } from '../panels.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { topTiles, withFigures } from './tiles.ts';

test('a run that ended before its checkers began has no tile for their missing results', () => {
  const tile = { kind: 'stat', title: 'Checkers without a result', series: [{ values: [2] }] };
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

test('the tile of lost writes says "at least" unless the count is exact', () => {
  const queries = ['max(gameday_acknowledged_writes_lost)'];
  const tile = { kind: 'stat', title: 'Acknowledged writes lost, at least', description: '', queries, series: [] };
  const panels = { dashboards: [{ rows: [{ panels: [tile] }] }] } as unknown as Panels;
  const titleWith = (isExact?: boolean) => {
    const record = { ...syntheticRecord('fail'), checkers: { durability: { isExact } } } as unknown as RunRecord;
    return withFigures(panels, null, record)?.dashboards[0]?.rows[0]?.panels[0]?.title;
  };
  expect([true, false, undefined].map(titleWith)).toEqual(['Acknowledged writes lost', tile.title, tile.title]);
});
