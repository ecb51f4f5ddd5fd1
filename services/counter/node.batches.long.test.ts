import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, expect, test } from '@jest/globals';
import { createMetrics } from '../../basics/metrics.ts';
import { until } from '../../basics/until.ts';
import { createLogger } from '../kit/logger.ts';
import { parseCounterConfig } from './config.ts';
import { CounterNode } from './node.ts';
import { CounterCluster } from './testing/counter_cluster.ts';

const cluster = await CounterCluster.start(1);
const flags = ['--node-id', '0', '--port', '1', '--nats', cluster.nats.address];
const parsed = parseCounterConfig([...flags, '--data-dir', join(cluster.directory, 'node')], {});
if (parsed.kind !== 'config') throw new Error('the flags of the node are wrong');
const metrics = createMetrics({ info: { system: 'counter', node: '0', version: '0' }, runtime: false });
const node = await CounterNode.open(parsed.config, {
  logger: createLogger({ level: 'silent', bindings: {} }),
  metrics,
  version: '0',
  onFailure: (error) => {
    throw error;
  },
});
await until(() => node.ready().ready, { what: 'a ready node' });

afterAll(async () => {
  await node.close();
  await cluster.close();
});

const add = () => node.add('c', 1, { deadlineMs: performance.now() + 60_000 });
const addLater = () => nextTurn().then(add);

async function messagesFor(operations: () => Promise<unknown>[]): Promise<number> {
  const before = node.status().applied_sequence;
  await Promise.all(operations());
  return node.status().applied_sequence - before;
}

test('a lone client does not wait for the event loop, and many clients share a delta', async () => {
  expect(await messagesFor(() => [addLater(), add()])).toBe(2);
  expect(await messagesFor(() => Array.from({ length: 100 }, add))).toBe(1);
  expect(await messagesFor(() => [addLater(), addLater(), addLater()])).toBe(1);
  const { body } = await metrics.exposition();
  expect(body).toContain('counter_operations_total{outcome="counted"} 105\n');
  expect(body).toContain('counter_acknowledged_total 105\n');
  expect(body).toContain('counter_delta_operations_sum 105\n');
});
