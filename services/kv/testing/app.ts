import { createMetrics } from '../../../basics/metrics.ts';
import { createLogger } from '../../kit/logger.ts';
import { createKvApp } from '../app.ts';
import type { KvFaults } from '../faults/kv_faults.ts';
import { FakeNode } from './fake_node.ts';

export const ADMIN_TOKEN = '0123456789abcdef';

/** The application over a test double; nothing listens. */
export async function appOverFake(options: { readonly adminToken?: string; readonly faults?: KvFaults } = {}) {
  const node = new FakeNode();
  const app = await createKvApp({
    config: { nodeId: 1, adminToken: options.adminToken ?? null, bodyBytesMax: 1_048_576, requestsMax: 100 },
    node,
    logger: createLogger({ level: 'silent', bindings: {} }),
    faults: options.faults ?? null,
    metrics: createMetrics({ info: { system: 'kv', node: '1', version: '0.1.0' }, runtime: false }),
  });
  return { app, node };
}
