import { expect, test } from '@jest/globals';
import { linksOf } from '../../../faults/network/links.ts';
import type { FaultParameters } from '../../../model/scenario.ts';
import { type NetworkChaosKind, networkChaos } from './network_chaos.ts';

type Selected = { selector: { pods: { n: string[] } } };

const links = linksOf('latency', { nodes: [0, 1, 2].map((index) => ({ index })), parameters: {} }, 3);

test.each<{ parameters: FaultParameters; targets: number[]; groups?: number[][] }>([
  { parameters: {}, targets: [1] },
  { parameters: {}, targets: [0, 2] },
  { parameters: {}, targets: [0, 1, 2, 3] },
  { parameters: { direction: 'in' }, targets: [1, 2] },
  { parameters: { direction: 'out' }, targets: [3] },
  { parameters: {}, targets: [], groups: [[0], [1, 2], [3]] },
  {
    parameters: {},
    targets: [],
    groups: [
      [0, 1, 2],
      [2, 3],
    ],
  },
])('strikes the same links as between processes, each once: %j', ({ parameters, targets, groups }) => {
  const expected = linksOf('partition', { nodes: targets.map((index) => ({ index })), groups, parameters }, 4);
  const ways = (
    networkChaos({ kind: 'partition', parameters, links: expected }, 'n', String) as (Selected & { target: Selected })[]
  ).flatMap(({ selector, target }) =>
    selector.pods.n.flatMap((from) => target.selector.pods.n.map((to) => `${from}>${to}`)),
  );
  expect(ways.sort()).toEqual(expected.map(({ from, to }) => `${from}>${to}`));
});

test('never selects by an empty list, which would be every pod', () => {
  expect(networkChaos({ kind: 'partition', parameters: {}, links }, 'n', (member) => ['alone'][member])).toEqual([]);
});

test("parameters are in Chaos Mesh's units", () => {
  const spec = (kind: NetworkChaosKind, parameters: FaultParameters) =>
    networkChaos({ kind, parameters, links }, 'n', String)[0];
  expect(spec('packet_loss', { probability: 0.07 })).toHaveProperty('loss', { loss: '7' });
  expect(spec('latency', { delayMs: 40, jitterMs: 5 })).toHaveProperty('delay', { latency: '40ms', jitter: '5ms' });
  expect(spec('bandwidth', { bytesPerSecond: 125_000 })).toHaveProperty('bandwidth.rate', '125000bps');
});
