import { expect, test } from '@jest/globals';
import { parseSelector } from '../inputs/rules/expression.ts';
import { meetsAll } from '../inputs/rules/matching.ts';
import { parseRules } from '../inputs/rules/rule_set.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { type BlindOptions, findBlind } from './dead_ends/criteria.ts';
import { excusedCriterion } from './excuses.ts';
import { inputOf } from './testing/evidence.ts';

type Labels = Readonly<Record<string, string>>;

const API = { job: 'api', instance: 'api:80' };
const WORKER = { job: 'worker', instance: 'worker:80' };
const SERIES: readonly Labels[] = [
  { __name__: 'up', ...API },
  { __name__: 'up', ...WORKER },
  { __name__: 'http_requests_total', ...API, code: '200', region: 'test' },
  { __name__: 'jobs_total', ...API, state: 'done' },
  { __name__: 'job:requests', job: 'api' },
  { __name__: 'backups', job: 'pushed' },
];

/** Answers as a Prometheus would that has `SERIES`, and never reached the worker. Each rule has a value, and so no dead end. */
const api = {
  metricNames: async () => SERIES.map(({ __name__ }) => __name__!),
  query: async () => [API, WORKER].map((labels) => ({ labels, value: Number(labels === API) })),
  series: async ([selector]: readonly string[]) => {
    const { name, matchers } = parseSelector(selector!.replace('judged:', ''));
    const isNamed = ({ __name__ }: Labels) => (name === null ? __name__ !== 'up' : __name__ === name);
    return SERIES.filter((labels) => isNamed(labels) && meetsAll(matchers)(labels));
  },
};

interface Case {
  readonly firedFor?: Labels;
  /** The rule of another alert, which passed. */
  readonly beside?: string;
  readonly labels?: Labels;
  readonly record?: Partial<RunRecord>;
  readonly idle?: readonly string[];
}

/** Returns the new reason of an alert that was left open or fired, or undefined if its result stays. */
async function reasonOf(expr: string, { firedFor, beside = 'jobs_total > 9', labels, record, idle = [] }: Case = {}) {
  const recording = { record: 'job:requests', expr: 'sum by (job) (http_requests_total)' };
  const groups = [{ name: 'g', rules: [recording, { alert: 'A', expr, labels }, { alert: 'B', expr: beside }] }];
  const rules = parseRules([{ name: 'rules.yml', text: JSON.stringify({ groups }) }], 1000);
  const own = firedFor
    ? { result: 'fail', firing: [{ labels: firedFor }] }
    : { result: 'inconclusive', couldFire: false };
  const results = [
    { alert: 'A', expr, reason: '', byDefault: true, firing: [], annotations: {}, ...own },
    { alert: 'B', result: 'pass', reason: '', firing: [] },
  ] as unknown as CriterionResult[];
  const run = { startedAt: 0, phases: [], scenario: {}, ...record } as RunRecord;
  const options = { api, rules, run: { window: { from: 0, to: 1 }, faults: [], scrapeIntervalMs: 1000 } };
  const reader = { options, prepare: async () => {} } as unknown as BlindOptions['reader'];
  const blind = await findBlind(results, { reader, record: run, teamRules: () => rules, idle });
  const result = excusedCriterion(results[0]!, { ...inputOf(), blind });
  if (result.excuse === undefined) return undefined;
  expect(result).toMatchObject({ result: 'inconclusive', couldFire: undefined });
  return result.reason;
}

test.each([
  ['http_requests_total{job="other", code="500"} > 0', 'no target with job="other" (its jobs are "api")'],
  ['(sum(http_requests_total{job="other"}) or vector(0)) > 9', 'no target with job="other"'],
  ['job:requests{job="other"} > 9', 'no target with job="other"'],
  ['queue_length{job="worker"} > 9', '(worker:80 never answered)'],
  ['http_requests_total{env="prod", code="500"} > 0', 'with env="prod" (the metric has no label `env`)'],
  ['http_requests_total{region="eu"} > 0', 'with region="eu" (its `region` is "test")'],
  ['http_requests_total{status="500"} > 0', 'the metric has no label `status`'],
  ['errors_total{env="prod"} > 0', 'no series with env="prod"'],
  ['node_network_receive_errs_total > 0', '`- { alert: A, not_judged: the run does not have node-exporter }`'],
  ['pg_up == 0', 'no target of the run exports pg_up'],
  ['kafka_underreplicated > 0', 'no target of the run exports kafka_underreplicated'],
])('%s cannot pass', async (expr, text) => {
  expect(await reasonOf(expr)).toContain(text);
});

test.each([
  'http_requests_total{job="api", code=~"5.."} > 0',
  'payment_errors_total > 0',
  'payment_errors_total{job="api", kind="card"} > 0',
  'jobs_total{state="failed"} > 0',
  'late_total{job="pushed"} > 0',
  'k6_custom_total > 0',
  'jobs_total > 9 unless on () up{job="other"}',
])('%s lacks nothing', async (expr) => {
  expect(await reasonOf(expr)).toBeUndefined();
});

test('an alert on `up` alone does not carry a run whose other alerts have no metric', async () => {
  expect(await reasonOf('latency_seconds{job="api"} > 1')).toBeUndefined();
  expect(await reasonOf('latency_seconds{job="api"} > 1', { beside: 'up == 0' })).toContain('exports latency_seconds');
  expect(await reasonOf('errors_total{job="api"} > 1', { beside: 'up == 0' })).toBeUndefined();
});

test('a counter of errors is lacking if its exporter was left out', async () => {
  const record = { unscraped: [{ job: 'cache', address: 'redis-exporter:9121', reason: 'it is outside the project' }] };
  expect(await reasonOf('redis_rejected_connections_total > 0', { record })).toContain('no series of the job cache');
  expect(await reasonOf('payment_errors_total > 0', { record })).toBeUndefined();
});

test('an alert on the requests of a service without load cannot pass', async () => {
  const nodes = [{ index: 0, url: 'http://127.0.0.1:20000', target: API }];
  const record = { nodes, routes: { all: [{ address: '*:20000', service: 'shop' }] } } as unknown as RunRecord;
  const ratio = 'sum(rate(http_requests_total{code="500"}[1m])) / sum(rate(http_requests_total[1m])) > 0.1';
  for (const expr of [ratio, 'job:requests{job="api"} > 9', 'request_errors_total{job="api"} > 0']) {
    expect(await reasonOf(expr, { record, idle: ['shop'] })).toContain('not_judged: there is no sign of load on shop');
    expect(await reasonOf(expr, { record, idle: ['worker'] })).toBeUndefined();
  }
  expect(await reasonOf('jobs_total > 9', { record, idle: ['shop'] })).toBeUndefined();
  expect(await reasonOf(ratio, { record, idle: ['shop'], firedFor: {} })).toBeUndefined();
});

test('a firing stands unless the lack has caused it', async () => {
  const either = 'absent(up{job="node"}) or up{job="api"} == 0';
  expect(await reasonOf(either, { firedFor: { job: 'node' } })).toContain('no target with job="node"');
  expect(await reasonOf(either, { firedFor: API })).toBeUndefined();
  expect(await reasonOf('absent(orders_open)', { firedFor: {} })).toBeUndefined();
});

test('shared alerts and existing systems keep their results', async () => {
  expect(await reasonOf('pg_up == 0', { labels: { system: 'gameday' } })).toBeUndefined();
  expect(await reasonOf('pg_up == 0', { record: { observed: {} as RunRecord['observed'] } })).toBeUndefined();
});
