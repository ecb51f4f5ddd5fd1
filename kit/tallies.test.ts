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
