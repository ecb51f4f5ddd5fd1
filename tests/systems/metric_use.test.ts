/** Each metric that the code emits is on a panel or in a rule, and each that a panel or a rule reads is emitted. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { createMetrics } from '../../basics/metrics.ts';
import { CHECKERS } from '../../orchestrator/inputs/checkers/list.ts';
import { parseExpression, selectorsOf } from '../../orchestrator/inputs/rules/expression.ts';
import { readRuleFile } from '../../orchestrator/inputs/rules/file.ts';
import { LEADER_METRIC } from '../../orchestrator/model/bridge.ts';
import { interpolate } from '../../orchestrator/report/interpolate.ts';
import { USAGE } from '../../orchestrator/verdict/differences/series.ts';

const cwd = resolve(import.meta.dirname, '../..');
const texts = (pattern: string) =>
  globSync(pattern, { cwd, absolute: true, ignore: ['**/*.test.ts', '**/test{ing,data}/**', '**/bench.ts'] }).map(
    (file) => readFileSync(file, 'utf8'),
  );
const found = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);

const rules = texts('{alerts,prometheus/recording}/*.rules.yml').flatMap((text) =>
  readRuleFile({ name: 'rules', text }).groups.flatMap((group) => group.rules),
);
const queries = texts('grafana/dashboards/*.json')
  .flatMap((text) => found(text, /"(?:expr|query)": ("(?!prometheus").*")/g))
  .map((expr) => JSON.parse(expr).replace(/^query_result/, ''))
  .map((expr) => interpolate(expr, { from: 0, to: 1000, stepMs: 1000, scrapeIntervalMs: 1000 }, {}));
const read = new Set(
  [...rules.map(({ expr }) => expr), ...queries]
    .flatMap((expr) => selectorsOf(parseExpression(expr)))
    .flatMap(({ name }) => name?.replace(/_(bucket|sum|count)$/, '') ?? []),
);

const sources = texts('{basics,checkers,services,orchestrator}/**/*.ts').filter((text) =>
  /\b(counter|gauge|histogram)\(/.test(text),
);
const K6_ENDINGS = { Counter: '_total', Gauge: '', Trend: '_seconds' };
const emitted = [
  LEADER_METRIC,
  ...CHECKERS.flatMap(({ metrics }) => Object.keys(metrics)),
  ...sources.flatMap((text) => found(text, /[' ]((?:raft|kv|counter|graph|avalanche|gameday|http)_\w+)(?:'|: \[)/g)),
  ...texts('loadtests/*/*.ts').flatMap((text) =>
    Object.entries(K6_ENDINGS).flatMap(([kind, ending]) =>
      found(text, new RegExp(`new ${kind}\\('(\\w+)'`, 'g')).map((name) => `k6_${name}${ending}`),
    ),
  ),
];

/** Of Prometheus, of k6 itself, of the collector, the heartbeat, and the objectives of scenarios. */
const OF_OTHERS =
  /^(up|ALERTS|gameday:rule_group_evaluation:timestamp|scrape_(duration_seconds|samples_scraped)|k6_(vus|vus_max|((http|grpc)_req_duration|ws_connecting)_seconds|(http_reqs|ws_sessions)_total|checks_rate|iterations_total|dropped_iterations_total)|traces_span_metrics_(calls_total|duration_seconds)|gameday_objective_\w+)$/;

/** The verdict reads these, to say what changed. */
const COMPARED = [
  ...Object.keys(USAGE).map((name) => `gameday_member_${name}`),
  'gameday_member_cpu_limit_cores',
  'gameday_member_disk_room_bytes',
  'gameday_member_written_bytes_total',
  'gameday_link_bytes_total',
  'gameday_link_connections',
];

test('every metric that is emitted is on a panel, in a rule, or compared by the verdict', () => {
  expect(emitted.length).toBeGreaterThan(100);
  expect(emitted.filter((name) => !read.has(name) && !COMPARED.includes(name))).toEqual([]);
});

test('every metric that a panel or a rule reads is emitted', async () => {
  const { body } = await createMetrics({ info: { system: 's', node: '0', version: '1' } }).exposition();
  const known = new Set([...emitted, ...found(body, /^# TYPE (\S+)/gm), ...rules.map(({ record }) => record)]);
  expect([...read].filter((name) => !known.has(name) && !OF_OTHERS.test(name))).toEqual([]);
});
