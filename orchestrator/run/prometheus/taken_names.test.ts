import { expect, test } from '@jest/globals';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { renamedMetrics } from './taken_names.ts';

const storing = (...names: string[]) =>
  ({ query: async () => names.map((name) => ({ labels: { __name__: name } })) }) as unknown as PromApi;

test('a metric that is stored under another name is told with both names', async () => {
  expect(await renamedMetrics(storing())).toBeUndefined();
  expect(await renamedMetrics(storing('exported_up'))).toBe(
    'Prometheus, k6, Gameday or a rule uses names that the nodes export: rules find `up` as `exported_up`',
  );
});
