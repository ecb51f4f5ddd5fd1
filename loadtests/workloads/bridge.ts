/** Requests to the bridge, which serves a manifest's `connect` by HTTP. `url` is the base URL of one node. */
import http, { type RefinedResponse } from 'k6/http';
import type { CallFailure } from '../lib/history.ts';
import { isUncertain, type Reply } from '../lib/operation.ts';
import type { Roles } from './leader_route.ts';
import type { Call } from './workload.ts';

/** The bridge has not passed the request on to the node. */
export const NOT_SENT = 503;
/** The driver has not finished the call in time. */
export const LATE = 504;
/** The bridge says when the driver's time is over. k6 waits this much longer, to hear it. */
const ANSWER_MS = 250;
const ROLES_TIMEOUT = '1s';
const METHODS_TIMEOUT = '6s';
/** The history has the error of every failed call, so a long one is cut. */
const ERROR_LENGTH_MAX = 200;

export interface CallReply extends Reply {
  /** Null unless the status is 200. */
  readonly answer: unknown;
  /** Whether the bridge has said with the answer that the node leads. */
  readonly leads?: boolean;
  /** The shard of the call's key, if the manifest has `shardOf`. */
  readonly shard?: string | undefined;
  /** Of a transaction: the number of its connection, and its turn there. */
  readonly session?: readonly [number, number] | undefined;
}

export interface CallLimits {
  readonly timeoutSeconds: number;
  /** The size to which the bridge pads values. */
  readonly valueBytes: number | undefined;
  /** Whether the call goes over the connections of the node's reader. */
  readonly isReader?: boolean;
  /** In a system with shards, the bridge then passes the call on to the leader of its shard. */
  readonly toLeader?: boolean;
}

/** Sends the calls at once, and returns a reply for each. */
export function askCalls(url: string, calls: readonly Call<never>[], limits: CallLimits): CallReply[] {
  const timeoutMs = Math.max(1, Math.round(limits.timeoutSeconds * 1000));
  const headers: Record<string, string> = { 'gameday-timeout-ms': String(timeoutMs) };
  if (limits.valueBytes !== undefined) headers['gameday-value-size'] = String(limits.valueBytes);
  if (limits.isReader) headers['gameday-reader'] = 'true';
  if (limits.toLeader) headers['gameday-send-to'] = 'leader';
  const timeout = `${timeoutMs + ANSWER_MS}ms`;
  const route = limits.isReader ? 'readers' : 'calls';
  const requests = calls.map(({ method, arguments: given }) => ({
    method: 'POST',
    url: `${url}/calls/${encodeURIComponent(method)}`,
    body: JSON.stringify(given),
    params: { headers, timeout, tags: { name: `/${route}/${method}` }, responseType: 'text' as const },
  }));
  if (requests.length > 1) return http.batch(requests).map((response) => replyOf(response as TextResponse));
  return requests.map((each) => replyOf(http.post(each.url, each.body, each.params)));
}

type TextResponse = RefinedResponse<'text'>;

function replyOf({ status, timings, error_code: errorCode, body, headers }: TextResponse): CallReply {
  // An answer that was cut off has a status, too.
  const isCutOff = status === 200 && errorCode !== 0;
  return {
    status: isCutOff ? 0 : status,
    errorCode,
    seconds: (Math.max(timings.blocked, timings.connecting) + timings.duration) / 1000,
    definite: status === NOT_SENT,
    isUnsent: status === NOT_SENT,
    leads: headers['Gameday-Leads'] !== undefined,
    node: headers['Gameday-Node'] === undefined ? undefined : Number(headers['Gameday-Node']),
    shard: headers['Gameday-Shard'] && decodeURIComponent(headers['Gameday-Shard']),
    session: headers['Gameday-Session'] === undefined ? undefined : JSON.parse(headers['Gameday-Session']),
    answer: status === 200 && !isCutOff ? JSON.parse(body!) : null,
    error: status >= 400 ? errorIn(body) : undefined,
  };
}

/** What became of a call that was not answered. */
export function failureOf(reply: Reply): CallFailure {
  if (!isUncertain(reply)) return 'unsent';
  return reply.status === LATE || reply.status === 0 ? 'unanswered' : 'failed';
}

function errorIn(body: string | null): string | undefined {
  try {
    return (JSON.parse(body!) as { error: string }).error.slice(0, ERROR_LENGTH_MAX);
  } catch {
    return undefined;
  }
}

/** The roles of all nodes; none if the bridge does not answer. */
export function askRoles(url: string): Roles {
  const response = http.get(`${url}/roles`, { timeout: ROLES_TIMEOUT, tags: { name: '/roles' } });
  return response.status === 200 ? (response.json() as (string | null)[]) : [];
}

/** The shard of each key; none if the bridge does not answer. */
export function askShards(url: string, keys: readonly unknown[]): readonly string[] {
  const response = http.post(`${url}/shards`, JSON.stringify(keys), {
    timeout: ROLES_TIMEOUT,
    tags: { name: '/shards' },
    responseType: 'text',
  });
  return response.status === 200 ? (response.json() as string[]) : [];
}

/** The methods of the first node that states them; none if no node does. */
export function askMethods(urls: readonly string[]): readonly string[] {
  for (const url of urls) {
    const response = http.get(`${url}/methods`, { timeout: METHODS_TIMEOUT, tags: { name: '/methods' } });
    if (response.status === 200) return response.json('calls') as string[];
  }
  return [];
}
