/** Sends requests to the bridge, on connections that are kept and without a proxy. `url` is always a node's URL at the bridge. */
import type { Agent, IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { type Calls, type ConnectionMethods, LEADER, type LoadNews, TIMEOUT_HEADER } from '../model/bridge.ts';
import type { ShardMap } from '../model/shards.ts';

/** How much longer than its call to the driver the bridge may take to answer. */
const MARGIN_MS = 1000;
const ROLE_MS = 1000;
const METHODS_MS = 10_000;
/** The statuses after which the driver may have got the call. */
const SENT = [500, 502, 504];

/** The nodes are polled through the bridge, and a new connection costs both sides more than the request. */
let agent: Agent | undefined;

interface BridgeRequest {
  readonly method?: 'GET' | 'POST';
  readonly body?: string;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** A request to the bridge has failed. The message is the driver's, or says that the bridge does not answer. */
export class BridgeCallError extends Error {
  /** This is false if the driver has certainly not received the call. Otherwise the call's outcome is unknown. */
  readonly isSent: boolean;

  constructor(message: string, isSent: boolean, cause?: unknown) {
    super(message, { cause });
    this.isSent = isSent;
  }
}

/** Returns the body of a successful answer. Throws BridgeCallError. */
export async function askBridge(
  url: string,
  { method = 'GET', body, timeoutMs, signal }: BridgeRequest,
): Promise<string> {
  const limit = withTimeLimit(signal, timeoutMs + MARGIN_MS);
  const response = await send(url, method, { [TIMEOUT_HEADER]: String(timeoutMs) }, limit, body);
  return text(response).catch((cause: unknown) => Promise.reject(unanswered(cause)));
}

/** Calls a method of the node's connection. Throws BridgeCallError. */
export async function callAtBridge<Method extends keyof Calls>(
  url: string,
  method: Method,
  given: Parameters<Calls[Method]>,
  limits: Pick<BridgeRequest, 'timeoutMs' | 'signal'>,
): Promise<ReturnType<Calls[Method]>> {
  const call = { ...limits, method: 'POST', body: JSON.stringify(given) } as const;
  return JSON.parse(await askBridge(`${url}/calls/${encodeURIComponent(method)}`, call));
}

/** Returns the methods that the node's connection offers. */
export async function methodsAtBridge(url: string, signal?: AbortSignal): Promise<ConnectionMethods> {
  return JSON.parse(await askBridge(`${url}/methods`, { timeoutMs: METHODS_MS, signal }));
}

/** Returns which node holds which shard, or undefined if the manifest has neither `shardOf` nor `routes`. */
export async function shardsAtBridge(url: string, signal?: AbortSignal): Promise<ShardMap | undefined> {
  return JSON.parse(await askBridge(`${url}/shards`, { timeoutMs: METHODS_MS, signal })) ?? undefined;
}

/** Whether the node says now that it is the leader. */
export async function isLeaderAtBridge(url: string): Promise<boolean> {
  return (await askBridge(`${url}/ready`, { timeoutMs: ROLE_MS })) === LEADER;
}

/** Yields every entry that the node stores, or none if its connection cannot write entries. Rejects if the list is not complete. */
export function entriesAtBridge(
  url: string,
  signal: AbortSignal,
): AsyncIterable<{ readonly key: string; readonly value: string }> {
  return linesOf(`${url}/entries`, signal);
}

/** Yields the messages of a log, oldest first. Rejects if the list is not complete. */
export function logAtBridge(url: string, name: string, signal: AbortSignal): AsyncIterable<string> {
  return linesOf(`${url}/logs/${encodeURIComponent(name)}`, signal);
}

/** Runs a workload inside the bridge. Here `url` is that of the bridge itself. */
export function loadAtBridge(url: string, input: string, signal: AbortSignal): AsyncGenerator<LoadNews> {
  return linesOf(`${url}/load`, signal, input);
}

async function* linesOf<Item>(url: string, signal: AbortSignal, body?: string): AsyncGenerator<Item> {
  const response = await send(url, body === undefined ? 'GET' : 'POST', {}, signal, body);
  let rest = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop()!;
    for (const line of lines) {
      const item = JSON.parse(line) as Item & { readonly error?: string };
      if (item.error !== undefined) throw new BridgeCallError(item.error, true);
      yield item as Item;
    }
  }
}

async function send(
  url: string,
  method: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
  body?: string,
): Promise<IncomingMessage> {
  // Manifests name these functions, so `check` loads this file. It does not need Node's HTTP client.
  const http = process.getBuiltinModule('node:http');
  agent ??= new http.Agent({ keepAlive: true });
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    http
      .request(url, { method, headers, signal, agent }, resolve)
      .on('error', (cause) => reject(unanswered(cause)))
      .end(body);
  });
  if (response.statusCode === 200) return response;
  const { error } = JSON.parse(await text(response)) as { readonly error: string };
  throw new BridgeCallError(error, SENT.includes(response.statusCode!));
}

function unanswered(cause: unknown): BridgeCallError {
  return new BridgeCallError("Gameday's bridge to the driver does not answer", true, cause);
}
