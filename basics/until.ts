import { setTimeout as sleep } from 'node:timers/promises';

export interface UntilOptions {
  /** The default is 60,000. */
  readonly withinMs?: number;
  /** The pause between two checks; 10 by default. */
  readonly everyMs?: number;
  /** Completes the message "… did not happen within …"; a function is called at the deadline, so it can report the last state. */
  readonly what?: string | (() => string);
}

/** Polls `look` until it returns a truthy value, and returns that value. Throws at the deadline. */
export async function until<T>(look: () => T | Promise<T>, options: UntilOptions = {}): Promise<NonNullable<T>> {
  const { withinMs = 60_000, everyMs = 10, what = String(look) } = options;
  const deadlineMs = performance.now() + withinMs;
  for (;;) {
    const value = await look();
    if (value) return value;
    if (performance.now() > deadlineMs) {
      const missed = typeof what === 'function' ? what() : what;
      throw new Error(`${missed} did not happen within ${withinMs} ms`);
    }
    await sleep(everyMs);
  }
}
