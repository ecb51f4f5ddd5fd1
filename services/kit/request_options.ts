import type { IncomingHttpHeaders } from 'node:http';
import { ServiceError } from './errors.ts';
import type { Trace } from './spans.ts';

/** The options that a client sends with an operation. */
export interface RequestOptions {
  /** The node gives up when `performance.now()` reaches this value. */
  readonly deadlineMs: number;
  /** A request that repeats this key gets the first response again. It has 1 to 128 printable ASCII characters. */
  readonly idempotencyKey?: string;
  /** This is set if the request is traced. */
  readonly trace?: Trace | null;
}

const TIMEOUT_SECONDS_DEFAULT = 5;
const TIMEOUT_SECONDS_MAX = 30;

/**
 * Parses the headers `Request-Timeout` (seconds, decimal) and `Idempotency-Key` (1–128 printable ASCII characters).
 * @param nowMs when the request arrived, on the clock of `performance.now()`
 */
export function requestOptions(headers: IncomingHttpHeaders, nowMs: number, trace?: Trace | null): RequestOptions {
  const deadlineMs = nowMs + 1000 * timeoutSeconds(headers['request-timeout']);
  const idempotencyKey = headers['idempotency-key'];
  if (idempotencyKey === undefined) return { deadlineMs, trace };
  if (typeof idempotencyKey !== 'string' || !/^[\x20-\x7e]{1,128}$/.test(idempotencyKey)) {
    throw new ServiceError('VALIDATION', 'header Idempotency-Key: requires 1 to 128 printable ASCII characters');
  }
  return { deadlineMs, idempotencyKey, trace };
}

function timeoutSeconds(header: string | readonly string[] | undefined): number {
  if (header === undefined) return TIMEOUT_SECONDS_DEFAULT;
  const seconds = typeof header === 'string' && /^\d{1,9}(\.\d{1,9})?$/.test(header) ? Number(header) : Number.NaN;
  if (seconds > 0 && seconds <= TIMEOUT_SECONDS_MAX) return seconds;
  throw new ServiceError(
    'VALIDATION',
    `header Request-Timeout = ${JSON.stringify(header).slice(0, 60)}: requires seconds > 0 and <= ${TIMEOUT_SECONDS_MAX}`,
  );
}
