/** Returns a signal that aborts with `signal`, if there is one, or after `timeoutMs`. */
export function withTimeLimit(signal: AbortSignal | undefined, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  // Node 20 collects a timeout that only `AbortSignal.any` refers to, unless it has a listener. It would then never abort.
  timeout.addEventListener('abort', () => {}, { once: true });
  return signal === undefined ? timeout : AbortSignal.any([signal, timeout]);
}
