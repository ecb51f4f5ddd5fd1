import { setTimeout as delay } from 'node:timers/promises';

/** The scheduler's clock. Tests replace it to run an hour's schedule in a millisecond. */
export interface Clock {
  /** Epoch milliseconds. */
  now(): number;
  /** Resolves at that time, or at once when it has passed; rejects with the signal's reason when aborted. */
  until(epochMs: number, signal?: AbortSignal): Promise<void>;
}

/** Like `clock.until`, but resolves early when `skip` aborts. */
export function untilOrSkipped(clock: Clock, epochMs: number, signal: AbortSignal, skip?: AbortSignal): Promise<void> {
  if (skip === undefined) return clock.until(epochMs, signal);
  return clock.until(epochMs, AbortSignal.any([signal, skip])).catch(() => signal.throwIfAborted());
}

/** Returns a signal that aborts at that time, or with one of the others. Disposing of it ends its timer. */
export function signalAt(
  clock: Clock,
  epochMs: number,
  others: readonly (AbortSignal | undefined)[],
): Disposable & { readonly signal: AbortSignal } {
  const own = new AbortController();
  const signal = AbortSignal.any([own.signal, ...others.filter((other) => other !== undefined)]);
  clock.until(epochMs, signal).then(
    () => own.abort(new Error('too little of the load was left')),
    () => undefined,
  );
  return { signal, [Symbol.dispose]: () => own.abort() };
}

export const systemClock: Clock = {
  now: () => Date.now(),
  async until(epochMs, signal) {
    signal?.throwIfAborted();
    const wait = epochMs - Date.now();
    if (wait <= 0) return;
    await delay(wait, undefined, signal ? { signal } : {}).catch((error: unknown) => {
      signal?.throwIfAborted();
      throw error;
    });
  },
};
