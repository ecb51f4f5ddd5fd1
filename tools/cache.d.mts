import type { Environment } from './places.mjs';

export interface CacheLock extends AsyncDisposable {
  /** An empty directory beside the final place; gone when the lock is released. */
  readonly workDirectory: string;
  /** Empties the work directory. */
  clear(): Promise<void>;
  /** Moves each entry of the work directory to `<cache>/<name>/<version>`, in place of an entry of that name. */
  place(): Promise<void>;
}

export interface CacheEntry<Found> {
  /** Its folder in the cache, which has one lock. */
  readonly name: string;
  readonly version: string;
  find(): Promise<Found | undefined>;
  install(lock: CacheLock): Promise<Found>;
}

/**
 * Installs an entry, unless another run does so first. Every program enters the cache here. Throws a `StartFailure` if the cache
 * cannot be written, or if no program can run from it.
 */
export function fillCache<Found>(
  entry: CacheEntry<Found>,
  environment: Environment,
  signal: AbortSignal,
  onWait: (detail: string) => void,
): Promise<Found>;

export function lockCache(
  distribution: { readonly name: string; readonly version: string },
  environment: Environment,
  signal: AbortSignal,
  onWait: () => void,
): Promise<CacheLock>;
