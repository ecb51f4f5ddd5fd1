import { closeSync, openSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { createMetrics } from './metrics.ts';

const info = { system: 'kv', node: '2', version: '0.1.0' };

describe('createMetrics', () => {
  test('counts open files on macOS, too', async () => {
    const { platform } = process;
    Object.defineProperty(process, 'platform', { value: 'darwin' });
    const metrics = createMetrics({ info });
    Object.defineProperty(process, 'platform', { value: platform });
    const open = async () => Number(/^process_open_fds (\d+)$/m.exec((await metrics.exposition()).body)?.[1]);
    const before = await open();
    const files = Array.from({ length: 50 }, () => openSync('/dev/null', 'r'));
    const after = await open();
    for (const file of files) closeSync(file);
    expect(after - before).toBeGreaterThan(40);
  });

  test('names the node, and measures HTTP and the runtime', async () => {
    const { contentType, body } = await createMetrics({ info }).exposition();
    expect(contentType).toMatch(/^text\/plain; version=0\.0\.4/);
    expect(body).toContain('gameday_node_info{system="kv",node="2",version="0.1.0"} 1');
    for (const name of ['process_cpu_seconds_total', 'nodejs_eventloop_lag_seconds', 'http_requests_in_flight 0']) {
      expect(body).toContain(name);
    }
  });

  test('shows exemplars where they are wanted, and the same names', async () => {
    const metrics = createMetrics({ info, exemplars: true });
    metrics.counter({ name: 'things_total', help: 'Things.' }).inc(3);
    const sync = metrics.histogram({ name: 'sync_seconds', help: 'Time.', buckets: [1], exemplars: true });
    sync.observe({ value: 0.5, exemplarLabels: { operation: 'abc' } } as never);
    // Twice: a scrape must not change the next one.
    await metrics.exposition();
    const { contentType, body } = await metrics.exposition();
    expect(contentType).toMatch(/^application\/openmetrics-text/);
    expect(body).toMatch(/^things_total 3$/m);
    expect(body).toMatch(/^process_cpu_seconds_total /m);
    expect(body).toMatch(/^sync_seconds_bucket\{le="1"\} 1 # \{operation="abc"\} 0.5 /m);
    expect(body).toMatch(/# EOF\n$/);
  });

  test('two registries do not share series', async () => {
    const first = createMetrics({ info, runtime: false });
    const second = createMetrics({ info, runtime: false });
    first.counter({ name: 'things_total', help: 'Things.', labels: ['kind'] }).inc({ kind: 'a' }, 3);
    expect((await first.exposition()).body).toContain('things_total{kind="a"} 3');
    expect((await second.exposition()).body).not.toContain('things_total');
  });

  test('a histogram has exactly the buckets it was given', async () => {
    const metrics = createMetrics({ info, runtime: false });
    metrics.histogram({ name: 'fsync_seconds', help: 'Time.', buckets: [0.1, 1] }).observe(0.5);
    const { body } = await metrics.exposition();
    expect(body.match(/fsync_seconds_bucket\{le="[^"]+"\} \d/g)).toEqual([
      'fsync_seconds_bucket{le="0.1"} 0',
      'fsync_seconds_bucket{le="1"} 1',
      'fsync_seconds_bucket{le="+Inf"} 1',
    ]);
  });

  test('collect runs at each scrape', async () => {
    const metrics = createMetrics({ info, runtime: false });
    let reads = 0;
    metrics.gauge({ name: 'term', help: 'Term.', collect: (gauge) => gauge.set(++reads) });
    await metrics.exposition();
    expect((await metrics.exposition()).body).toContain('term 2');
  });

  test('what is to be shown is shown before each scrape, and only then', async () => {
    const metrics = createMetrics({ info, runtime: false });
    const terms = metrics.gauge({ name: 'term', help: 'Term.' });
    const leaders = metrics.gauge({ name: 'leader', help: 'Leader.' });
    let term = 0;
    let shown = 0;
    metrics.beforeScrape(() => {
      shown++;
      terms.set(term);
      leaders.set(term * 10);
    });
    term = 7;
    expect(shown).toBe(0);
    expect((await metrics.exposition()).body).toMatch(/^term 7$[\s\S]*^leader 70$/m);
    term = 8;
    expect((await metrics.exposition()).body).toMatch(/^term 8$[\s\S]*^leader 80$/m);
    expect(shown).toBe(2);
  });

  test('the HTTP buckets have an edge at every objective', async () => {
    const metrics = createMetrics({ info, runtime: false });
    metrics.http.ended('GET', '/', 200, 0.05);
    const { body } = await metrics.exposition();
    const edges = [...body.matchAll(/duration_seconds_bucket\{le="([^"]+)"/g)].map((match) => match[1]);
    expect(edges).toEqual('0.001 0.0025 0.005 0.01 0.025 0.05 0.1 0.25 0.5 1 2.5 5 +Inf'.split(' '));
  });
});

test.each([false, true])('each request is in the next scrape, once (exemplars: %s)', async (exemplars) => {
  const metrics = createMetrics({ info, runtime: false, exemplars });
  for (const total of [1000, 2000]) {
    for (let i = 0; i < 1000; i++) {
      metrics.http.begun();
      metrics.http.ended('GET', '/a', i % 2 === 0 ? 200 : 404, 0.5, i === 7 ? 'abc' : undefined);
    }
    metrics.http.begun();
    const { body } = await metrics.exposition();
    expect(body).toContain(`http_requests_total{method="GET",route="/a",status="404"} ${total / 2}\n`);
    expect(body).toContain(`http_request_duration_seconds_sum{method="GET",route="/a"} ${total / 2}\n`);
    expect(body).toContain(`http_requests_in_flight ${total / 1000}\n`);
    expect(body.includes('trace_id="abc"')).toBe(exemplars);
  }
});

test('requests that differ in one label are kept apart', async () => {
  const metrics = createMetrics({ info, runtime: false });
  metrics.http.ended('GET', '/a', 200, 1);
  metrics.http.ended('PUT', '/a', 200, 1);
  metrics.http.ended('PUT', '/b', 200, 1);
  metrics.http.ended('PUT', '/b', 404, 1);
  expect((await metrics.exposition()).body.match(/^http_requests_total.* 1$/gm)).toHaveLength(4);
});

test('a bucket keeps its last exemplar, also the one beyond all bounds', async () => {
  const metrics = createMetrics({ info, runtime: false, exemplars: true });
  for (const [seconds, traceId] of [
    [0.3, 'a'],
    [0.4, 'b'],
    [9, 'c'],
  ] as const)
    metrics.http.ended('GET', '/', 200, seconds, traceId);
  await metrics.exposition();
  metrics.http.ended('GET', '/', 200, 0.5);
  const { body } = await metrics.exposition();
  expect(body.match(/le=.* # .*/g)).toEqual([
    expect.stringMatching(/^le="0.5".* 3 # \{trace_id="b"\} 0.4 \d{10}(\.\d+)?$/),
    expect.stringMatching(/^le="\+Inf".* 4 # \{trace_id="c"\} 9 /),
  ]);
});
