import type { Environment } from './places.mjs';

export interface InstallOptions {
  /** npm's own variables, HTTPS_PROXY and PATH count. */
  readonly environment: Environment;
  readonly signal: AbortSignal;
  /** How far it is, in words for a person; once a second. */
  readonly onStep: (step: string) => void;
}

/**
 * Puts the pinned Node into the cache of tools, unless it is there and works, and resolves with its path. Throws an Error that
 * says why it cannot, or the signal's reason. Needs the project's dependencies (fs-native-extensions, for the cache's lock).
 */
export function obtainNode(options: InstallOptions): Promise<string>;

/**
 * Fills `directory` with what this platform needs of the package that `tools/<name>` pins: `node`, or
 * `node_modules/rocksdb-native` with its dependencies. Throws as `obtainNode` does; the caller removes the directory.
 */
export function installPackage(
  name: string,
  directory: string,
  options: InstallOptions & { /** `process.platform`-`process.arch`. */ readonly platform?: string },
): Promise<void>;
