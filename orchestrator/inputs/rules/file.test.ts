import { describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { formatProblem } from '../../model/problems.ts';
import { readRuleFile, rulesYaml } from './file.ts';

const read = (text: string) => readRuleFile({ name: 'x.yml', text });
const rule = (fields: string) =>
  read(`groups:\n  - name: g\n    rules:\n      - { alert: A, expr: a > 1, ${fields} }\n`);
const shown = (text: string) => read(text).problems.map(formatProblem);

test('labels and annotations are texts as they are written', () => {
  const { groups, problems } = rule(
    'labels: { priority: 1, release: 1.10, pager: yes, quantile: 0.90, day: 2026-01-31, none: ~, quoted: "~" }, annotations: { panel: 0x1F }',
  );
  expect(problems).toEqual([]);
  expect(groups[0]!.rules[0]).toMatchObject({
    labels: {
      priority: '1',
      release: '1.10',
      pager: 'yes',
      quantile: '0.90',
      day: '2026-01-31',
      none: '',
      quoted: '~',
    },
    annotations: { panel: '0x1F' },
  });
  // Kubernetes has YAML 1.1.
  const written = parse(rulesYaml({ groups }), { version: '1.1' });
  expect(written.groups[0].rules[0].labels).toEqual(groups[0]!.rules[0]!.labels);
});

test.each([
  '\tfirst, indented with a tab\n\tsecond',
  '\n \tafter an empty line',
  'a line\u2028and another, as a word processor ends them',
  'bell \u0007, delete \u007f, next line \u0085',
  ' spaces around \n',
  '# no comment: "quoted", \\d',
])('what is written is read as the same text: %j', (text) => {
  const written = rulesYaml({ groups: [{ name: 'g', rules: [{ alert: 'A', expr: 'a', annotations: { text } }] }] });
  expect(written).not.toMatch(/[^\n -~]/);
  expect(read(written).groups[0]!.rules[0]!.annotations).toEqual({ text });
});

test('aliases and merges, however many', () => {
  const { groups, problems } = read(`
groups:
  - name: g
    limit: 5
    query_offset: 1m
    labels: &base { team: a, severity: warning }
    rules:
      - &first { alert: A, expr: a > 1, for: 5m }
      - { <<: *first, expr: a > 2, labels: { severity: critical, <<: *base } }
      - { <<: [{ for: 1m }, *first], alert: B }
${'      - { alert: C, expr: c, labels: *base }\n'.repeat(150)}`);
  expect(problems).toEqual([]);
  expect(groups).toMatchObject([{ limit: 5, query_offset: '1m', labels: { team: 'a' } }]);
  const [, second, third, ...others] = groups[0]!.rules;
  expect(second).toEqual({ alert: 'A', expr: 'a > 2', for: '5m', labels: { severity: 'critical', team: 'a' } });
  expect(third).toEqual({ alert: 'B', expr: 'a > 1', for: '1m' });
  expect(others).toHaveLength(150);
});

describe('what Prometheus refuses is refused, with its place', () => {
  test.each([
    ['fro: 5m', 'x.yml:4:34: unknown field "fro" in a rule — did you mean "for"?'],
    ['For: 5m', 'x.yml:4:34: unknown field "For" in a rule — did you mean "for"?'],
    ['keep_firing: 5m', 'x.yml:4:34: unknown field "keep_firing" in a rule — did you mean "keep_firing_for"?'],
    ['for: 10', 'x.yml:4:39: `for` is `10`: expected a duration like 30s or 1m30s'],
    ['for: 5 m', 'x.yml:4:39: `for` is `5 m`: expected a duration like 30s or 1m30s'],
    ['labels: [a]', 'x.yml:4:42: `labels` has no fields: write them as `name: value`'],
    ['labels: { a: [b] }', 'x.yml:4:47: `a` is not a string: put it in quotes'],
    ['annotations: { summary: {{ $value }} }', 'x.yml:4:58: `summary` is not a string: put it in quotes'],
    ['labels: *gone', 'x.yml:4:42: there is no anchor &gone'],
    ['record: b', 'x.yml:4:9: a rule needs exactly one of `alert` and `record`'],
    ['alert: B', 'x.yml:4:34: this field appears twice: remove one of them'],
  ])('%s', (fields, problem) => {
    expect(rule(fields).problems.map(formatProblem)).toEqual([problem]);
  });

  test.each([
    ['group: []', 'x.yml:1:1: unknown field "group" in the file — did you mean "groups"?'],
    [
      'groups: [{ name: g, rules: [{ alret: A, expr: a }] }]',
      'x.yml:1:31: unknown field "alret" in a rule — did you mean "alert"?',
    ],
    ['groups: [{ name: g, rules: [{ alert: A }] }]', 'x.yml:1:29: A has no `expr`'],
    ['groups: [{ name: g }, { name: g }]', 'x.yml:1:23: the file has two groups "g": give each its own name'],
    ['groups: [{ rules: [] }]', 'x.yml:1:10: a group has no `name`'],
    ['groups: [{ name: g, limit: many }]', 'x.yml:1:28: `limit` is `many`: expected a whole number'],
  ])('%s', (text, problem) => {
    expect(shown(text)).toEqual([problem]);
  });

  test.each([
    'groups:\r  - name: g\r    rules: []\r',
    'groups: [{ name: g, rules: }]',
    'groups: [{ name: g, rules: [{ alert: A, expr: 1, for: 0 }] }]',
  ])('and not `%s`', (text) => expect(shown(text)).toEqual([]));
});

test.each([
  ['', ''],
  ['# nothing\n', ''],
  ['~', ''],
  ['groups:', ''],
  ['kind: ConfigMap\ndata: { groups: "[]" }\n', ': its resources are not PrometheusRules'],
])('a file without rules says so: `%s`', (text, because) => {
  expect(shown(text)).toEqual([`x.yml:1:1: warning: the file has no rules${because}`]);
});

test.each([
  ['expr: {job="x"} > 1', 'this text continues after its closing brace or quote: put all of it in quotes'],
  ['expr: "a" and b', 'this text continues after its closing brace or quote: put all of it in quotes'],
  ['{{- if .Values.alerts }}', 'this line is a template: render it first, for example with `helm template`'],
])('broken YAML is one mistake, with its cause: %s', (line, message) => {
  const text = `groups:\n  - name: g\n    rules:\n      - alert: A\n        ${line}\n        for: 5m\n`;
  expect(read(text).problems).toEqual([expect.objectContaining({ line: 5, message })]);
});

test('each document with rules is read, and what Prometheus or Gameday leaves out is said', () => {
  const resource = 'kind: PrometheusRule\nspec: { groups: [{ name: b }] }';
  const { groups, problems } = read(
    ['groups: [{ name: a }]', 'groups: [{ name: a }]', resource, 'a: b', ''].join('\n---\n'),
  );
  expect(groups.map(({ name }) => name)).toEqual(['a', 'a (2)', 'b']);
  expect(problems.map(formatProblem)).toEqual([
    expect.stringMatching(
      /^x.yml:2:1: warning: Prometheus reads only the first document of a file. Gameday also reads/,
    ),
    'x.yml:7:1: warning: this document is left out: it has no `groups`',
  ]);
});

test('rules after an empty document are read, and a mistake in a later document is one', () => {
  expect(read('---\n---\ngroups: [{ name: a }]').groups).toHaveLength(1);
  expect(shown('groups: []\n---\ngroups: [')).toEqual([expect.stringMatching(/^x.yml:3:\d+: (?!warning)/)]);
});

test('PrometheusRules are read, and other resources are not', () => {
  const resource = (kind: string, alert: string) =>
    `apiVersion: monitoring.coreos.com/v1\nkind: ${kind}\nmetadata: { name: ${alert} }\nspec:\n  groups: [{ name: g, partial_response_strategy: warn, rules: [{ alert: ${alert}, expr: a }] }]\n`;
  const { groups, problems } = read(
    [
      '# of a chart\n',
      resource('PrometheusRule', 'A'),
      resource('VMRule', 'B'),
      'kind: ServiceMonitor\n',
      resource('PrometheusRule', 'C'),
    ].join('---\n'),
  );
  expect(problems.map(formatProblem)).toEqual([
    'x.yml:9:1: warning: the rules of this VMRule are left out: only PrometheusRules are read',
  ]);
  expect(groups[0]).toEqual({ name: 'g', rules: [{ alert: 'A', expr: 'a' }] });
  expect(groups.map(({ name, rules }) => [name, rules[0]!.alert])).toEqual([
    ['g', 'A'],
    ['g (2)', 'C'],
  ]);
  expect(shown(resource('PrometheusRule', 'A').replace('expr', 'exp'))).toEqual([
    'x.yml:5:76: unknown field "exp" in a rule — did you mean "expr"?',
  ]);
});
