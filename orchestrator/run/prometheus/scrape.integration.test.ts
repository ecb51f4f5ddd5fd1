// @needs prometheus

/** Pages of metrics as nodes really have them, read by a real Prometheus with the configuration of a run. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { SystemMetrics } from '../../../api/system.ts';
import { until } from '../../../basics/until.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import { startScraper } from '../../testing/prometheus.ts';
import { writePrometheusFiles, writeTargets } from './files.ts';
import { memberTarget, unboundedSeries, untilScraped } from './scrape.ts';
import { renamedMetrics } from './taken_names.ts';

const root = resolve(import.meta.dirname, '../../..');
interface Page {
  readonly type: string | undefined;
  readonly body: string | Buffer;
  /** How long it takes. */
  readonly delayMs?: number;
}
/** Of each node. */
const PAGES: readonly Page[] = [
  {
    type: 'text/plain',
    body: 'up{service="store"} 1\nALERTS{alertname="X"} 1\ngameday_nodes_expected 0\nk6_operations_total 9\n',
  },
  { type: undefined, body: 'gameday_node_info 1\ntwice:moons 7\nscrape_samples_scraped 5\nscrape_errors 2\n' },
  { type: 'text/html; charset=utf-8', body: 'moons{node="9",job="mine",instance="here"} 3 1000\n' },
  { type: 'application/octet-stream', body: 'moons 4\n' },
  {
    type: 'application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited',
    body: nativeHistogram(),
  },
  { type: 'text/plain', body: 'slow 1\n', delayMs: 1200 },
  {
    type: 'application/openmetrics-text; version=1.0.0',
    body: '# TYPE asked counter\nasked_total 3 # {i="x"} 1\n# EOF\n',
  },
];

/** A metric family `wait` with a native histogram of three observations in one bucket, and the same in a classic bucket up to 1. */
function nativeHistogram(): Buffer {
  const field = (number: number, wire: number, ...bytes: number[]) => [(number << 3) | wire, ...bytes];
  const message = (number: number, bytes: readonly number[]) => field(number, 2, bytes.length, ...bytes);
  const double = (value: number) => {
    const bytes = Buffer.alloc(8);
    bytes.writeDoubleLE(value);
    return [...bytes];
  };
  const bucket = [...field(1, 0, 3), ...field(2, 1, ...double(1))];
  const span = [...field(1, 0, 0), ...field(2, 0, 1)];
  const histogram = [
    ...field(1, 0, 3), // sample_count
    ...field(2, 1, ...double(1.5)), // sample_sum
    ...message(3, bucket),
    ...field(5, 0, 0), // schema
    ...field(6, 1, ...double(0.001)), // zero_threshold
    ...message(12, span), // positive_span
    ...message(13, [6]), // positive_delta: 3, in zigzag
  ];
  const family = [...message(1, [...Buffer.from('wait')]), ...field(3, 0, 4), ...message(4, message(7, histogram))];
  return Buffer.from([family.length, ...family]);
}

const directory = mkdtempSync(join(tmpdir(), 'gameday-scrape-'));
const servers: Server[] = [];
let nodes: Parameters<typeof memberTarget>[0][];
let prometheus: Prometheus;
/** A time at which every page had been read. On a busy machine any later scrape may time out. */
let scrapedAt: number;

beforeAll(async () => {
  const urls = await Promise.all(
    PAGES.map(async ({ type, body, delayMs = 0 }) => {
      const server = createServer(async ({ url }, response) => {
        await delay(delayMs);
        response
          .writeHead(
            url === '/metrics?format=prometheus' ? 200 : 404,
            type === undefined ? {} : { 'content-type': type },
          )
          .end(body);
      });
      servers.push(server);
      await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
      return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    }),
  );
  mkdirSync(join(directory, 'prometheus'));
  const rules = {
    name: 'rules/moons.yml',
    text: 'groups: [{ name: moons, rules: [{ record: "twice:moons", expr: 2 * moons }] }]',
  };
  const { configFile } = writePrometheusFiles(root, directory, [], [rules]);
  nodes = urls.map((url, index) => ({ index, url, place: { index, host: '', ports: {}, dataDirectory: '' } }));
  target({ timeoutSeconds: 2 });
  prometheus = await startScraper(directory, configFile);
  await untilScraped(prometheus.api, PAGES.length, new AbortController().signal);
  await until(async () => {
    // No scrape from before this time is still under way.
    scrapedAt = Date.now() - 3000;
    return (await prometheus.api.query('up == 1', scrapedAt)).length === PAGES.length;
  });
});

/** All nodes, with these times. */
function target(times: Pick<SystemMetrics, 'timeoutSeconds'>): void {
  const manifest = { name: 'demo', metrics: { path: '/metrics?format=prometheus', ...times } };
  const groups = nodes.map((node) => memberTarget(node, manifest as never)!);
  writeTargets(directory, groups);
}

afterAll(async () => {
  await prometheus?.stop();
  for (const server of servers) server.close();
  rmSync(directory, { recursive: true });
});

/** By node. */
const read = async (selector: string) =>
  (await prometheus.api.query(selector, scrapedAt))
    .map(({ labels: { instance: _, ...labels }, value }) => ({ ...labels, value }))
    .sort((a, b) => Number('node' in a && a.node) - Number('node' in b && b.node));

test('what a node exports never stands for what Prometheus, k6, the orchestrator or a rule says', async () => {
  expect(await read('sum(up{node!=""})')).toEqual([{ value: PAGES.length }]);
  expect(await read('{__name__=~"up|ALERTS|k6_.+|gameday_nodes.+", service!=""}')).toEqual([]);
  const renamed = await prometheus.api.query('{__name__=~"exported_.+"}', scrapedAt);
  expect(renamed.map(({ labels }) => labels.__name__).sort()).toEqual([
    'exported_ALERTS',
    'exported_gameday_nodes_expected',
    'exported_k6_operations_total',
    'exported_scrape_samples_scraped',
    'exported_twice:moons',
    'exported_up',
  ]);
  expect(await read('{__name__=~"gameday_node_info|scrape_errors"}')).toHaveLength(2);
  const then = { query: (expression: string) => prometheus.api.query(expression, scrapedAt) };
  expect(await renamedMetrics(then)).toContain('`k6_operations_total` as `exported_k6_operations_total`');
});

test('a page is read as metrics whatever its Content-Type, at the time of the scrape, and of its labels only `node` keeps its name', async () => {
  expect(await read('moons')).toEqual([
    { __name__: 'moons', job: 'demo', node: '3', value: 4 },
    {
      __name__: 'moons',
      job: 'demo',
      node: '9',
      exported_job: 'mine',
      exported_instance: 'here',
      value: 3,
    },
  ]);
});

test('OpenMetrics is read, too', async () => {
  expect(await read('asked_total')).toMatchObject([{ node: '6', value: 3 }]);
});

test('native histograms are there, and their classic buckets as well', async () => {
  expect(await read('histogram_count(wait)')).toMatchObject([{ node: '4', value: 3 }]);
  expect(await read('wait_bucket{le="1.0"}')).toMatchObject([{ node: '4', value: 3 }]);
});

test('a slow page has the time that the manifest gives it', async () => {
  expect(await read('slow')).toMatchObject([{ node: '5', value: 1 }]);
});

test('a metric whose label has no bound is named', async () => {
  const since = Date.now() - 5000;
  expect(await unboundedSeries(prometheus.api, since)).toBeUndefined();
  const node = { job: 'demo', node: '99', instance: 'leaky' };
  const scraped = {
    labels: { ...node, __name__: 'scrape_samples_scraped' },
    samples: [
      { timeMs: since, value: 10 },
      { timeMs: since + 4000, value: 6010 },
    ],
  };
  const keys = Array.from({ length: 6000 }, (_, key) => ({
    labels: { ...node, __name__: 'hits_total', code: '200', key: String(key) },
    samples: [{ timeMs: since + 4000, value: 1 }],
  }));
  await store([scraped, ...keys], prometheus.api);
  expect(await unboundedSeries(prometheus.api, since)).toMatch(
    /^node 99 gained 6000 series.*hits_total has 6000.*label `key`/,
  );
});
