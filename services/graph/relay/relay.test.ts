import { get } from 'node:http';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { FastifyInstance } from 'fastify';
import { createMetrics } from '../../../basics/metrics.ts';
import { createLogger } from '../../kit/logger.ts';
import { greeted } from '../gun/greeting.ts';

let relay: FastifyInstance;
let url: string;
beforeEach(async () => {
  const config = { token: null, messageBytesMax: 1_048_576, messagesPerSecond: 5000, connectionsMax: 64 };
  const logger = createLogger({ level: 'fatal', bindings: {} });
  const metrics = createMetrics({ info: { system: 'graph', node: 'relay', version: '1' }, runtime: false });
  const { createRelay } = await greeted(logger, () => import('./relay.ts'));
  relay = await createRelay({ config, logger, metrics });
  url = await relay.listen({ host: '127.0.0.1', port: 0 });
});
afterEach(() => relay.close());

test.each([
  ['h2c', '/health', 200],
  ['h2c', '/elsewhere', 404],
  ['websocket', '/gun', 101],
  ['websocket', '/health', 404],
])('a request that offers an upgrade to %s: %s is answered with %i', async (upgrade, path, status) => {
  const headers = {
    connection: 'Upgrade',
    upgrade,
    'sec-websocket-version': '13',
    'sec-websocket-key': 'AAAAAAAAAAAAAAAAAAAAAA==',
  };
  const answer = await new Promise<number | undefined>((resolve, reject) => {
    const request = get(url + path, { headers }, (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    request.on('upgrade', (response, socket) => {
      socket.destroy();
      resolve(response.statusCode);
    });
    request.on('error', reject);
  });
  expect(answer).toBe(status);
});
