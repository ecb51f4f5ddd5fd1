/** One attempt at a node with Gameday's own HTTP interface: its time-out, its idempotency keys, its errors. */
import type { RefinedResponse } from 'k6/http';
import http from 'k6/http';
import { hasFailedToDial, type Reply } from './operation.ts';

export interface Call {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  /** The request's metrics are filed under this name: a path with an id in it would make one series for each entry. */
  readonly name: string;
  readonly body?: unknown;
  /** Instead of `body`: JSON that is already text. */
  readonly json?: string;
  readonly idempotencyKey?: string;
  /** Beside those that every call has. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface JsonReply<T> extends Reply {
  /** Null unless the status is 2xx and the body is JSON. */
  readonly body: T | null;
  /** By their names in canonical spelling, such as `Content-Type`. */
  readonly headers: Readonly<Record<string, string>>;
}

/** @param url base URL of the node */
export function send<T>(url: string, call: Call, timeoutSeconds: number, traceparent?: string): JsonReply<T> {
  const headers: Record<string, string> = { ...call.headers, 'Request-Timeout': timeoutSeconds.toFixed(3) };
  const body = call.json ?? (call.body === undefined ? null : JSON.stringify(call.body));
  if (body !== null) headers['Content-Type'] = 'application/json';
  if (call.idempotencyKey !== undefined) headers['Idempotency-Key'] = call.idempotencyKey;
  if (traceparent !== undefined) headers.traceparent = traceparent;
  const response = http.request(call.method, `${url}${call.path}`, body, {
    headers,
    // The node gives up at `Request-Timeout` and says so; the client waits a little longer, to hear it.
    timeout: `${Math.round(timeoutSeconds * 1000) + 50}ms`,
    tags: { name: call.name },
    responseType: 'text',
  });
  const { blocked, connecting, duration } = response.timings;
  // `blocked` includes `connecting`, but is 0 if there never was a connection.
  const seconds = (Math.max(blocked, connecting) + duration) / 1000;
  return {
    status: response.status,
    errorCode: response.error_code,
    seconds,
    headers: response.headers,
    body: json<T>(response),
    definite: isDefinite(response),
    isResent: call.idempotencyKey !== undefined && hasChangedConnection(response),
  };
}

/**
 * Whether the request began on an old connection and ended with a new one. When an old connection breaks, k6 silently
 * sends a request with an `Idempotency-Key` again, and reports only what became of that copy.
 */
function hasChangedConnection(response: RefinedResponse<'text'>): boolean {
  // Only a request that had a connection has an address.
  if (hasFailedToDial(response.error_code)) return response.remote_ip !== '';
  // `connecting` is that of the first connection. The header is from services/kit/http_errors.ts.
  return response.timings.connecting === 0 && response.headers['X-New-Connection'] !== undefined;
}

function json<T>(response: RefinedResponse<'text'>): T | null {
  return response.status >= 200 && response.status < 300 ? (parsed(response) as T | null) : null;
}

/** Whether an error says that the request has not been and will not be executed (services/kit/errors.ts). */
function isDefinite(response: RefinedResponse<'text'>): boolean {
  if (response.status < 400) return false;
  return (parsed(response) as { error?: { definite?: unknown } } | null)?.error?.definite === true;
}

function parsed(response: RefinedResponse<'text'>): unknown {
  try {
    return response.body ? JSON.parse(response.body) : null;
  } catch {
    return null;
  }
}
