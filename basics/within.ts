/**
 * Returns the result of `work`, or rejects after `timeoutMs` or when the signal aborts. `work` may come from a user's
 * manifest, so it may throw synchronously, return a plain value, or never finish.
 */
export async function within<T>(
  timeoutMs: number,
  what: string,
  work: () => T | Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  let end = (): void => undefined;
  const expired = new Promise<never>((_, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`${what} has not finished after ${timeoutMs / 1000} s`)),
      timeoutMs,
    );
    const onAbort = (): void => reject(signal!.reason as Error);
    if (signal?.aborted === true) onAbort();
    signal?.addEventListener('abort', onAbort, { once: true });
    end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
    };
  });
  try {
    return await Promise.race([expired, (async () => work())()]);
  } finally {
    end();
  }
}
