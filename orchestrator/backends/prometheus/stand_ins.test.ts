import { expect, test } from '@jest/globals';
import { standIns } from './stand_ins.ts';

test('Prometheus is expected to see processes, not the nodes in them', () => {
  const found = standIns({ objectives: {}, nodes: 150, hostNodes: 15 } as never, new Set());
  expect(found.find(({ name }) => name === 'gameday_nodes_expected')?.value).toBe(10);
});
