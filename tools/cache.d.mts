import type { Environment } from './places.mjs';

export interface CacheLock extends AsyncDisposable {
  /** An empty directory beside the final place; gone when the lock is released. */
  readonly workDirectory: string;
  /** Throws a `StartFailure` if no program can run from the cache, so that none is downloaded or built in vain. */
  assertExecutable(): Promise<void>;
  /** Empties the work directory. */
  clear(): Promise<void>;
  /** Moves each entry of the work directory to `<cache>/<name>/<version>`, in place of an entry of that name. */
  place(): Promise<void>;
}

export function lockCache(
  distribution: { readonly name: string; readonly version: string },
  environment: Environment,
  signal: AbortSignal,
  onWait: () => void,
): Promise<CacheLock>;
