import { expect, test } from '@jest/globals';
import type { Grid } from '../model/verdict.ts';
import { measureHealthy } from './healthy_values.ts';

test('a healthy value is the median of the ranges within the phase, and absent if there is none', async () => {
  const values = [9, 9, 9, 0.3, Number.NaN, 5, 0.1, 9, 9];
  const queryRange = async (expr: string, { fromMs, toMs }: Grid) => {
    const points = values.map((value, second): [number, number] => [1000 * second, value]);
    return expr === 'max(writes)'
      ? [{ labels: {}, histograms: [], points: points.filter(([at]) => fromMs <= at && at <= toMs) }]
      : [];
  };
  const measures = { write_p99: { expr: 'writes', rangeMs: 3000 }, read_p99: { expr: 'reads', rangeMs: 3000 } };
  expect(await measureHealthy({ queryRange }, measures, { from: 0, to: 6000 })).toEqual({ write_p99: 0.3 });
});
