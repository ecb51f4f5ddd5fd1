import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { labelMatchers, readExpression } from '../../inputs/rules/expression.ts';
import { parseRules } from '../../inputs/rules/rule_set.ts';
import type { WrittenSample } from '../../programs/prometheus/remote_write.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import { startJudge } from '../../testing/prometheus.ts';
import { judgedExpression, materialise } from '../materialise.ts';
import { findDeadEnd } from './find.ts';
import { Probe } from './probe.ts';
import { endedByGaps, renewedByValue } from './restarts.ts';

const START = Math.floor(Date.now() / 1000) * 1000 - 3_600_000;
const SECONDS = 30;
const span = { from: START + 3000, to: START + 1000 * SECONDS };
const fault = { from: START + 19_000, to: START + 25_000 };

const rising = (second: number) => 10 * second;
const always = (value: number) => () => value;
const DB = 'job="db", instance="host:9187"';

/** The value at each second. A series has the target `api` unless it names another. */
const SERIES: Readonly<Record<string, (second: number) => number | undefined>> = {
  up: (second) => Number(second < 20 || second > 25),
  [`up{${DB}}`]: always(1),
  'mails_total{provider="a"}': rising,
  'mails_failed_total{provider="a", reason="timeout"}': (second) => 5 * second,
  'mails_total{provider="idle"}': always(0),
  'mails_opened_total{provider="a"}': rising,
  'mails_opened_total{provider="idle"}': always(0),
  'http_requests_total{route="/api/items", method="GET", status="200"}': rising,
  'http_requests_total{route="/api/items", method="GET", status="500"}': rising,
  'calls_total{code="200", scheme="http"}': rising,
  'call_errors_total{code="500"}': rising,
  'jobs_total{result="success"}': rising,
  'jobs_total{result="failed"}': rising,
  'crashes_total{kind="oom"}': (second) => (second < 12 ? undefined : 1),
  'latency_seconds_bucket{le="1.0"}': rising,
  'latency_seconds_bucket{le="5.0"}': (second) => 20 * second,
  'latency_seconds_bucket{le="+Inf"}': (second) => 20 * second,
  latency_seconds_count: (second) => 20 * second,
  'pause_seconds{quantile="0.99"}': always(1),
  pause_seconds_count: rising,
  'memory_bytes{area="used"}': always(9),
  'memory_bytes{area="max"}': always(10),
  'queue_length{queue="mail"}': always(7),
  'queue_limit{name="mail"}': always(5),
  'queue_paused{queue="sms"}': always(1),
  maintenance: always(0),
  'task_runner_state{status="failed"}': always(1),
  'no_job{job=""}': always(0),
  rare: (second) => (second % 6 < 3 ? 1 : Number.NaN),
  proxy_build_info: always(1),
  proxy_open_files: always(1),
  proxy_grpc_calls_total: rising,
  'backup_age{job="nightly"}': always(9),
  looping: (second) => (second % 6 < 3 ? 0 : undefined),
  flapping: (second) => Number(second % 6 >= 3),
  'worker_busy{worker="a"}': (second) => (second < 20 ? 1 : undefined),
  'worker_busy{worker="b"}': (second) => (second < 20 ? 1 : undefined),
  freeze: always(1),
  'numbered{node="0"}': always(1),
  [`connections{${DB}}`]: always(9),
  'build_info{version="1"}': always(0),
  'build_info{version="2"}': always(1),
};

const RECORDED = {
  'job:mails:rate': 'sum by (job) (rate(mails_total[1m]))',
  'job:failures:ratio': 'rate(mails_failed_total[1m]) / rate(mails_total[1m])',
  'job:errors:rate5m': 'sum by (job) (rate(payment_errors_total[5m]))',
  'job:errors:rate1m': 'sum by (job) (rate(mails_failed_total[1m]))',
  'job:up:count': 'count by (job) (up == 1)',
};
const groups = [{ name: 'g', rules: Object.entries(RECORDED).map(([record, expr]) => ({ record, expr })) }];
const rules = parseRules([{ name: 'rules.yml', text: JSON.stringify({ groups }) }], 1000);

let folder: string;
let prometheus: Prometheus;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'dead-ends-'));
  prometheus = await startJudge(folder);
  const series = Object.entries(SERIES).map(([text, valueAt]) => {
    const own = Object.fromEntries(labelMatchers(text).map(({ label, value }) => [label, value]));
    const samples = Array.from({ length: SECONDS + 1 }, (_, second): WrittenSample => {
      const value = valueAt(second);
      return { timeMs: START + 1000 * second, ...(value === undefined ? { stale: 'float' } : { value }) };
    });
    return { labels: { __name__: text.split('{')[0]!, job: 'api', instance: 'host:80', ...own }, samples };
  });
  await store(series, prometheus.api);
  for (const [rule] of rules.recordings.values())
    await materialise(rule!, rules, { fromMs: START, toMs: span.to, stepMs: 1000 }, prometheus.api);
});

afterAll(async () => {
  await prometheus.stop(0);
  await rm(folder, { recursive: true, force: true });
});

function find(expr: string, api: ConstructorParameters<typeof Probe>[0]['api'] = prometheus.api) {
  const probe = new Probe({ api, span, rewrite: (text) => judgedExpression(readExpression(text), rules) });
  const intervalAtHome = async () => 15_000;
  return findDeadEnd(probe, expr, { recordings: rules.recordings, faults: [fault], intervalAtHome });
}

test('a ratio whose sides never match has its place, its sides and a mend that would have fired', async () => {
  expect(await find('rate(mails_failed_total[5m]) / rate(mails_total[5m]) > 0.01')).toEqual({
    before: 'rate(mails_failed_total[5m]) ',
    part: '/',
    after: ' rate(mails_total[5m]) > 0.01',
    cause: 'the two sides of `/` never match: only the left has `reason`',
    sides: {
      left: { series: 1, example: { instance: 'host:80', job: 'api', provider: 'a', reason: 'timeout' } },
      right: { series: 2, example: { instance: 'host:80', job: 'api', provider: 'a' } },
    },
    mended: 'sum without (reason) (rate(mails_failed_total[5m])) / rate(mails_total[5m]) > 0.01',
    wouldHold: true,
  });
});

/** Each rule, with a part of the mend under which its condition holds. */
test.each([
  ['queue_length > 1 and maintenance == 0', 'and on (instance, job) maintenance'],
  ['queue_length > 1 and hour() < 24', 'and on () hour()'],
  ['queue_length > 1 and absent(backup_running)', 'and on () absent'],
  ['rate(jobs_total[1m]) > 7 and freeze > 0', 'sum without (result) (rate(jobs_total[1m])) > 7 and'],
  ['rate(mails_opened_total[1m]) / rate(mails_total[1m]) > 0.1 and freeze > 0', '0.1 and on (instance, job) freeze'],
  ['job:mail:rate > 1', 'job:mails:rate > 1'],
  ['queue_length > queue_limit', 'label_replace(queue_limit, "queue", "$1", "name", "(.*)")'],
  ['memory_bytes{area="used"} / memory_bytes{area="max"} > 0.8', '/ on (instance, job) memory'],
  ['connections > 5 and on (instance) freeze', '"instance", "(.*):[0-9]+")'],
  ['sum(queue_length) * on (job) freeze > 1', 'sum by (job) (queue_length)'],
  ['sum by (instance) (queue_length) / freeze > 1', 'sum by (instance, job)'],
  ['rate(mails_total[1m]) / on (job) freeze > 1', 'sum by (job) (rate(mails_total[1m])) /'],
  ['queue_length * on (job) group_left (version) build_info > 1', 'topk by (job) (1, build_info)'],
  ['histogram_quantile(0.9, sum by (job) (rate(latency_seconds_bucket[1m]))) > 1', 'sum by (job, le)'],
  ['histogram_quantile(0.9, sum(rate(latency_seconds_count[1m]))) > 1', 'sum by (le) (rate(latency_seconds_bucket'],
  ['histogram_quantile(0.9, rate(latency_seconds[1m])) > 1', 'rate(latency_seconds_bucket[1m])'],
  ['rate(latency_seconds_bucket{le="1"}[1m]) > 0', 'le="1.0"'],
  ['rate(latency_seconds_bucket{le="4"}[1m]) > 0', 'le="5.0"'],
  ['rate(mails_failed[1m]) > 0', 'mails_failed_total'],
  ['rate(mail_failures_total[1m]) > 0', 'mails_failed_total'],
  ['rate(mails_faild_total[1m]) > 0', 'mails_failed_total'],
  ['rate(http_server_request_duration_seconds_count[1m]) > 0', 'http_requests_total'],
  [
    'sum(rate(http_request_total{status="500"}[1m])) / sum(rate(http_request_total[1m])) > 0.1',
    '/ sum(rate(http_requests_total',
  ],
  ['rate(http_requests_total{code=~"5.."}[1m]) > 0', '{status=~"5.."}'],
  ['(sum(rate(http_requests_total{status="5.."}[1m])) or vector(0)) > 0', '{status=~"5.."}'],
  ['rate(http_requests_total{status="5xx"}[1m]) > 0', '{status=~"5.."}'],
  ['rate(http_requests_total{status=~"5*"}[1m]) > 0', '{status=~"5.*"}'],
  ['rate(http_requests_total{status="error"}[1m]) > 0', '{status=~"5.."}'],
  ['rate(http_requests_total{route=~"/api"}[1m]) > 0', '{route=~".*(/api).*"}'],
  ['rate(http_requests_total{path="/api/items"}[1m]) > 0', '{route="/api/items"}'],
  ['rate(http_requests_total{method="get"}[1m]) > 0', '{method="GET"}'],
  ['rate(jobs_total{result="failure"}[1m]) > 0', '{result="failed"}'],
  ['rate(jobs_failed_total[1m]) > 0', 'jobs_total{result="failed"}'],
  ['sum(mails_failed_total) + sum(payment_errors_total) > 1', '(sum(payment_errors_total) or 0 * '],
  ['sum(call_errors_total{code="200"}) / sum(call_errors_total) < 0.9', 'or 0 * '],
  ['backup_age{job="api"} > 1', 'backup_age > 1'],
  ['sum(rate(call_errors_total{code="500"}[1m])) / sum(rate(call_errors_total[1m])) > 5', '100 * ('],
  ['rate(mails_total[15s]) > 0', '[1m]'],
  ['rate(http_requests_total{status="200"}[1m]) / rate(http_requests_total[1m]) < 0.9', 'sum without (status)'],
  [
    '(rate(jobs_total[1m]) - rate(jobs_total{result="success"}[1m])) / rate(jobs_total[1m]) > 0.1',
    'sum without (result)',
  ],
  ['count(up{job="api"} == 1) < 1', 'or vector(0)) < 1'],
  ['sum by (job) (up == 1) == 0', 'or 0 * sum by (job)'],
  ['count(worker_busy) < 2', 'or vector(0)) < 2'],
  ['job:up:count == 0', 'or 0 * count by (job)'],
  ['queue_length > scalar(mails_total) / 100', 'scalar(max(mails_total))'],
  ['avg(rate(mails_opened_total[1m]) / rate(mails_total[1m])) > 0.5', '>= 0)'],
  ['queue_length > 1 unless on (job) maintenance', 'maintenance > 0'],
  ['absent(backup_running) == 0', 'absent(backup_running)'],
  ['absent(sum(backup_running) or vector(0))', 'absent(sum(backup_running))'],
  ['(vector(0) or sum(queue_length)) > 1', '(sum(queue_length) or vector(0))'],
  ['queue_length > 100 or mails_failed_total / mails_total > 0.1', 'on (instance, job, provider)'],
  ['increase(crashes_total[1m]) > 0', 'crashes_total offset 1m'],
])('%s is mended', async (expr, mend) => {
  expect(await find(expr)).toMatchObject({ mended: expect.stringContaining(mend), wouldHold: true });
});

test.each([
  ['job:failures:ratio > 0.01', { recordingRule: 'job:failures:ratio', part: '/' }],
  ['job:errors:rate30m > 0 and job:errors:rate5m > 0', { cause: 'no rule records `job:errors:rate30m`' }],
  ['rate(calls_total{code=~"5.."}[1m]) / rate(calls_total{code=~"2.."}[1m]) > 0.1', { part: '/', wouldHold: false }],
  ['job:mails:rate{provider="a"} > 1', { advice: 'keep `provider` in that rule' }],
  ['job:mails:rate{instance="host:80"} > 1', { advice: 'keep `instance` in that rule' }],
  ['rate(calls_total{code=~"5.."}[1m]) / sum(rate(calls_total[1m])) > 0.1', { part: '/', wouldHold: false }],
  ['rate(calls_total{code="5.."}[1m]) > 0', { mended: 'rate(calls_total{code=~"5.."}[1m]) > 0', wouldHold: false }],
  ['histogram_quantile(0.9, rate(pause_seconds_bucket[1m])) > 1', { cause: expect.stringContaining('summary') }],
  ['histogram_quantile(0.9, rate(latency_seconds_bucket{le="1.0"}[1m])) > 1', { advice: 'give it all buckets' }],
  ['jobs_total{result="failed", result="success"} > 1', { cause: expect.stringContaining('two values') }],
  ['queue_length > on (job) group_left rate(freeze[1m]) and maintenance == 0', { part: 'and' }],
  ['count(up{job!="gameday", job="api"} == 0) == 0', { part: 'count(up{job="api"} == 0) == 0' }],
  ['queue_length > 1 unless queue_length', { part: 'unless queue_length' }],
  ['(queue_length > 100) * on (job) group_left (version) build_info', { cause: expect.stringContaining('rejects') }],
  ['count(up{job!="gameday"} == 0) == 0', { part: 'count(up == 0) == 0' }],
  ['count(up{job="api"} == 1) < 2', { when: 'when no series is left, as in this run' }],
])('%s is found', async (expr, found) => {
  expect(await find(expr)).toMatchObject(found);
});

test.each([
  'payment_errors_total > 0',
  'rate(mails_errors_total[1m]) / rate(mails_total[1m]) > 0.01',
  'sum(mails_failed_total) + sum(payment_errors_total) > 1e6',
  'sum(memory_free_bytes) / sum(memory_bytes) < 0.1',
  'connections{job="api"} > 1',
  'sum(rate(jobs_total{result="failed"}[1m])) / sum(rate(jobs_total{result="success"}[1m])) > 2',
  'rate(grpc_calls_total[1m]) > 1',
  'job:errors:rate5m > 0',
  'sum(rate(calls_total{code=~"5.."}[1m])) / sum(rate(calls_total[1m])) > 0.1',
  'rate(calls_total{code=~"5.."}[1m]) / ignoring (code) sum without (code) (rate(calls_total[1m])) > 0.1',
  'rate(call_errors_total{code="503"}[1m]) > 0',
  'rate(calls_total{code="error"}[1m]) > 0',
  'rate(calls_total{error_type!=""}[1m]) > 0',
  'rate(http_requests_total{status="503"}[1m]) > 0',
  'rate(http_requests_total{status="500"}[1m]) / rate(http_requests_total[1m]) > 0.1',
  'rate(jobs_total{result="timeout"}[1m]) > 0',
  'rate(mails_failed_total{reason="bounce"}[1m]) > 0',
  'queue_length{env="prod"} > 1',
  'queue_length{job="other"} > 1',
  'queue_length{kubernetes_namespace="shop", tier="web"} > 1',
  'rate(http_requests_total{route="/api/items/[id]"}[1m]) > 1',
  'rate(http_requests_total{route="/api/items/*"}[1m]) > 1',
  'rate(calls_total{code=~"5.."}[1m]) / rate(calls_total{code!="404"}[1m]) > 0.1',
  'sum(rate(calls_total{code=~"5.."}[1m])) / sum(rate(calls_total{code="200"}[1m])) > 0.1',
  'rate(calls_total{scheme="https"}[1m]) > 1',
  '(queue_length > 100) * on (pod) group_left (version) build_info',
  'queue_length > 1 and on (job) maintenance > 0',
  'queue_length > 1 and on () hour() > 24',
  'queue_length > 1 and queue_paused',
  'queue_length > 1 unless on (job) freeze',
  'queue_length > 1 unless on (job) maintenance == 0',
  'up == 1 unless on (job) maintenance',
  'up == 0 unless on (job) (sum by (job) (up) == 0)',
  'queue_length offset 1m unless queue_length',
  '(queue_length > 100) * on (job) group_left (version) (build_info == 1)',
  'rate(mails_failed[1m]) > 9 or rate(mails_failed_total[1m]) > 9',
  '(latency_seconds_bucket{le="1"} or latency_seconds_bucket{le="1.0"}) < 0',
  'rate(http_requests_total{code="500"}[1m]) > 99 or rate(http_requests_total{status="500"}[1m]) > 99',
  'queue_length / on (queue) queue_limit > 9 or queue_length / on (job) queue_limit > 9',
  'rate(mails_opened_total{provider="idle"}[1m]) / rate(mails_total{provider="idle"}[1m]) > 0.5',
  'histogram_quantile(0.9, rate(handling_seconds_bucket[1m])) > 1',
  'count(up == 1) < 1 or absent(up == 1)',
  '(count(up == 1) or vector(0)) < 1',
  'count(up == 1) < 2',
  '(rate(mails_failed[1m]) or rate(mails_lost_total[1m])) > 0',
  'absent(up{job="api"})',
  'sum by (instance, job) (numbered) / numbered > 1',
  'queue_length > 2 * queue_length offset 1w',
  'queue_length > 100 * scalar(freeze)',
  'increase(mails_failed_total[1m]) > 0',
])('%s has no dead end', async (expr) => {
  expect(await find(expr)).toBeUndefined();
});

test('`for` that starts again is a finding if the series or its label ends, and not if the condition does', async () => {
  const probe = new Probe({ api: prometheus.api, span });
  const ruleOf = (expr: string) => ({ expression: readExpression(expr), labels: { now: '{{ $value }}' } }) as never;
  const pending = [6000, 12_000, 18_000].map((ms) => ({
    from: START + ms,
    to: START + ms + 3000,
    labels: {},
    peak: 0,
  }));
  expect(await endedByGaps(probe, ruleOf('looping == 0'), pending)).toMatchObject({ part: 'looping == 0' });
  const kills = pending.map(({ to }) => ({ from: to - 500, to: to + 2000 }));
  expect(await endedByGaps(probe, ruleOf('looping == 0'), pending, kills)).toBeUndefined();
  expect(await endedByGaps(probe, ruleOf('flapping == 0'), pending)).toBeUndefined();
  expect(await endedByGaps(probe, ruleOf('rare > 0'), pending)).toMatchObject({ when: 'while events are rare' });
  expect(await renewedByValue(probe, ruleOf('mails_total > 1'))).toMatchObject({ part: '{{ $value }}' });
  expect(await renewedByValue(probe, ruleOf('up == 0'))).toBeUndefined();
});

test.each([
  ['no_job{job="api"} == 0', 'the metric has no label `job`'],
  ['task_state{status="failed"} > 0', 'the nearest name is `task_runner_state`'],
  ['task_state{status="lost"} > 0', undefined],
  ['task_runner_state * on (job) group_left (team) task_runner_labels > 0', 'no metric `task_runner_labels`'],
  ['task_runner_state * on (job) group_left (team) kube_pod_labels > 0', undefined],
])('what %s lacks is a mistake only if the program has its like', async (expr, cause) => {
  expect((await find(expr))?.cause).toEqual(cause && expect.stringContaining(cause));
});

test('a rule that has a value before its threshold costs one query', async () => {
  const asked: string[] = [];
  const api = {
    query: (expr: string, timeMs?: number) => prometheus.api.query(asked[asked.push(expr) - 1]!, timeMs),
    series: () => Promise.reject(new Error('it asked for series')),
    metricNames: () => Promise.reject(new Error('it asked for names')),
  };
  await find('sum(rate(mails_failed_total[1m])) / sum(job:mails:rate) > 0.9 and on () freeze == 0', api);
  expect(asked).toHaveLength(1);
});
