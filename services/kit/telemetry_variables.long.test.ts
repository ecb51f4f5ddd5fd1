/** OpenTelemetry's standard variables, each in a process of its own: the SDK can be started only once. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { ClusterPlan } from '../../api/system.ts';
import { COMPILE_CACHE } from '../../basics/program_command.ts';
import { nodeCommand } from './node_command.ts';

/** A node that gets one request, with the headers in its argument, and records a span of batched work for it. With IS_KILLED it sends nothing at its end. */
const NODE = `
  import { recordSpan } from './services/kit/spans.ts';
  import { startTelemetry } from './services/kit/telemetry.ts';
  const { tracing, stop } = await startTelemetry({
    endpoint: process.env.OTEL_EXPORTER_OTLP_ENDPOINT ?? null,
    ratio: Number(process.env.OTEL_TRACES_SAMPLER_ARG ?? 1),
    service: { name: 'demo', instance: '0', version: '1' },
    logger: console,
  });
  const trace = tracing?.begin('GET', '/thing', '/thing', JSON.parse(process.argv[1]));
  recordSpan('batched work', trace?.traceparent, performance.now());
  trace?.end(200);
  if (process.env.IS_KILLED) await new Promise((resolve) => process.stdin.once('data', resolve));
  else await stop();
  process.exit(0);`;
const TRACE_ID = '0af7651916cd43dd8448eb211c80319c';

const received: { url: string; headers: IncomingHttpHeaders; body: string }[] = [];
const server = createServer(async (request, response) => {
  received.push({ url: request.url!, headers: request.headers, body: (await buffer(request)).toString() });
  response.end();
});
let endpoint: string;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => void server.close());

async function exported(variables: Record<string, string | undefined>, headers = {}) {
  const words = ['--no-warnings', '--input-type=module', '--eval', NODE, JSON.stringify(headers)];
  const env = { NODE_COMPILE_CACHE: COMPILE_CACHE, OTEL_EXPORTER_OTLP_ENDPOINT: endpoint, ...variables };
  const run = promisify(execFile)(process.execPath, words, { env });
  if (variables.IS_KILLED)
    server.once('request', (_, response) => response.once('finish', () => run.child.stdin!.end('end')));
  await run;
  return received.splice(0);
}

test('endpoint for traces, protocol, headers, service name and attributes; no metrics or logs are sent', async () => {
  const requests = await exported({
    OTEL_EXPORTER_OTLP_ENDPOINT: undefined,
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${endpoint}/ours`,
    OTEL_EXPORTER_OTLP_PROTOCOL: 'http/protobuf',
    OTEL_EXPORTER_OTLP_HEADERS: 'x-team=storage',
    OTEL_SERVICE_NAME: 'renamed',
    OTEL_RESOURCE_ATTRIBUTES: 'deployment.environment=staging',
  });
  expect(requests.map(({ url }) => url)).toEqual(['/ours']);
  expect(requests[0]!.headers).toMatchObject({ 'x-team': 'storage', 'content-type': 'application/x-protobuf' });
  for (const text of ['renamed', 'staging', 'GET /thing']) expect(requests[0]!.body).toContain(text);
});

test.each([
  [{ OTEL_SDK_DISABLED: 'true' }, 0],
  [{ OTEL_TRACES_EXPORTER: 'none' }, 0],
  [{ OTEL_TRACES_EXPORTER: 'unknown' }, 0],
  [{ OTEL_TRACES_SAMPLER: 'always_off' }, 0],
  [{ OTEL_TRACES_SAMPLER: 'always_on', OTEL_TRACES_SAMPLER_ARG: '0' }, 1],
  [{ OTEL_TRACES_SAMPLER: 'jaeger_remote', OTEL_TRACES_SAMPLER_ARG: '0' }, 0],
])('with %j, %d batches are sent', async (variables, count) => {
  expect(await exported(variables)).toHaveLength(count);
});

test('a trace of another propagator is continued, also by batched work', async () => {
  const variables = { OTEL_PROPAGATORS: 'b3', OTEL_TRACES_SAMPLER_ARG: '0' };
  const [request] = await exported(variables, { b3: `${TRACE_ID}-b7ad6b7169203331-1` });
  const { spans } = JSON.parse(request!.body).resourceSpans[0].scopeSpans[0];
  expect(spans).toMatchObject([
    { name: 'batched work', traceId: TRACE_ID },
    { name: 'GET /thing', traceId: TRACE_ID },
  ]);
});

test('attributes are limited, and a caller decides unless the sampler does', async () => {
  const limits = { OTEL_SPAN_ATTRIBUTE_COUNT_LIMIT: '1', OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: '2' };
  const unsampled = { traceparent: `00-${TRACE_ID}-b7ad6b7169203331-00` };
  expect(await exported(limits, unsampled)).toEqual([]);
  const [request] = await exported({ ...limits, OTEL_TRACES_SAMPLER: 'always_on' }, unsampled);
  expect(JSON.parse(request!.body).resourceSpans[0].scopeSpans[0].spans[1]).toMatchObject({
    attributes: [{ key: 'http.request.method', value: { stringValue: 'GE' } }],
    droppedAttributesCount: 3,
  });
});

test.each([
  { OTEL_BSP_SCHEDULE_DELAY: '50' },
  { OTEL_BSP_SCHEDULE_DELAY: '3600000', OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '2' },
])('with %j, spans are sent while the node runs', async (variables) => {
  const [request] = await exported({ ...variables, IS_KILLED: 'true' });
  expect(JSON.parse(request!.body).resourceSpans[0].scopeSpans[0].spans).toHaveLength(2);
});

test("a run gets its nodes' spans although the shell has variables for another collector", async () => {
  const shell = { OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc', OTEL_TRACES_SAMPLER: 'always_off', OTEL_PROPAGATORS: 'b3' };
  const { environment } = nodeCommand('main.ts', {}, { otlpEndpoint: endpoint, traceRatio: 0 } as ClusterPlan);
  const [request] = await exported({ ...shell, ...environment }, { traceparent: `00-${TRACE_ID}-b7ad6b7169203331-01` });
  expect(request).toMatchObject({ url: '/v1/traces', body: expect.stringContaining(TRACE_ID) });
});
