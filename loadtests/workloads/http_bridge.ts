/** How k6 reaches the bridge. `url` is the base URL of one node there. */
import http, { type RefinedResponse } from 'k6/http';
import { type Bridge, type CallLimits, type CallReply, errorOfCall, NOT_SENT } from './bridge.ts';
import type { Roles } from './leader_route.ts';
import type { Call } from './workload.ts';

/** The bridge says when the driver's time is over. k6 waits this much longer, to hear it. */
const ANSWER_MS = 250;
const ROLES_TIMEOUT = '1s';
const METHODS_TIMEOUT = '6s';

export function httpBridge(urls: readonly string[]): Bridge {
  return {
    call: (node, calls, limits) => askCalls(urls[node]!, calls, limits),
    roles: () => askRoles(urls[0]!),
    shards: (keys) => askShards(urls[0]!, keys),
    methods: () => askMethods(urls),
  };
}

function askCalls(url: string, calls: readonly Call<never>[], limits: CallLimits): CallReply[] {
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

function errorIn(body: string | null): string | undefined {
  try {
    return errorOfCall((JSON.parse(body!) as { error: string }).error);
  } catch {
    return undefined;
  }
}

function askRoles(url: string): Roles {
  const response = http.get(`${url}/roles`, { timeout: ROLES_TIMEOUT, tags: { name: '/roles' } });
  return response.status === 200 ? (response.json() as (string | null)[]) : [];
}

function askShards(url: string, keys: readonly unknown[]): readonly string[] {
  const response = http.post(`${url}/shards`, JSON.stringify(keys), {
    timeout: ROLES_TIMEOUT,
    tags: { name: '/shards' },
    responseType: 'text',
  });
  return response.status === 200 ? (response.json() as string[]) : [];
}

function askMethods(urls: readonly string[]): readonly string[] {
  for (const url of urls) {
    const response = http.get(`${url}/methods`, { timeout: METHODS_TIMEOUT, tags: { name: '/methods' } });
    if (response.status === 200) return response.json('calls') as string[];
  }
  return [];
}
