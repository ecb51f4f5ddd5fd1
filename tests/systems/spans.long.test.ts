// @needs quiet-machine

/** A request's trace is handed on explicitly, so each system has to pass it to all the work that docs/reference/metrics.md names. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { until } from '../../basics/until.ts';
import { ProcessCluster } from '../../orchestrator/backends/processes/cluster.ts';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import { Account } from '../../services/avalanche/client/account.ts';
import { obtain } from '../../tools/obtain.ts';

interface Span {
  readonly name: string;
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId: string;
}

interface Export {
  readonly resourceSpans: readonly { readonly scopeSpans: readonly { readonly spans: readonly Span[] }[] }[];
}

const TRACE_ID = '0af7651916cd43dd8448eb211c80319c';
const CALLER_ID = 'b7ad6b7169203331';
const READY_MS = 60_000;

const base = mkdtempSync(join(tmpdir(), 'spans-'));
const spans: Span[] = [];
const receiver = createServer(async (request, response) => {
  const { resourceSpans } = (await json(request)) as Export;
  spans.push(...resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)));
  response.end('{}');
});

beforeAll(() => once(receiver.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => {
  receiver.close();
  rmSync(base, { recursive: true });
});

async function startTwoNodes(system: string): Promise<ProcessCluster> {
  const directory = mkdtempSync(join(base, system));
  return ProcessCluster.start({
    manifest: await (await Systems.project(PROJECT_ROOT)).manifest(system),
    count: 2,
    tools: { 'nats-server': (await obtain(['nats-server'])).get('nats-server')!.path },
    otlpEndpoint: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`,
    traceRatio: 0,
    registry: new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 'spans', runDirectory: directory }),
    home: join(import.meta.dirname, '../..'),
    signal: new AbortController().signal,
    readyTimeoutMs: READY_MS,
    dataDirectory: join(directory, 'nodes'),
    logDirectory: join(directory, 'logs'),
    onReady: () => {},
    onUnexpectedExit: () => {},
  });
}

test.each([
  [
    'kv',
    '/api/kv',
    () => ({ key: 'a', value: 'b' }),
    ['append', 'apply', 'apply', 'commit', 'commit', 'fsync', 'fsync'],
  ],
  ['counter', '/counters/a/increment', () => ({}), ['apply delta', 'publish to NATS']],
  ['graph', '/nodes', () => ({ type: 'a' }), ['apply change', 'store and publish']],
  [
    'avalanche',
    '/transactions',
    () => new Account().transaction([0], new Uint8Array(1)),
    ['checkpoint', 'polls', 'vertex'],
  ],
])('%s records its spans below the request, and its trace as an exemplar', async (system, path, body, names) => {
  spans.length = 0;
  const cluster = await startTwoNodes(system);
  try {
    const { url } = cluster.nodes[0]!;
    const headers = { 'content-type': 'application/json', traceparent: `00-${TRACE_ID}-${CALLER_ID}-01` };
    expect((await fetch(url + path, { method: 'POST', headers, body: JSON.stringify(await body()) })).ok).toBe(true);
    const below = () => {
      const request = spans.find(({ parentSpanId }) => parentSpanId === CALLER_ID);
      const children = spans.filter(
        ({ traceId, parentSpanId }) => traceId === TRACE_ID && parentSpanId === request?.spanId,
      );
      // Only a follower forwards.
      return children.map(({ name }) => name).filter((name) => name !== 'forward');
    };
    await until(() => below().length >= names.length, { what: `the spans ${names.join(', ')}` });
    expect(below().sort()).toEqual(names);
    expect(await (await fetch(`${url}/metrics`)).text()).toContain(`# {trace_id="${TRACE_ID}"}`);
  } finally {
    await cluster.stop(0);
  }
});
