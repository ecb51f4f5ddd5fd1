/** A request that seems to be older comes from a clock that is wrong. */
const AGE_MS_MAX = 120_000;
const REQUEST_START = /^(?:t=)?(\d{10})(?:\.(\d{1,9})|(\d{3}|\d{6}))?$/;

/**
 * How long a request has been under way, by its header `X-Request-Start`. That includes the time in which a busy or
 * paused process has not read it. Clients and proxies write Unix time in seconds, milliseconds or microseconds, with or
 * without `t=`.
 * @returns 0 without a plausible header
 */
export function ageMsOf(header: string | string[] | undefined, nowMs = Date.now()): number {
  const match = typeof header === 'string' ? REQUEST_START.exec(header) : null;
  if (match === null) return 0;
  const [, seconds, fraction, digits] = match;
  const ageMs = nowMs - 1000 * Number(`${seconds}.${fraction ?? digits ?? 0}`);
  return ageMs > 0 && ageMs <= AGE_MS_MAX ? ageMs : 0;
}
