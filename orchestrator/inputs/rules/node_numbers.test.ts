import { expect, test } from '@jest/globals';
import { withNodeNumbers } from './node_numbers.ts';

const nodesAt = (...instances: string[]) => instances.map((instance, index) => ({ index, target: { instance } }));
const NODES = nodesAt('a:1', 'b:1', 'b:1');
const numbered = (expr: string) =>
  `label_replace(label_replace(${expr}, "node", "0", "instance", "a:1"), "node", "1", "instance", "b:1")`;

test.each([
  ['sum by (node) (x)', `sum by (node) (${numbered('x')})`],
  ['abs(x offset 1m)', `abs(${numbered('x offset 1m')})`],
  ['max(rate(x{node!=""}[5s] offset 1m))', `max(${numbered('rate(x{instance=~"a:1|b:1"}[5s] offset 1m)')})`],
  ['x{node!="1"} > scalar(y)', `${numbered('x{instance!~"b:1"}')} > scalar(${numbered('y')})`],
  ['max_over_time(x[1m:1s])', `max_over_time(${numbered('x')}[1m:1s])`],
  ['timestamp(x)', numbered('timestamp(x)')],
  ['rate(k6_attempts_total{node="1"}[5s])', 'rate(k6_attempts_total{node="1"}[5s])'],
])('%s gets the numbers of the nodes', (expr, expected) => {
  expect(withNodeNumbers(expr, NODES)).toBe(expected);
});

test('series that have a label `node` keep it', () => {
  expect(withNodeNumbers('x', [{ index: 0 }])).toBe('x');
  expect(withNodeNumbers('x', [{ index: 0, target: { instance: 'a:1', node: 'rack-1' } }])).toBe('x');
});
