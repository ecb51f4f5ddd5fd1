export type Environment = Readonly<Record<string, string | undefined>>;

export function cacheDirectory(environment: Environment): string;

/** The version that `tools/<name>/package.json` pins. */
export function pinnedVersion(name: string): string;

/** Path of the pinned Node in the cache of tools, or undefined when it is not there. */
export function cachedNode(environment: Environment): string | undefined;
