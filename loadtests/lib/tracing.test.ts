import { expect, test } from '@jest/globals';
import { Operations } from './operation.ts';
import { Random } from './random.ts';
import { Tracer } from './tracing.ts';

/** Runs operations until the nodes' answers are used up. */
function traced(share: number, statuses: number[]) {
  const traces: { trace: string; id: string; name: string; error?: string }[][] = [];
  const headers: (string | undefined)[] = [];
  let now = 0;
  const operations = new Operations({
    nodes: 2,
    deadlineSeconds: 2,
    attemptTimeoutSeconds: 1,
    now: () => now,
    sleep: () => {},
    onAttempt: () => {},
    random: new Random(1, 1),
    tracer: new Tracer(share, (line) => traces.push(JSON.parse(line).spans)),
  });
  while (statuses.length > 0)
    operations.run(({ traceparent }) => {
      headers.push(traceparent);
      now += 1;
      return { status: statuses.shift()!, errorCode: 0, seconds: 1 };
    }, 0);
  return { traces, headers };
}

test('each attempt of a sampled operation has a span, which its header names', () => {
  const { traces, headers } = traced(1, [503, 200]);
  expect(traces[0]!.map(({ name, error }) => [name, error])).toEqual([
    ['operation', undefined],
    ['request to node 0', 'unavailable'],
    ['request to node 1', undefined],
  ]);
  expect(headers).toEqual(traces[0]!.slice(1).map(({ trace, id }) => `00-${trace}-${id}-01`));
  expect(headers[0]).toMatch(/^00-[0-9a-f]{32}-[0-9a-f]{16}-01$/);
});

test('outside the sample, only a failure now and then is written', () => {
  const { traces, headers } = traced(0, [200, 404, 503, 200, 503, 503, 503, 503]);
  expect(traces.map(([root]) => root!.error)).toEqual(['unavailable']);
  expect(headers.filter(Boolean)).toEqual([]);
});
