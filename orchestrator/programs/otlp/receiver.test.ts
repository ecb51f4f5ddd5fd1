import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { TraceSpan } from '../../model/traces.ts';
import { encodeWriteRequest } from '../prometheus/remote_write.ts';
import { type Receiver, startReceiver } from './receiver.ts';

const PROTOBUF = 'application/x-protobuf';
const SPAN = {
  trace: 'ab'.repeat(16),
  id: 'cd'.repeat(8),
  parent: 'ef'.repeat(8),
  name: 'fsync [2J',
  source: 'node 2',
  from: 1_700_000_000_000.5,
  to: 1_700_000_000_250,
  error: 'full',
};
/** The same span, as OpenTelemetry's serializers write it. */
const AS_JSON = JSON.stringify({
  resourceSpans: [
    {
      resource: {
        attributes: [{ key: 'service.instance.id', value: { stringValue: '2' } }],
        droppedAttributesCount: 0,
      },
      scopeSpans: [
        {
          scope: { name: 'x' },
          spans: [
            {
              traceId: 'abababababababababababababababab',
              spanId: 'cdcdcdcdcdcdcdcd',
              parentSpanId: 'efefefefefefefef',
              name: 'fsync\u001b[2J',
              kind: 1,
              startTimeUnixNano: '1700000000000500000',
              endTimeUnixNano: '1700000000250000000',
              attributes: [],
              events: [],
              status: { code: 2, message: 'full' },
              links: [],
              flags: 257,
            },
          ],
        },
      ],
    },
  ],
});
const AS_PROTOBUF = Buffer.from(
  'CoQBCh4KGgoTc2VydmljZS5pbnN0YW5jZS5pZBIDCgEyEAASYgoDCgF4ElsKEKurq6urq6urq6urq6urq6sSCM3Nzc3Nzc3NIgjv7+/v7+/v7yoJZnN5bmMbWzJKMAE5IKExNv6clxdBgLIQRf6clxdQAGAAcAB6CBIEZnVsbBgChQEBAQAA',
  'base64',
);

const RESERVED = /^k6_.+$/;

let directory: string;
let receiver: Receiver;
let losses: string[];
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-spans-'));
  losses = [];
  const options = { spanFile: join(directory, 'spans'), reserved: RESERVED, seriesMax: 2 };
  receiver = await startReceiver(options, (report) => 'reason' in report && losses.push(report.reason));
});
afterEach(() => {
  receiver.close();
  rmSync(directory, { recursive: true });
});

async function send(body: string | Uint8Array, type = 'application/json', headers = {}, path = '/v1/traces') {
  const request = { method: 'POST', body: Buffer.from(body), headers: { 'content-type': type, ...headers } };
  return (await fetch(`http://127.0.0.1:${receiver.port}${path}`, request)).status;
}

const write = (body: Uint8Array, path = '/api/v1/write') =>
  send(body, PROTOBUF, { 'content-encoding': 'snappy' }, path);

/** Returns the status of a call. @param flag 1 if the message is compressed */
async function call(method: string, message: Buffer, flag = 0): Promise<unknown> {
  const session = connect(`http://127.0.0.1:${receiver.port}`);
  const prefix = Buffer.from([flag, 0, 0, 0, 0]);
  prefix.writeUInt32BE(message.length, 1);
  const path = `/opentelemetry.proto.collector.${method}/Export`;
  const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', 'grpc-encoding': 'gzip' };
  const stream = session.request(headers).end(Buffer.concat([prefix, message]));
  const [trailers] = await once(stream.resume(), 'trailers');
  session.destroy();
  return trailers['grpc-status'];
}

function stored(): TraceSpan[] {
  const lines = readFileSync(join(directory, 'spans'), 'utf8').trim().split('\n');
  return lines.flatMap((line) => JSON.parse(line).spans);
}

test('takes spans as JSON, protobuf and gRPC, also with gzip, and keeps no control characters', async () => {
  await send(AS_JSON);
  await send(AS_PROTOBUF, PROTOBUF);
  await send(gzipSync(AS_PROTOBUF), PROTOBUF, { 'content-encoding': 'gzip' }, '/otlp/v1/traces');
  expect(await call('trace.v1.TraceService', AS_PROTOBUF)).toBe('0');
  expect(await call('trace.v1.TraceService', gzipSync(AS_PROTOBUF), 1)).toBe('0');
  expect(await call('logs.v1.LogsService', AS_PROTOBUF)).toBe('0');
  expect(stored()).toMatchObject(Array(5).fill(SPAN));
});

test('refuses what is no export, gives each reason once, and goes on', async () => {
  expect([
    await send('{'),
    await send('{"resourceSpans":3}'),
    await call('metrics.v1.MetricsService', Buffer.from('\n\u007f')),
    await send(AS_JSON, 'text/plain'),
    await send(AS_JSON, 'application/json', {}, '/api/v2/spans'),
    await send(AS_JSON),
  ]).toEqual([400, 400, '3', 415, 404, 200]);
  expect(losses).toHaveLength(3);
});

test("takes nothing from a page in a browser, and names a query that was meant for the team's store", async () => {
  expect(await send(AS_JSON, 'application/json', { origin: 'https://page.example' })).toBe(403);
  expect((await fetch(`http://127.0.0.1:${receiver.port}/api/v1/query?query=up`)).status).toBe(404);
  expect(losses).toEqual([expect.stringContaining('queries a store')]);
});

test('refuses a request that says it is too large before its body comes, and one that unpacks to too much', async () => {
  const headers = { 'content-type': PROTOBUF, 'content-length': 2 ** 30 };
  const announced = request({ host: '127.0.0.1', port: receiver.port, method: 'POST', path: '/v1/metrics', headers });
  announced.flushHeaders();
  const [{ statusCode }] = await once(announced, 'response');
  announced.destroy();
  const bomb = gzipSync(Buffer.alloc(17 << 20), { level: 1 });
  expect([
    statusCode,
    await send(bomb, PROTOBUF, { 'content-encoding': 'gzip' }, '/v1/metrics'),
    await call('metrics.v1.MetricsService', bomb, 1),
    await write(Buffer.from([0xff, 0xff, 0xff, 0x7f, 0])),
  ]).toEqual([413, 413, '8', 413]);
  expect(losses).toEqual([expect.stringContaining('more than 16 MiB')]);
});

test.each(['/api/v1/write', '/api/v1/push', '/api/v1/receive', '/api/prom/push', '/insert/0/prometheus/api/v1/write'])(
  'takes remote write at %s, but no flood',
  async (path) => {
    const series = (count: number) =>
      encodeWriteRequest(Array(count).fill({ labels: { __name__: 'x' }, samples: [{ timeMs: 1, value: 1 }] }));
    expect([await write(series(2), path), await write(series(3), path)]).toEqual([200, 413]);
  },
);
