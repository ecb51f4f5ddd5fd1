/** The bridge's HTTP interface. `docs/reference/systems.md` lists it. */
import { once } from 'node:events';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { messageOf } from '../../../../basics/message_of.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import {
  type BridgeState,
  LEADER,
  LEADS_HEADER,
  READER_HEADER,
  TIMEOUT_HEADER,
  VALUE_SIZE_HEADER,
} from '../../../model/bridge.ts';
import { NODE_HEADER, SEND_TO_HEADER, SHARD_HEADER } from '../../../model/shards.ts';
import type { DrivenNode } from './driven_node.ts';
import { type CallNotes, LoadCalls, statusOfCall } from './load_calls.ts';
import { MethodCall } from './methods.ts';
import type { OwnLoad } from './own_load.ts';
import { SESSION_HEADER } from './session_order.ts';
import type { Sharding } from './shards/sharding.ts';
import type { StrainWatch } from './strain_watch.ts';

const TIMEOUT_MS = 5000;
const TIMEOUT_MS_MAX = 3_600_000;
const VALUE_BYTES_MAX = 16 * 1024 * 1024;
const JSON_TYPE = 'application/json';
const NODE_PATH = /^\/nodes\/(\d+)\/([a-z]+)(?:\/(.+))?$/;
const LOOPBACK_HOST = /^(127\.0\.0\.1|localhost):\d+$/;

export interface Served {
  readonly nodes: readonly DrivenNode[];
  /** The members of the groups that take no load and have a `connect`, by position. */
  readonly servers?: ReadonlyMap<number, DrivenNode>;
  mistake(): string | undefined;
  readonly strainWatch: StrainWatch;
  /** Present in a system with shards. */
  readonly sharding?: Sharding | undefined;
  /** Present in a trial that runs its workload in the bridge. */
  readonly ownLoad?: OwnLoad | undefined;
}

/** The request is wrong, or there is nothing to answer it with. */
class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function bridgeRoutes(served: Served): RequestListener {
  const calls = new LoadCalls(served.sharding);
  return (request, response) => {
    route(served, calls, request, response).catch((error: unknown) => {
      const body = { error: mask(messageOf(error)) };
      if (response.headersSent) response.end(`${JSON.stringify(body)}\n`);
      else answer(response, body, error instanceof Refusal ? error.status : statusOfCall(error));
    });
  };
}

async function route(
  served: Served,
  calls: LoadCalls,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { method, headers, url = '' } = request;
  // A web page must not reach the nodes through the user's browser. A browser sends no `Origin` for an image or a script, so
  // `Sec-Fetch-Site` is checked too.
  const isFromPage = headers.origin !== undefined || (headers['sec-fetch-site'] ?? 'none') !== 'none';
  if (isFromPage || !LOOPBACK_HOST.test(headers.host ?? ''))
    throw new Refusal(403, 'the bridge serves only programs on this machine');
  const [path = '', query] = url.split('?', 2);
  if (path === '/state') return answer(response, currentState(served, query));
  if (path === '/strain') return answer(response, served.strainWatch.strain);
  if (served.ownLoad && method === 'POST' && path === '/load') {
    const input = await readBody(request);
    return stream(response, (send) => served.ownLoad!.run(input, send));
  }
  if (served.ownLoad && method === 'POST' && path === '/load/end') {
    served.ownLoad.end();
    return answer(response, '');
  }
  const [, index, resource, name] = NODE_PATH.exec(path) ?? [];
  const node = served.nodes[Number(index)] ?? served.servers?.get(Number(index));
  const timeoutMs = readTimeout(request);
  const { sharding } = served;
  const wishes = { timeoutMs, isReader: READER_HEADER in headers, toLeader: headers[SEND_TO_HEADER] === LEADER };
  const perform = (call: MethodCall) => {
    const notes: CallNotes = {};
    return calls.make(node!, call, wishes, notes).finally(() => setNotes(response, notes));
  };
  switch (node && `${method} ${resource}${name === undefined ? '' : '/NAME'}`) {
    case 'POST calls/NAME': {
      const call = new MethodCall(decoded(name!), parseJson(await readBody(request)), readValueSize(request));
      return answer(response, JSON.stringify(await perform(call)), 200, JSON_TYPE);
    }
    case 'PUT entries/NAME':
      await perform(new MethodCall('write', [decoded(name!), await readBody(request)]));
      return answer(response, '');
    case 'GET entries/NAME': {
      const value = (await perform(new MethodCall('read', [decoded(name!)]))) as string | null;
      return value === null ? answer(response, { error: 'no such entry' }, 404) : answer(response, value);
    }
    case 'GET entries':
      return stream(response, (send, signal) => node!.readAll(send, signal));
    case 'GET logs/NAME':
      return stream(response, (send, signal) => node!.readLog(decoded(name!), send, signal));
    case 'GET state':
      return answer(response, await node!.state(timeoutMs));
    case 'GET role': {
      const role = await node!.role();
      return role === null ? answer(response, { error: 'the node does not answer' }, 503) : answer(response, role);
    }
    case 'GET roles':
      return answer(response, await Promise.all(served.nodes.map((each) => each.role())));
    case 'GET ready':
      return answer(response, (await node!.askRole(timeoutMs)) ?? '');
    case 'GET shards':
      return answer(response, JSON.stringify((await sharding?.router.map()) ?? null), 200, JSON_TYPE);
    case 'POST shards':
      return answer(response, sharding?.router.shardsOf(parseJson(await readBody(request)) as string[]) ?? []);
    case 'GET methods': {
      const methods = await node!.methods(timeoutMs);
      return answer(response, sharding?.router.withOthers(methods) ?? methods);
    }
    case 'POST connections':
      await node!.prepare(query === 'readers');
      return answer(response, '');
    case 'POST outside':
      node!.setOutside((await readBody(request)) === 'true');
      return answer(response, '');
    case 'POST probe':
      await (sharding?.probes.trial(node!, timeoutMs, []) ?? node!.probe(timeoutMs));
      return answer(response, '');
    case 'POST trial': {
      const body = await readBody(request);
      const names = body === '' ? undefined : (parseJson(body) as string[]);
      await (sharding?.probes.trial(node!, timeoutMs, names) ?? node!.trial(timeoutMs, names));
      return answer(response, '');
    }
    case 'POST operations/NAME':
      await node!.operate(decoded(name!), timeoutMs);
      return answer(response, '');
    default:
      // The status is not 404, because a load would take that for an absent entry.
      throw new Refusal(400, `the bridge has no ${method} ${path}: see docs/reference/systems.md`);
  }
}

function setNotes(response: ServerResponse, { node, shard, session, leads }: CallNotes): void {
  if (node !== undefined) response.setHeader(NODE_HEADER, node);
  if (shard !== undefined) response.setHeader(SHARD_HEADER, encodeURIComponent(shard));
  if (session !== undefined) response.setHeader(SESSION_HEADER, JSON.stringify(session));
  if (leads) response.setHeader(LEADS_HEADER, 'true');
}

function currentState(
  { nodes, servers, strainWatch, mistake, sharding }: Served,
  query: string | undefined,
): BridgeState {
  if (!query?.startsWith('watch')) return { roles: [], mistake: mistake() };
  strainWatch.start(query === 'watch=fine');
  const roles = nodes.map((node) => node.lastRole());
  const serverRoles = servers?.size
    ? Object.fromEntries([...servers].map(([at, each]) => [at, each.lastRole()]))
    : undefined;
  const shards = sharding && nodes.map(({ holdings }) => holdings.shards ?? null);
  return { roles: nodes.some(({ hasRole }) => hasRole) ? roles : [], serverRoles, shards, mistake: mistake() };
}

function answer(
  response: ServerResponse,
  body: string | object,
  status = 200,
  type = typeof body === 'string' ? 'text/plain; charset=utf-8' : JSON_TYPE,
): void {
  response.statusCode = status;
  response.setHeader('content-type', type);
  response.end(typeof body === 'string' ? body : JSON.stringify(body));
}

/** Answers with a line of JSON for each item that `read` sends. */
async function stream(
  response: ServerResponse,
  read: (send: (item: unknown) => unknown, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  response.setHeader('content-type', 'application/x-ndjson');
  await read(
    (item) => response.write(`${JSON.stringify(item)}\n`) || once(response, 'drain', { signal: gone.signal }),
    gone.signal,
  );
  response.end();
}

function readValueSize({ headers }: IncomingMessage): number {
  const given = headers[VALUE_SIZE_HEADER];
  const size = Number(given ?? 0);
  if (Number.isInteger(size) && size >= 0 && size <= VALUE_BYTES_MAX) return size;
  throw new Refusal(400, `${VALUE_SIZE_HEADER} is "${given}": expected 0 to ${VALUE_BYTES_MAX}`);
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    throw new Refusal(400, 'the body is not JSON: expected an array of the arguments');
  }
}

function readTimeout({ headers }: IncomingMessage): number {
  const given = headers[TIMEOUT_HEADER];
  const timeoutMs = Number(given ?? TIMEOUT_MS);
  if (timeoutMs >= 1 && timeoutMs <= TIMEOUT_MS_MAX) return timeoutMs;
  throw new Refusal(400, `${TIMEOUT_HEADER} is "${given}": expected 1 to ${TIMEOUT_MS_MAX}`);
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    throw new Refusal(400, `"${name}" is not percent-encoded`);
  }
}

function readBody(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= VALUE_BYTES_MAX) chunks.push(chunk);
    });
    request.on('end', () => {
      if (bytes <= VALUE_BYTES_MAX) resolve(Buffer.concat(chunks).toString());
      else reject(new Refusal(413, `a value may have at most ${VALUE_BYTES_MAX} bytes`));
    });
    request.on('error', reject);
  });
}
