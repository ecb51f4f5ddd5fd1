/** Returns a signal that aborts with `signal`, if there is one, or after `timeoutMs`. */
export function withTimeLimit(signal: AbortSignal | undefined, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  return signal === undefined ? timeout : AbortSignal.any([signal, timeout]);
}
