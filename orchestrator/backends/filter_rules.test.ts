import { expect, test } from '@jest/globals';
import { CLIENTS, type LinkRule } from '../members/network.ts';
import { filterRules } from './filter_rules.ts';

const [API, FIRST, SECOND, SERVICE, RUNNER] = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.96.0.5', '10.0.0.9'];
const shared = [{ address: SERVICE, ports: [5432] }];
const PLACES = [{ addresses: [API] }, { addresses: [FIRST], shared }, { addresses: [SECOND], shared }];

function rule(kind: LinkRule['kind'], pairs: readonly [number, number][], parameters = {}): LinkRule {
  const links = pairs.map(([from, to]) => ({ from, to }));
  return { name: kind, kind, links, parameters, cutOff: [], seed: 0, signal: new AbortController().signal };
}

test('a sender strikes a Service that leads only to struck members', () => {
  const [ofApi, ofFirst] = filterRules(
    [
      rule(
        'latency',
        [
          [0, 1],
          [0, 2],
        ],
        { delayMs: 5 },
      ),
    ],
    PLACES,
    [],
  );
  expect(ofApi).toEqual([{ name: 'latency', delayMs: 5, to: [FIRST, SECOND, SERVICE] }]);
  expect(ofFirst).toEqual([{ name: 'latency', delayMs: 5, to: [] }]);
});

test('if a Service leads to others too, the struck member takes over its ports', () => {
  const rules = filterRules([rule('bandwidth', [[0, 1]], { bytesPerSecond: 1000 })], PLACES, []);
  const limit = { name: 'bandwidth', bytesPerSecond: 1000, ports: [5432] };
  expect(rules).toEqual([
    [{ ...limit, to: [FIRST], arriving: [] }],
    [{ ...limit, to: [], arriving: [API] }],
    [{ ...limit, to: [], arriving: [] }],
  ]);
});

test('a partition of one member leaves the Service open for the others', () => {
  const [ofApi, ofFirst] = filterRules(
    [
      rule('partition', [
        [0, 1],
        [1, 0],
      ]),
    ],
    PLACES,
    [],
  );
  expect(ofApi).toMatchObject([{ to: [FIRST], from: [FIRST] }]);
  expect(ofFirst).toMatchObject([{ to: [API], from: [API] }]);
});

test('clients are the named addresses, or else everybody but the members', () => {
  const cut = [rule('partition', [[CLIENTS, 0]])];
  const common = { name: 'partition', loss: 1, to: [], from: [] };
  expect(filterRules(cut, PLACES, [], [RUNNER])[0]).toEqual([{ ...common, fromClients: [RUNNER] }]);
  expect(filterRules(cut, PLACES, [])[0]).toEqual([{ ...common, fromAllBut: [API, FIRST, SECOND] }]);
});

test('partitions come before losses and limits, and a spared link has no rule', () => {
  const rules = [rule('bandwidth', [[1, 0]]), rule('packet_loss', [[1, 0]]), rule('partition', [[1, 0]])];
  expect(filterRules(rules, PLACES, [])[1]!.map(({ name }) => name)).toEqual(['partition', 'packet_loss', 'bandwidth']);
  expect(filterRules(rules.slice(0, 1), PLACES, [{ from: 1, to: 0 }])[1]).toMatchObject([{ to: [] }]);
});
