import { expect, test } from '@jest/globals';
import { dependencies, parseRules } from '../../inputs/rules/rule_set.ts';
import { labelChanges } from './label_changes.ts';

/** The series that each of two nodes exports, as a run stores them. */
const storedOf = (index: number): Record<string, string>[] => [
  { __name__: 'up' },
  { __name__: 'tasks', exported_job: 'backup' },
  { __name__: 'tasks', exported_job: 'sync' },
  { __name__: 'peers', exported_instance: 'alpha' },
  { __name__: 'peers', exported_instance: 'beta' },
  { __name__: 'heap', exported_instance: `host-${index}` },
  { __name__: 'members', node: 'alpha' },
  { __name__: 'shards', node: '7' },
  { __name__: 'bytes', node: 'alpha', scope: 'node' },
  { __name__: 'bytes', scope: 'cluster' },
];
const SERIES = [0, 1].flatMap((index) =>
  storedOf(index).map((labels) => ({ job: 'store', instance: `h:${index}`, node: `${index}`, ...labels })),
);

function changes(expr: string) {
  const rules = [
    { record: 'tasks:rate', expr: 'rate(tasks[1m])' },
    { alert: 'A', expr },
  ];
  const set = parseRules([{ name: 'x.yml', text: JSON.stringify({ groups: [{ name: 'g', rules }] }) }], 1000);
  const rule = set.alerts.get('A')![0]!;
  return labelChanges([{ alert: 'A', rules: [rule, ...dependencies(rule, set)] }], SERIES);
}

test.each([
  ['tasks{job="backup"} > 1', 'write `exported_job`'],
  ['tasks{job!~"ba.*"} > 1', 'write `exported_job`'],
  ['sum by (job) (tasks:rate) > 1', 'write `exported_job`'],
  ['count(max by (instance) (peers)) < 3', 'write `exported_instance`'],
  ['label_replace(peers, "peer", "$1", "instance", "(.*)")', 'write `exported_instance`'],
  ['max without (instance) (shards) > 1', 'a label `node` with numbers'],
  ['sum(bytes{node=""}) > 1', 'the others get their node'],
  ['count(max by (node) (bytes)) < 3', 'the others get their node'],
])('%s is spoiled', (expr, text) => {
  expect(changes(expr)).toEqual([{ text: expect.stringContaining(text), alerts: ['A'] }]);
});

test.each([
  'tasks > 1',
  'sum by (job) (tasks{job="store"}) > 1',
  'sum by (job, exported_job) (tasks) > 1',
  'sum by (instance) (tasks) > 1',
  'sum by (instance) (heap) > 1',
  'count(max by (node) (members)) < 3',
  'max without (instance) (members) > 1',
  'max by (node) (shards) > 1',
  'bytes{node="alpha"} > 1',
  'max by (node) (bytes{scope="node"}) > 1',
])('%s means what it says', (expr) => {
  expect(changes(expr)).toEqual([]);
});
