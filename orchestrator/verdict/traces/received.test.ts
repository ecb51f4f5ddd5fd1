import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { RUN_FILES } from '../../model/record.ts';
import type { TraceSpan } from '../../model/traces.ts';
import { receiveSpans, type SpanReceiver } from '../../programs/otlp/receiver.ts';
import { eachSpan } from './slowest.ts';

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

let directory: string;
let receiver: SpanReceiver;
let losses: string[];
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-spans-'));
  losses = [];
  receiver = await receiveSpans({
    file: join(directory, RUN_FILES.spans),
    fileBytesMax: 500,
    onLoss: (text) => losses.push(text),
  });
});
afterEach(() => {
  receiver.stop();
  rmSync(directory, { recursive: true });
});

async function send(body: string | Buffer, type = 'application/json', headers = {}): Promise<number> {
  return (
    await fetch(`${receiver.url}/v1/traces`, { method: 'POST', body, headers: { 'content-type': type, ...headers } })
  ).status;
}

async function stored(): Promise<TraceSpan[]> {
  const spans: TraceSpan[] = [];
  await eachSpan(directory, (span) => spans.push(span), new AbortController().signal);
  return spans;
}

test('takes JSON, protobuf and gzip, and keeps no control characters', async () => {
  await send(AS_JSON);
  await send(AS_PROTOBUF, 'application/x-protobuf');
  await send(gzipSync(AS_PROTOBUF), 'application/x-protobuf', { 'content-encoding': 'gzip' });
  expect(await stored()).toEqual([SPAN, SPAN, SPAN]);
});

test('refuses what is no export, warns once, and goes on', async () => {
  expect([
    await send('{'),
    await send('{"resourceSpans":3}'),
    await send(AS_JSON, 'text/plain'),
    await send(AS_JSON),
  ]).toEqual([400, 400, 415, 200]);
  expect(losses).toHaveLength(1);
});

test('the file has a limit, and a line that was cut off is passed over', async () => {
  for (let count = 0; count < 5; count += 1) await send(AS_JSON);
  appendFileSync(join(directory, RUN_FILES.spans), '{"spans":[{"trace":"a');
  expect(await stored()).toHaveLength(3);
  expect(losses).toEqual([expect.stringContaining('lower --traces')]);
});
