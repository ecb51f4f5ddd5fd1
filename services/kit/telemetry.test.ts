import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { context, diag, propagation, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import type { FastifyInstance } from 'fastify';
import { createMetrics } from '../../basics/metrics.ts';
import { createApp } from './http.ts';
import { createLogger } from './logger.ts';
import { recordSpan } from './spans.ts';
import { startTelemetry, type Telemetry } from './telemetry.ts';

interface Span {
  readonly name: string;
  readonly kind: number;
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly attributes: readonly { readonly key: string; readonly value: Record<string, unknown> }[];
}

/** A receiver that keeps what real exporters send it. */
async function startReceiver() {
  const bodies: string[] = [];
  const server = createServer(async (request, response) => {
    let body = '';
    for await (const chunk of request.setEncoding('utf8')) body += chunk;
    bodies.push(`${request.method} ${request.url} ${body}`);
    response.setHeader('content-type', 'application/json').end('{}');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  return { server, bodies, endpoint: `http://127.0.0.1:${port}/` };
}

function spansOf(bodies: readonly string[]): Span[] {
  return bodies.flatMap((body) => {
    expect(body).toMatch(/^POST \/v1\/traces \{/);
    const { resourceSpans } = JSON.parse(body.slice('POST /v1/traces '.length));
    return resourceSpans.flatMap(({ scopeSpans }: { scopeSpans: { spans: Span[] }[] }) =>
      scopeSpans.flatMap(({ spans }) => spans),
    );
  });
}

/** The body comes after the headers have been dealt with, in an event of its own. */
async function postSlowly(url: string, headers: Record<string, string>, body: string): Promise<void> {
  const client = request(url, { method: 'POST', headers });
  const answered = once(client, 'response');
  client.flushHeaders();
  await sleep(50);
  client.end(body);
  const [response] = await answered;
  response.resume();
  await once(response, 'end');
}

// The SDK registers itself globally, and stays registered after it has stopped.
afterAll(() => {
  for (const api of [trace, context, propagation, diag]) api.disable();
});

const SPAN_KIND_SERVER = 2;
const SPAN_KIND_CONSUMER = 5;
const PARENT = '0af7651916cd43dd8448eb211c80319c';

/** Records one span of batched work. The first two calls have an unsampled and an invalid parent, and must record none. */
function recordWork(): void {
  const spanId = 'b7ad6b7169203331';
  recordSpan('work', `00-${PARENT}-${spanId}-00`, performance.now());
  recordSpan('work', `00-${'0'.repeat(32)}-${spanId}-01`, performance.now());
  recordSpan('work', `00-${PARENT}-${spanId}-01`, performance.now() - 250, {
    kind: SpanKind.CONSUMER,
    attributes: { text: 'a' },
    tracestate: 'team=storage',
  });
}

describe('with an endpoint', () => {
  let server: Server;
  let telemetry: Telemetry;
  let app: FastifyInstance;
  let bodies: string[];
  const lines: Record<string, unknown>[] = [];

  beforeAll(async () => {
    const receiver = await startReceiver();
    ({ server, bodies } = receiver);
    const service = { name: 'gameday-demo', instance: '2', version: '0.1.0' };
    const logger = createLogger({
      level: 'info',
      bindings: {},
      stream: { write: (line) => void lines.push(JSON.parse(line)) },
    });
    telemetry = await startTelemetry({ endpoint: receiver.endpoint, ratio: 1, service, logger });
    const metrics = createMetrics({
      info: { system: 'demo', node: '2', version: '0.1.0' },
      runtime: false,
      exemplars: true,
    });
    app = await createApp({ logger, metrics, ready: () => ({ ready: true }), tracing: telemetry.tracing });
    app.post('/things/:id', async () => {
      await new Promise((resolve) => setImmediate(resolve));
      return {};
    });
    app.get('/broken', () => Promise.reject(new Error('broken')));
    const url = await app.listen({ host: '127.0.0.1', port: 0 });
    const headers = {
      authorization: 'Bearer s3cret',
      'content-type': 'application/json',
      traceparent: `00-${PARENT}-b7ad6b7169203331-01`,
    };
    for (const path of ['/metrics', '/health', '/ready']) await fetch(url + path);
    await postSlowly(`${url}/things/7?q=s3cret`, headers, '{"value":"s3cret"}');
    await fetch(`${url}/nowhere`);
    await fetch(`${url}/broken`);
    recordWork();
    await telemetry.stop();
  });
  afterAll(async () => {
    await app.close();
    server.close();
  });

  test('one span arrives for each request, none for what watches the node', () => {
    const serverSpans = spansOf(bodies).filter((span) => span.kind === SPAN_KIND_SERVER);
    expect(serverSpans.map((span) => span.name)).toEqual(['POST /things/:id', 'GET', 'GET /broken']);
  });

  test("a span continues the caller's trace and carries route and status", () => {
    const span = spansOf(bodies).find(({ name }) => name === 'POST /things/:id');
    expect(span).toMatchObject({ traceId: PARENT, parentSpanId: 'b7ad6b7169203331' });
    const attributes = Object.fromEntries(span!.attributes.map(({ key, value }) => [key, Object.values(value)[0]]));
    expect(attributes).toMatchObject({
      'http.request.method': 'POST',
      'http.route': '/things/:id',
      'url.path': '/things/7',
      'http.response.status_code': 200,
    });
  });

  test('a span of batched work has its parent, its details and its times', () => {
    const spans = spansOf(bodies).filter(({ name }) => name === 'work');
    expect(spans).toMatchObject([
      {
        traceId: PARENT,
        parentSpanId: 'b7ad6b7169203331',
        traceState: 'team=storage',
        kind: SPAN_KIND_CONSUMER,
        attributes: [{ key: 'text', value: { stringValue: 'a' } }],
      },
    ]);
    const [startMs, endMs] = [Number(spans[0]!.startTimeUnixNano) / 1e6, Number(spans[0]!.endTimeUnixNano) / 1e6];
    expect(endMs - startMs).toBeGreaterThan(249);
    expect(Math.abs(Date.now() - endMs)).toBeLessThan(60_000);
  });

  test('a status from 500 on marks the span as an error', () => {
    const span = spansOf(bodies).find(({ name }) => name === 'GET /broken');
    expect(span).toMatchObject({ status: { code: SpanStatusCode.ERROR, message: 'status 500' } });
  });

  test('no context is current, so that no promise pays for one', () => {
    const other = ROOT_CONTEXT.setValue(Symbol('key'), 1);
    expect(context.with(other, () => context.active())).toBe(ROOT_CONTEXT);
  });

  test('the trace is the exemplar of the duration of its request', async () => {
    expect((await app.inject('/metrics')).body).toMatch(
      new RegExp(`_bucket\\{.*/things/:id.* # \\{trace_id="${PARENT}"`),
    );
  });

  test('nothing secret is sent: no header, no query, no body, no command line', () => {
    const sent = bodies.join();
    expect(sent).toContain('"gameday-demo"');
    for (const secret of ['s3cret', 'process.command', process.execPath]) expect(sent).not.toContain(secret);
  });

  test('the line about a failed request carries the ids of its span', () => {
    const span = spansOf(bodies).find(({ name }) => name === 'GET /broken');
    expect(lines).toContainEqual(
      expect.objectContaining({ msg: 'request failed', trace_id: span!.traceId, span_id: span!.spanId }),
    );
  });
});

describe('the start', () => {
  test('loads the SDK only with an endpoint, and leaves no slow import to the first batch', async () => {
    const script = `
      import { registerHooks } from 'node:module';
      const loaded = [];
      registerHooks({ load(url, context, next) { loaded.push(url); return next(url, context); } });
      const { startTelemetry } = await import('./services/kit/telemetry.ts');
      await import('./services/kit/http.ts');
      const service = { name: 'demo', instance: '0', version: '1' };
      const logger = { warn: (_, message) => console.error(message) };
      const { tracing, stop } = await startTelemetry({ endpoint: process.argv[1] || null, ratio: 1, service, logger });
      const undici = process.moduleLoadList.some((name) => name.includes('undici'));
      tracing?.begin('GET', '/lost', '/lost', {}).end(200);
      await stop();
      console.log(JSON.stringify({ tracing: tracing !== null, sdk: loaded.some((url) => /@opentelemetry.sdk/.test(url)), undici }));
      process.exit(0);`;
    const run = async (endpoint: string) => {
      const node = ['--no-warnings', '--input-type=module', '--eval', script, '--', endpoint];
      const { stdout, stderr } = await promisify(execFile)(process.execPath, node);
      return { ...JSON.parse(stdout), said: stderr.trim() };
    };
    expect(await run('')).toEqual({ tracing: false, sdk: false, undici: false, said: '' });
    // Nobody listens there: the end of the process neither fails nor waits.
    const said = 'the last spans could not be sent';
    expect(await run('http://127.0.0.1:1')).toEqual({ tracing: true, sdk: true, undici: true, said });
    // As gRPC has it.
    expect(await run('127.0.0.1:4317')).toEqual({
      tracing: false,
      sdk: false,
      undici: false,
      said: 'no traces are sent',
    });
  });
});
