// @needs time

import { expect, test } from '@jest/globals';
import { until } from '../basics/until.ts';
import { usageIsKnown } from './kv/process_usage.ts';
import { CLIENTS } from './kv/workloads.ts';
import { kv } from './kv.ts';
import { testContext } from './testing/context.ts';

test('one short pair: plausible figures of both sides, every node asked equally often, nothing left running', async () => {
  const only = ['writes_per_second', 'fsync_seconds'];
  using context = testContext({ only, pairs: 1, seconds: 1 });
  const { metrics, notes } = await kv.run(context);
  const found = Object.fromEntries(metrics.map((metric) => [metric.name, metric]));
  const { value, peer, peer_value, ratio } = found.writes_per_second!;
  expect(peer).toBe('etcd');
  // No machine that runs the tests is slower than one write in 50 ms by 50 clients, or faster than a bare loopback.
  for (const rate of [value, peer_value!]) {
    expect(rate).toBeGreaterThan(20);
    expect(rate).toBeLessThan(200_000);
  }
  expect(ratio).toBeCloseTo(value / peer_value!);
  expect(found.write_p50_seconds_50_clients!.value).toBeLessThan(found.write_p99_seconds_50_clients!.value);
  expect(found.fsync_seconds!.value).toBeGreaterThan(1e-6);
  for (const fsyncs of [found.fsyncs_per_1000_writes!.value, found.fsyncs_per_1000_writes!.peer_value!])
    expect(fsyncs).toBeGreaterThan(1);
  if (usageIsKnown) expect(found.cpu_seconds_per_1000_writes!.value).toBeGreaterThan(0.01);
  const requests = notes.find((note) => note.startsWith('writes, requests to node 0/1/2'));
  const counts = [...requests!.matchAll(/(\d+)\/(\d+)\/(\d+)/g)].slice(1).map((match) => match.slice(1).map(Number));
  expect(counts).toHaveLength(2);
  // Each client asks the nodes in turn: of its own requests no node gets more than one more than another.
  for (const byNode of counts) expect(Math.max(...byNode) - Math.min(...byNode)).toBeLessThanOrEqual(CLIENTS);
  expect(notes).toContainEqual(expect.stringMatching(/^target (met|MISSED): writes_per_second, ratio at least 2: /));
  expect(context.running()).toEqual([]);
});

test('beside gRPC: both sides are loaded by the Go client, and only what is asked for', async () => {
  using context = testContext({ only: ['reads_per_second_beside_grpc'], pairs: 1, seconds: 1 });
  const { metrics, notes } = await kv.run(context);
  const { name, value, peer, peer_value } = metrics[0]!;
  expect([name, peer]).toEqual(['reads_per_second_beside_grpc', 'etcd by gRPC']);
  expect(Math.min(value, peer_value!)).toBeGreaterThan(20);
  expect(metrics.filter((metric) => !metric.name.endsWith('reads_beside_grpc'))).toHaveLength(1);
  expect(notes).toContainEqual(expect.stringMatching(/^target (met|MISSED): reads_per_second_beside_grpc, /));
  expect(context.running()).toEqual([]);
});

test('an end in the middle of a load ends k6 and the nodes', async () => {
  const aborter = new AbortController();
  // The one part that begins with its measurement, which would last longer than this test may.
  using context = testContext({ only: ['limit_http_requests_per_second'], seconds: 120 }, aborter.signal);
  const ended = expect(kv.run(context)).rejects.toThrow('enough');
  await until(() => context.running().includes('k6'), { what: 'k6 under way' });
  expect(context.running()).toHaveLength(4);
  aborter.abort(new Error('enough'));
  await ended;
  expect(context.running()).toEqual([]);
});
