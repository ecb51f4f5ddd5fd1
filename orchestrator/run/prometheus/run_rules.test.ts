import { expect, test } from '@jest/globals';
import { rewriterOf, ruleOfRun } from './run_rules.ts';

const unnumbered = (expr: string) => `label_replace(${expr}, "node", "", "node", "[0-9]+")`;

test.each([
  ['sum without (instance) (a) > 1', `sum without (instance) (${unnumbered('a')}) > 1`],
  ['topk(2, a) without (le, "instance")', `topk(2, ${unnumbered('a')}) without (le, "instance")`],
  ['a / ignoring (instance) group_left b', `${unnumbered('a')} / ignoring (instance) group_left ${unnumbered('b')}`],
  ['count(up{job!="node"}) < 3', 'count(up{job!="gameday", job!="node"}) < 3'],
  ['sum(up) < 3', 'sum(up{job!="gameday"}) < 3'],
  ['absent(up{zone="a"} == 1)', 'absent(up{job!="gameday", zone="a"} == 1)'],
  ['count without (instance) (up)', `count without (instance) (${unnumbered('up{job!="gameday"}')})`],
])('%s is rewritten', (expr, expected) => {
  expect(ruleOfRun({ alert: 'A', expr }).expr).toBe(expected);
});

test.each([
  'up == 0',
  'sum(up{job="store"}) < 3',
  'sum by (instance) (a)',
  'sum without (instance, node) (a)',
  'sum without (instance) (a{node="1"})',
  'a / ignoring (code) group_left (instance) b',
])('%s stays', (expr) => {
  const rule = { alert: 'A', expr };
  expect(ruleOfRun(rule)).toBe(rule);
});

test('a rule that shows the label `node` keeps it', () => {
  const rule = { alert: 'A', expr: 'max without (instance) (a)', annotations: { summary: '{{ $labels.node }}' } };
  expect(ruleOfRun(rule)).toBe(rule);
});

test("with a team's prometheus.yml, no rule of the team sees a target of Gameday, and TargetMissing finds the nodes", () => {
  const targets = [
    { job: 'api', instance: 'api:80' },
    { job: 'api', instance: 'api:80' },
    { job: 'db', instance: 'db:1' },
  ];
  const nodes = targets.map((target, index) => ({ index, url: '', ports: {}, target }));
  const rewrite = rewriterOf({ nodes, teamIntervals: { evaluationMs: 1, scrapeMs: 1, byJob: {} } });
  expect(rewrite({ expr: 'up{node="1"} == 0' }).expr).toBe('up{job!="gameday", node="1"} == 0');
  expect(rewrite({ expr: 'sum without (instance) (a)' }).expr).toBe('sum without (instance) (a)');
  expect(rewrite({ expr: 'sum(up{node!=""})', labels: { system: 'gameday' } }).expr).toBe(
    'sum(up{job="gameday", node!=""} or up{job="db", instance="db:1"})',
  );
});

test('TargetMissing counts the pods that replace those of the start', () => {
  const nodes = ['a', 'b'].map((pod, index) => ({
    index,
    url: '',
    ports: {},
    target: { job: 'api', pod },
    lastingLabels: { job: 'api' },
  }));
  const rewrite = rewriterOf({ nodes, teamIntervals: { evaluationMs: 1, scrapeMs: 1, byJob: {} } });
  expect(rewrite({ expr: 'sum(up{node!=""})', labels: { system: 'gameday' } }).expr).toBe(
    'sum(up{job="gameday", node!=""} or up{job="api"})',
  );
});
