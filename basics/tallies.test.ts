import { expect, test } from '@jest/globals';
import { createMetrics } from './metrics.ts';

test.each([false, true])('each request is in the next scrape, once (exemplars: %s)', async (exemplars) => {
  const metrics = createMetrics({ info: { system: 'a', node: '0', version: '1' }, runtime: false, exemplars });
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
  const metrics = createMetrics({ info: { system: 'a', node: '0', version: '1' }, runtime: false });
  metrics.http.ended('GET', '/a', 200, 1);
  metrics.http.ended('PUT', '/a', 200, 1);
  metrics.http.ended('PUT', '/b', 200, 1);
  metrics.http.ended('PUT', '/b', 404, 1);
  expect((await metrics.exposition()).body.match(/^http_requests_total.* 1$/gm)).toHaveLength(4);
});

test('samples are shown as the observations of a histogram are', async () => {
  const shown = async (isFast: boolean) => {
    const metrics = createMetrics({ info: { system: 'a', node: '0', version: '1' }, runtime: false });
    const histogram = metrics.histogram({
      name: 'wait_seconds',
      help: 'Time.',
      labels: ['kind'],
      buckets: [0.5, 1, 4],
    });
    const series = isFast ? metrics.samples(histogram, { kind: 'a' }) : histogram.labels({ kind: 'a' });
    for (const value of [0, 0.5, 0.75, 4, 4.25]) series.observe(value);
    await metrics.exposition();
    series.observe(1);
    return (await metrics.exposition()).body;
  };
  expect(await shown(true)).toContain('wait_seconds_bucket{le="1",kind="a"} 4');
  expect(await shown(true)).toBe(await shown(false));
});

test('a bucket keeps its last exemplar, also the one beyond all bounds', async () => {
  const metrics = createMetrics({ info: { system: 'a', node: '0', version: '1' }, runtime: false, exemplars: true });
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
