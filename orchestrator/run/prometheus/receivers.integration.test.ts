// @needs prometheus

/** Pushes as they go through the receiver into a real Prometheus with the team's settings. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { until } from '../../../basics/until.ts';
import { type Receiver, type Report, startReceiver } from '../../programs/otlp/receiver.ts';
import { encodeWriteRequest } from '../../programs/prometheus/remote_write.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { startScraper } from '../../testing/prometheus.ts';
import { writePrometheusFiles, writeTargets } from './files.ts';
import { configureReceivers, keepOwnSeriesPlain, teamSettings } from './receivers.ts';
import { TAKEN_FROM_PUSHES } from './taken_names.ts';

const root = resolve(import.meta.dirname, '../../..');
const directory = mkdtempSync(join(tmpdir(), 'gameday-receivers-'));
const reports: Report[] = [];
const [DELTA, CUMULATIVE] = [1, 2];
const FEATURES = ['type-and-unit-labels'];
const page = createServer((_, response) =>
  response.setHeader('content-type', 'text/plain; version=0.0.4').end('# TYPE scraped gauge\nscraped 1\n'),
);
let receiver: Receiver;
let prometheus: Prometheus;

async function send(path: string, headers: Record<string, string>, body: string | Uint8Array): Promise<void> {
  const request = { method: 'POST', headers, body: Buffer.from(body) };
  expect((await fetch(`http://127.0.0.1:${receiver.port}${path}`, request)).status).toBe(200);
}

function push(name: string, aggregationTemporality: number): Promise<void> {
  const attributes = [{ key: 'service.name', value: { stringValue: 'shop' } }];
  const dataPoints = [{ timeUnixNano: `${Date.now()}000000`, asInt: '7' }];
  const metrics = [{ name, sum: { isMonotonic: true, aggregationTemporality, dataPoints } }];
  const body = JSON.stringify({ resourceMetrics: [{ resource: { attributes }, scopeMetrics: [{ metrics }] }] });
  return send('/api/v1/otlp/v1/metrics', { 'content-type': 'application/json' }, body);
}

function write(name: string, timeMs: number): Promise<void> {
  const body = encodeWriteRequest([{ labels: { __name__: name, job: 'agent' }, samples: [{ timeMs, value: 3 }] }]);
  return send('/api/v1/push', { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' }, body);
}

const stored = (query: string) => until(async () => (await prometheus.api.query(query))[0]);
const refusal = (pattern: RegExp) => until(() => reports.find((each) => 'reason' in each && pattern.test(each.reason)));

beforeAll(async () => {
  receiver = await startReceiver({ reserved: TAKEN_FROM_PUSHES }, (report) => reports.push(report));
  await push('pay.attempts', CUMULATIVE);
  const settings =
    'otlp: { promote_resource_attributes: [service.name] }\nstorage: { tsdb: { out_of_order_time_window: 30m } }';
  writeFileSync(join(directory, 'team.yml'), settings);
  const manifest = { files: { rules: [], prometheus: 'team.yml' } } as unknown as SystemManifest;
  const { configFile } = writePrometheusFiles(root, directory, [], [], (all) => {
    configureReceivers(all, teamSettings(manifest, directory));
    keepOwnSeriesPlain(all, FEATURES);
  });
  await once(page.listen(0, '127.0.0.1'), 'listening');
  writeTargets(directory, [
    { targets: [`127.0.0.1:${(page.address() as AddressInfo).port}`], labels: { job: 'page' } },
  ]);
  prometheus = await startScraper(directory, configFile, FEATURES);
  receiver.forwardTo(prometheus.url);
});
afterAll(async () => {
  receiver.close();
  page.close();
  await prometheus.stop();
  rmSync(directory, { recursive: true });
});

test('a push from before the start of Prometheus arrives, with the labels that it has at home', async () => {
  expect(await stored('pay_attempts_total')).toMatchObject({ labels: { job: 'shop', service_name: 'shop' }, value: 7 });
  await until(() => reports.some((each) => 'batches' in each && each.batches[0]!.job === 'shop'));
});

test("a push cannot take the name of the run's own evidence, and `up` keeps its name", async () => {
  await push('k6.http.reqs', CUMULATIVE);
  for (const name of ['gameday_phase', 'up']) await write(name, Date.now());
  await stored('up{job="agent"}');
  const found = await prometheus.api.query('{__name__=~".*(k6|gameday)_.*"}');
  expect(found.map(({ labels, value }) => `${labels.__name__} ${value}`).sort()).toEqual([
    'exported_gameday_phase 3',
    'exported_k6_http_reqs_total 7',
  ]);
});

test("late samples have the team's window, and what Prometheus refuses is reported with the next step", async () => {
  for (const minutes of [0, 20, 40]) await write('late', Date.now() - minutes * 60_000);
  await push('refunds', DELTA);
  await refusal(/temporality.*"refunds".*otlp-deltatocumulative/);
  await refusal(/too old.*out_of_order_time_window/);
  expect((await stored('count_over_time(late[1h])')).value).toBe(2);
});

test("with the team's type labels, a push has them, and the run's own scrapes do not", async () => {
  expect((await stored('pay_attempts_total')).labels.__type__).toBe('counter');
  expect((await stored('scraped')).labels).not.toHaveProperty('__type__');
});
