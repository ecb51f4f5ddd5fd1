/**
 * The default load sizes of the scripts. This file is pure data, so the command line can show the same numbers.
 */
import type { LoadDefaults } from '../lib/environment.ts';

export const FLOOD = { count: 100, concurrency: 10 } satisfies LoadDefaults;

/** Every write of a burst at once, `size` × `bursts` in all. */
export const BURST = { count: 250, concurrency: 50, burst: { size: 50, pauseSeconds: 1 } } satisfies LoadDefaults;

/** Reads, creates, updates and deletes are a quarter of the operations each. */
export const MIXED = { count: 200, concurrency: 10, readShare: 0.25 } satisfies LoadDefaults;

export const STORM = { count: 500, concurrency: 50, readShare: 0.5 } satisfies LoadDefaults;
