import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterEach, describe, expect, test } from '@jest/globals';
import { createMetrics } from '../../../basics/metrics.ts';
import { until } from '../../../basics/until.ts';
import { ServiceError } from '../errors.ts';
import { type AppOptions, createApp } from '../http.ts';
import { addJsonRoute, type JsonRequest, type JsonRoute } from '../json_route.ts';
import { createLogger } from '../logger.ts';

const object = (properties: object, required: string[] = []) => ({
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});
const named = object({ name: { type: 'string' } }, ['name']);
/** More than the kernel takes for a client that does not read. */
const LARGE_BYTES = 16 * 1024 * 1024;

const opened: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of opened.splice(0).reverse()) await close();
});

function routesOf(gate: { pass(): Promise<void> }): JsonRoute[] {
  return [
    {
      method: 'POST',
      url: '/things',
      status: 201,
      schema: { body: named, answer: named },
      handle: async ({ body, options }: JsonRequest<unknown, unknown, object>) => ({
        body: { ...body, secret: 'stays here' },
        headers: { location: `/things/${options.idempotencyKey}` },
      }),
    },
    {
      method: 'GET',
      url: '/things/:id',
      status: 200,
      schema: {
        params: object({ id: { type: 'string', maxLength: 9 } }),
        querystring: object({ limit: { type: 'integer', maximum: 9, default: 5 } }),
        answer: named,
      },
      async handle({ params, query }: JsonRequest<{ id: string }, { limit: number }>) {
        if (params.id === 'slow') await gate.pass();
        if (params.id === 'large') return { body: { name: 'a'.repeat(LARGE_BYTES) } };
        if (params.id === 'broken') throw new Error('password=hunter2');
        if (params.id === 'refused') throw new ServiceError('NO_QUORUM', 'no leader');
        return { body: { name: `${params.id} ${query.limit + 1}` } };
      },
    },
    {
      method: 'PATCH',
      url: '/settings',
      status: 201,
      schema: { answer: named },
      refusalHeaders: () => ({ version: '3' }),
      async handle({ headers }) {
        if (headers.version !== '3') throw new ServiceError('CONFLICT', 'another version');
        return { status: 200, body: { name: 'a', secret: 'stays here' } };
      },
    },
    { method: 'DELETE', url: '/things/:id', status: 204, schema: {}, handle: async () => ({}) },
  ];
}

async function start({ isFast = true, ...options }: Partial<AppOptions> & { isFast?: boolean } = {}) {
  const lines: string[] = [];
  const logger = createLogger({ level: 'info', bindings: {}, stream: { write: (line) => void lines.push(line) } });
  const metrics = createMetrics({ info: { system: 'demo', node: '0', version: '1' }, runtime: false });
  const open = Promise.withResolvers<void>();
  const entered = Promise.withResolvers<void>();
  const routes = routesOf({
    pass() {
      entered.resolve();
      return open.promise;
    },
  });
  const fastRoutes = isFast ? routes : [];
  const ready = () => ({ ready: true });
  const app = await createApp({ logger, metrics, ready, bodyBytesMax: 100, nodeId: 7, fastRoutes, ...options });
  if (!isFast) for (const route of routes) addJsonRoute(app, route);
  const seen = { byFastify: 0, sockets: [] as Socket[] };
  app.server.on('request', () => seen.byFastify++);
  app.server.on('connection', (socket) => seen.sockets.push(socket));
  const { port } = new URL(await app.listen({ host: '127.0.0.1', port: 0 }));
  opened.push(() => app.close(), open.resolve);
  const metricsText = async () => (await metrics.exposition()).body;
  return { app, lines, seen, metricsText, open: open.resolve, entered: entered.promise, client: () => clientOf(port) };
}

function clientOf(port: string) {
  const socket = connect({ port: Number(port), host: '127.0.0.1', noDelay: true });
  opened.push(() => socket.destroy());
  let received = '';
  socket.on('data', (bytes) => {
    received += bytes.toString('latin1');
  });
  const closed = once(socket, 'close');
  function take() {
    const end = received.indexOf('\r\n\r\n');
    if (end === -1) return undefined;
    const [status, ...lines] = received.slice(0, end).split('\r\n');
    const headers: Record<string, string> = Object.fromEntries(
      lines.map((line) => line.split(': ')).map(([a, b]) => [a!.toLowerCase(), b!]),
    );
    const length = end + 4 + Number(headers['content-length'] ?? 0);
    if (received.length < length) return undefined;
    const body = Buffer.from(received.slice(end + 4, length), 'latin1').toString();
    received = received.slice(length);
    headers.date = typeof headers.date;
    return { status, headers, body };
  }
  async function answer() {
    for (let taken = take(); ; taken = take()) {
      if (taken !== undefined) return taken;
      await once(socket, 'data');
    }
  }
  const send = (text: string) => socket.write(text, 'latin1');
  const ask = (text: string) => {
    send(text);
    return answer();
  };
  return { socket, closed, send, answer, ask };
}

const request = (line: string, ...headers: string[]) =>
  [`${line} HTTP/1.1`, 'Host: a', ...headers, '', ''].join('\r\n');
const JSON_TYPE = 'Content-Type: application/json';
const post = (body: string, ...headers: string[]) =>
  request('POST /things', JSON_TYPE, `Content-Length: ${body.length}`, ...headers) + body;
const utf8 = (text: string) => Buffer.from(text).toString('latin1');
const THING = '{"name":"a"}';

async function onBothPaths(text: string) {
  const [fast, usual] = [await start(), await start({ isFast: false })];
  expect(await fast.client().ask(text)).toEqual(await usual.client().ask(text));
  return fast;
}

test.each([true, false])('a route reads headers, and chooses its status and headers; fast: %s', async (isFast) => {
  const { client, seen } = await start({ isFast });
  const { ask } = client();
  const taken = await ask(request('PATCH /settings', 'Version: 3'));
  expect(taken).toMatchObject({ status: 'HTTP/1.1 200 OK', body: THING });
  const refused = await ask(request('PATCH /settings', 'Version: 2'));
  expect(refused).toMatchObject({ status: 'HTTP/1.1 409 Conflict', headers: { version: '3' } });
  expect(seen.byFastify).toBe(isFast ? 0 : 2);
});

describe('the answer is that of Fastify', () => {
  test.each([
    ['a write', post(THING, 'Idempotency-Key: k 1', 'Connection: Keep-Alive')],
    ['characters of several bytes', post(utf8('{"name":"é€😀\uFFFD"}'))],
    ['a byte order mark', post(utf8(`\uFEFF${THING}`))],
    ['a read', request('GET /things/one')],
    ['a query', request('GET /things/one?limit=3', JSON_TYPE)],
    ['no body', request('DELETE /things/one', 'Content-Length: 0')],
    ['an error of the route', request('GET /things/refused')],
    ['a bug in the route', request('GET /things/broken')],
    ['a wrong deadline', request('GET /things/one', 'Request-Timeout: soon')],
  ])('served by the fast path: %s', async (_, text) => {
    expect((await onBothPaths(text)).seen.byFastify).toBe(0);
  });

  test.each([
    ['a body that breaks the schema', post('{"name":1}')],
    ['a path that breaks the schema', request('GET /things/much-too-long')],
    ['a query that breaks the schema', request('GET /things/one?limit=10')],
    ['a query that comes twice', request('GET /things/one?limit=1&limit=2')],
    ['no JSON', post('{"name"')],
    ['no body', post('')],
    ['a prototype', post('{"name":"a","__proto__":{}}')],
    ['bytes that are not UTF-8', post('{"name":"\xff"}')],
    ['half of a surrogate pair', post('{"name":"\\ud800"}')],
    ['a field that comes twice', post('{"name":"a","name":"b"}')],
    ['a number that is not finite', request('GET /things/one?limit=Infinity')],
    ['a body that is too large', post(utf8(`{"name":"${'€'.repeat(30)}"}`))],
    ['another media type', post(THING).replace('application/json', 'text/xml')],
    ['no media type', post(THING).replace(`${JSON_TYPE}\r\n`, '')],
    ['a body where none belongs', `${request('DELETE /things/one', JSON_TYPE, 'Content-Length: 1')}{`],
    ['an escape in the path', request('GET /things/%6fne')],
    ['another route', request('GET /health')],
    ['another method', request('PUT /things/one')],
    ['HTTP/1.0', request('GET /things/one').replace('1.1', '1.0')],
    ['the last request', request('GET /things/one', 'Connection: close')],
    ['a header that comes twice', post(THING, 'Idempotency-Key: a', 'Idempotency-Key: b')],
    ['spaces around a value', post(THING, 'Idempotency-Key:  a ')],
    ['chunks', `${request('POST /things', JSON_TYPE, 'Transfer-Encoding: chunked')}c\r\n${THING}\r\n0\r\n\r\n`],
    ['an expectation', post(THING, 'Expect: 100-continue')],
  ])('handed over: %s', async (_, text) => {
    expect((await onBothPaths(text)).seen.byFastify).toBe(1);
  });

  test.each([
    ['two lengths', post(THING, 'Content-Length: 12')],
    ['a length and chunks', post(THING, 'Transfer-Encoding: chunked')],
    ['a length with a sign', post(THING).replace(': 12', ': +12')],
    ['a space before the colon', post(THING, 'Transfer-Encoding : chunked')],
    ['a folded line', post(THING, 'A: b', ' c')],
    ['a bare line feed', post(THING, 'A: b\nTransfer-Encoding: chunked')],
    ['a control character', post(THING, 'A: b\0c')],
    ['no host', post(THING).replace('Host: a\r\n', '')],
    ['headers that are too large', post(THING, `A: ${'b'.repeat(20_000)}`)],
  ])("refused by Node's parser: %s", async (_, text) => {
    const { status } = await (await onBothPaths(text)).client().ask(text);
    expect(status).toMatch(/^HTTP\/1.1 4/);
  });
});

test('no byte is lost wherever a request is cut in two', async () => {
  const { client, seen } = await start();
  const text = post(THING);
  for (let cut = 1; cut < text.length; cut += 7) {
    const { ask, send } = client();
    await ask(text);
    send(text.slice(0, cut));
    await until(() => seen.sockets.at(-1)!.bytesRead === text.length + cut, { what: 'the first part', everyMs: 1 });
    expect((await ask(text.slice(cut))).body).toBe(THING);
  }
  expect(seen.byFastify).toBe(0);
});

test("a request whose rest is late goes to Node's server, with its beginning", async () => {
  const { client, seen } = await start();
  const { ask } = client();
  const text = post(THING);
  await ask(text + text.slice(0, -3));
  await until(() => seen.byFastify === 1, { what: 'the handover' });
  expect((await ask(text.slice(-3))).body).toBe(THING);
});

test('requests that come while one is under way are answered in their order', async () => {
  const { client, seen, entered, open } = await start();
  const { send, answer } = client();
  const texts = ['slow', 'b', 'c', 'd'].map((id) => request(`GET /things/${id}`));
  send(texts[0]!);
  await entered;
  for (let count = 2; count <= texts.length; count++) {
    send(texts[count - 1]!);
    const bytes = texts.slice(0, count).join('').length;
    await until(() => seen.sockets[0]!.bytesRead === bytes, { what: 'the next request', everyMs: 1 });
  }
  open();
  for (const id of ['slow', 'b', 'c', 'd']) expect((await answer()).body).toBe(`{"name":"${id} 6"}`);
});

describe('pipelined requests', () => {
  const gets = (...ids: string[]) => ids.map((id) => request(`GET /things/${id}`)).join('');

  async function answers(count: number, { answer }: ReturnType<typeof clientOf>) {
    const found = [];
    while (found.length < count) found.push(await answer());
    return found;
  }

  test.each([
    ['writes, reads and errors', [post(THING), gets('refused'), post(utf8('{"name":"€"}')), gets('b')], 0],
    ['a body that looks like a request', [post('{"name":"GET /things/b HTTP/1.1"}'), gets('c')], 0],
    ['another route among them', [gets('a'), request('GET /health'), gets('b')], 2],
    ['a wrong body among them', [post(THING), post('{"name":1}'), post(THING)], 2],
    ['no HTTP at the end', [gets('a'), gets('b'), 'nonsense\r\n\r\n'], 0],
  ])('get the answers that each would get alone: %s', async (_, texts, byFastify) => {
    const [fast, usual] = [await start(), await start({ isFast: false })];
    const [together, alone] = [fast.client(), usual.client()];
    for (const client of [together, alone]) await client.ask(gets('first'));
    together.send(texts.join(''));
    for (const text of texts) expect(await together.answer()).toEqual(await alone.ask(text));
    expect(fast.seen.byFastify).toBe(byFastify);
  });

  test('are worked on together, 128 at a time, and answered in their order', async () => {
    const { client, seen, entered, open, metricsText } = await start();
    const ids = ['slow', ...Array.from({ length: 300 }, (_, number) => `n${number}`)];
    const pipelining = client();
    pipelining.send(gets(...ids));
    await entered;
    expect(await metricsText()).toContain('http_requests_in_flight 128');
    open();
    const bodies = (await answers(ids.length, pipelining)).map(({ body }) => body);
    expect(bodies).toEqual(ids.map((id) => `{"name":"${id} 6"}`));
    expect(seen.byFastify).toBe(0);
  });

  test('all free their places when the client leaves', async () => {
    const { client, entered, metricsText } = await start();
    const { send, socket } = client();
    send(gets('slow', 'a', 'slow'));
    await entered;
    socket.destroy();
    await until(async () => (await metricsText()).includes('status="499"} 3'), { what: 'the client is missed' });
    expect(await metricsText()).toContain('http_requests_in_flight 0');
  });

  test('are all answered before closing ends the connection', async () => {
    const { app, client, entered, open } = await start();
    const [idle, busy] = [client(), client()];
    await idle.ask(gets('a'));
    busy.send(gets('slow', 'a', 'b'));
    await entered;
    const closed = app.close();
    await idle.closed;
    open();
    const found = await answers(3, busy);
    expect(found.map(({ headers }) => headers.connection)).toEqual(['keep-alive', 'keep-alive', 'close']);
    await Promise.all([busy.closed, closed]);
  });
});

test('only the first answer of a connection says that it is new, on either path', async () => {
  const { ask } = (await start()).client();
  const marks = [];
  for (const path of ['/things/refused', '/things/refused', '/nowhere'])
    marks.push((await ask(request(`GET ${path}`))).headers['x-new-connection']);
  expect(marks).toEqual(['true', undefined, undefined]);
});

test('a bug is logged and counted, and its text stays in the node', async () => {
  const { client, lines, metricsText } = await start();
  expect((await client().ask(request('GET /things/broken'))).body).not.toContain('hunter2');
  expect(JSON.parse(lines[0]!)).toMatchObject({ msg: 'request failed', route: '/things/:id' });
  expect(await metricsText()).toContain('http_requests_total{method="GET",route="/things/:id",status="500"} 1');
});

test('both paths share the limit, and a client that leaves frees its place once', async () => {
  const { client, entered, open, metricsText } = await start({ requestsMax: 1 });
  const leaving = client();
  leaving.send(request('GET /things/slow'));
  await entered;
  for (const path of ['/things/a', '/things/%61'])
    expect((await client().ask(request(`GET ${path}`))).body).toContain('OVERLOADED');
  leaving.socket.destroy();
  await until(async () => (await metricsText()).includes('status="499"} 1'), { what: 'the client is missed' });
  open();
  expect((await client().ask(request('GET /things/a'))).status).toContain('200');
  expect(await metricsText()).toContain('http_requests_in_flight 0');
});

test('closing ends idle connections at once, and the others after their answer', async () => {
  const { app, client, entered, open, seen } = await start();
  const [idle, silent, busy] = [client(), client(), client()];
  await idle.ask(request('GET /things/a'));
  busy.send(request('GET /things/slow'));
  await entered;
  await until(() => seen.sockets.length === 3, { what: 'all connections' });
  const closed = app.close();
  await Promise.all([idle.closed, silent.closed]);
  open();
  expect(await busy.answer()).toMatchObject({ status: 'HTTP/1.1 200 OK', headers: { connection: 'close' } });
  await Promise.all([busy.closed, closed]);
});

test('closing does not wait for a client that does not read its answer', async () => {
  const { app, client, seen } = await start();
  const { socket, send } = client();
  socket.pause();
  send(request('GET /things/large'));
  await until(() => (seen.sockets[0]?.writableLength ?? 0) > 0, { what: 'an answer that waits', everyMs: 1 });
  await app.close();
  expect(seen.sockets[0]!.destroyed).toBe(true);
});

test("an idle connection ends, a busy one stays, and a silent one goes to Node's server", async () => {
  const { client, entered, open, seen } = await start();
  const timeOut = async (at: number) => {
    await until(() => seen.sockets[at], { what: 'the connection' });
    seen.sockets[at]!.emit('timeout');
  };
  const silent = client();
  await timeOut(0);
  await silent.ask(request('GET /things/a'));
  expect(seen.byFastify).toBe(1);
  const busy = client();
  busy.send(request('GET /things/slow'));
  await entered;
  await timeOut(1);
  open();
  expect(await busy.answer()).toMatchObject({
    headers: { 'keep-alive': `timeout=${seen.sockets[1]!.timeout! / 1000}` },
  });
  await timeOut(1);
  await busy.closed;
});
