import { once } from 'node:events';
import { Agent, request } from 'node:http';
import { expect, test } from '@jest/globals';
import { createMetrics } from '../../basics/metrics.ts';
import { ServiceError } from '../kit/errors.ts';
import { createLogger } from '../kit/logger.ts';
import type { AvalancheNodeApi, TransactionBody } from './api.ts';
import { createAvalancheApp } from './app.ts';
import { PAYLOAD_BYTES_MAX, SEQUENCES_MAX } from './core/types.ts';
import { RefusedError, readTransaction } from './host/submission.ts';
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES } from './signatures/algorithm.ts';

const base64 = (bytes: number) => Buffer.alloc(bytes, 1).toString('base64');
const body: TransactionBody = {
  publicKey: base64(PUBLIC_KEY_BYTES),
  sequences: [0, 3],
  payload: base64(5),
  signature: base64(SIGNATURE_BYTES),
};

/** An application whose node looks at the form of a transaction only. */
async function createApp(admit: (isNewConnection: boolean) => void = () => {}) {
  const refused: string[] = [];
  const node = {
    admit,
    submit: async (transaction: TransactionBody) => {
      const { id } = readTransaction(transaction);
      return { repeated: false, transaction: { id, status: 'processing' } };
    },
    refuse: (reason: string) => refused.push(reason),
    ready: () => ({ ready: true }),
    transaction: () => {
      throw new ServiceError('NOT_FOUND', 'not known');
    },
  } as Partial<AvalancheNodeApi> as AvalancheNodeApi;
  const app = await createAvalancheApp({
    config: { nodeId: 0, adminToken: null, requestsMax: 10 },
    node,
    logger: createLogger({ level: 'silent', bindings: {} }),
    metrics: createMetrics({ info: { system: 'avalanche', node: '0', version: '1' }, runtime: false }),
  });
  const post = async (payload: object | string) => {
    const headers = { 'content-type': 'application/json' };
    const response = await app.inject({ method: 'POST', url: '/transactions', headers, payload });
    return { status: response.statusCode, answer: response.json() };
  };
  return { app, post, refused };
}

test('one transaction, and a batch in which one mistake does not concern the others', async () => {
  const { post, refused } = await createApp();
  expect(await post(body)).toMatchObject({ status: 202, answer: { status: 'processing' } });
  const { status, answer } = await post({ transactions: [body, { ...body, sequences: [1, 1] }] });
  expect(status).toBe(202);
  expect(answer.transactions).toMatchObject([
    { status: 'processing' },
    { error: { code: 'VALIDATION', definite: true, details: { reason: 'malformed' } } },
  ]);
  expect(refused).toEqual([]);
});

test.each<[string, object, string, RegExp]>([
  ['too many sequences', { sequences: Array.from({ length: SEQUENCES_MAX + 1 }, (_, i) => i) }, 'size', /at most 8/],
  ['a payload that is too large', { payload: base64(PAYLOAD_BYTES_MAX + 1) }, 'size', /payload has 1025 bytes/],
  ['an input twice', { sequences: [1, 1] }, 'malformed', /must be in ascending order/],
  ['another kind of key', { publicKey: base64(32) }, 'malformed', /publicKey has 32 bytes/],
  ['no signature', { signature: '' }, 'malformed', /signature has 0 bytes/],
])('%s is refused, with the reason', async (_, change, reason, message) => {
  const { post } = await createApp();
  const { status, answer } = await post({ ...body, ...change });
  expect(status).toBe(400);
  expect(answer.error).toMatchObject({ message: expect.stringMatching(message), details: { reason } });
});

test('what is no transaction at all, or larger than any batch, does not reach the node and is counted', async () => {
  const { post, refused } = await createApp();
  const { signature: _, ...unsigned } = body;
  expect(await post(unsigned)).toMatchObject({ status: 400 });
  expect(await post({ ...body, sequences: [-1] })).toMatchObject({ status: 400 });
  expect(await post({ ...body, payload: 'not base64!' })).toMatchObject({ status: 400 });
  expect(await post({ transactions: [] })).toMatchObject({ status: 400 });
  expect(await post('{"sequences":[1e999]}')).toMatchObject({ status: 400 });
  expect(await post('{')).toMatchObject({ status: 400 });
  expect(await post({ ...body, payload: base64(2_000_000) })).toMatchObject({ status: 413 });
  expect(refused).toEqual([...Array<string>(6).fill('malformed'), 'size']);
});

test('base64 may lack its padding, and has no characters but its own', async () => {
  const { post } = await createApp();
  for (const payload of ['', 'AQ==', 'AQ', 'AR=='])
    expect(await post({ ...body, payload })).toMatchObject({ status: 202 });
  for (const payload of ['AQ-_', 'AQ I', 'AQ==AQ==', 'AQ===', 'AQI\u0141']) {
    const { status, answer } = await post({ ...body, payload });
    expect([status, answer.error.message]).toEqual([
      400,
      expect.stringMatching(/^body.payload = .* must match pattern/),
    ]);
  }
});

test('a process that has no time for more says so before it reads them', async () => {
  const { post, refused } = await createApp(() => {
    throw new RefusedError('overload', 'too much is under way');
  });
  const { status, answer } = await post('{');
  expect([status, answer.error.code]).toEqual([503, 'OVERLOADED']);
  expect(refused).toEqual([]);
});

test('the node is told which request is the first of its connection', async () => {
  const areNew: boolean[] = [];
  const { app } = await createApp((isNewConnection) => areNew.push(isNewConnection));
  const url = await app.listen({ host: '127.0.0.1', port: 0 });
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  for (let sent = 0; sent < 2; sent++) {
    const [response] = await once(request(`${url}/transactions`, { method: 'POST', agent }).end(), 'response');
    await once(response.resume(), 'end');
  }
  agent.destroy();
  await app.close();
  expect(areNew).toEqual([true, false]);
});

test('an id is 64 hexadecimal digits', async () => {
  const { app } = await createApp();
  expect((await app.inject('/transactions/abc')).statusCode).toBe(400);
  expect((await app.inject(`/transactions/${'a'.repeat(64)}`)).statusCode).toBe(404);
});
