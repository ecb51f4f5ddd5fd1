/** A signal that aborts with `signal`, or after `timeoutMs`. */
export function withTimeLimit(signal: AbortSignal, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  // Node 20 collects a timeout that only `AbortSignal.any` refers to, unless it has a listener. It would then never abort.
  timeout.addEventListener('abort', () => {}, { once: true });
  return AbortSignal.any([signal, timeout]);
}
