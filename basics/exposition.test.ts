import { expect, test } from '@jest/globals';
import { createMetrics } from './metrics.ts';

/** The text of the metrics whose names begin with `my`, after a scrape that showed other values. */
async function shown(exemplars: boolean): Promise<string> {
  const metrics = createMetrics({ info: { system: 'a', node: '0', version: '1' }, runtime: false, exemplars });
  const things = metrics.counter({ name: 'my_things_total', help: 'Two\nlines, one \\.', labels: ['kind'] });
  const lag = metrics.gauge({ name: 'my_lag', help: 'Lag.', labels: ['peer'] });
  const wait = metrics.histogram({ name: 'my_wait_seconds', help: 'Time.', buckets: [0.5, 1] });
  lag.set({ peer: 0 }, 7);
  things.inc({ kind: 'a"\\\n' });
  await metrics.exposition();
  lag.reset();
  for (const [peer, value] of [1.5, Infinity, -Infinity, Number.NaN].entries()) lag.set({ peer: peer + 1 }, value);
  things.inc({ kind: 'a"\\\n' }, 2);
  for (const seconds of [0.25, 1, 2]) wait.observe(seconds);
  const { body } = await metrics.exposition();
  return body.slice(body.indexOf('# HELP my'));
}

const TEXT = String.raw`# HELP my_things_total Two\nlines, one \\.
# TYPE my_things_total counter
my_things_total{kind="a\"\\\n"} 3

# HELP my_lag Lag.
# TYPE my_lag gauge
my_lag{peer="1"} 1.5
my_lag{peer="2"} +Inf
my_lag{peer="3"} -Inf
my_lag{peer="4"} Nan

# HELP my_wait_seconds Time.
# TYPE my_wait_seconds histogram
my_wait_seconds_bucket{le="0.5"} 1
my_wait_seconds_bucket{le="1"} 2
my_wait_seconds_bucket{le="+Inf"} 3
my_wait_seconds_sum 3.25
my_wait_seconds_count 3
`;

test("Prometheus' format", async () => {
  expect(await shown(false)).toBe(TEXT);
});

test("OpenMetrics has no empty lines, names a counter's family without its ending, and marks the end", async () => {
  expect(await shown(true)).toBe(`${TEXT.replaceAll('\n\n', '\n').replaceAll('things_total ', 'things ')}# EOF\n`);
});
