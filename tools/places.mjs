/**
 * Where tools are kept, and which Node is pinned. Plain JavaScript with few imports: every command of a clone reads it to
 * find the Node that runs TypeScript.
 */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const HERE = dirname(fileURLToPath(import.meta.url));

/**
 * `$XDG_CACHE_HOME/gameday/tools`, by default `~/.cache/gameday/tools`.
 * @type {typeof import('./places.d.mts').cacheDirectory}
 */
export function cacheDirectory({ XDG_CACHE_HOME, HOME }) {
  return join(XDG_CACHE_HOME || join(HOME || homeDirectory(), '.cache'), 'gameday', 'tools');
}

/**
 * Returns the home directory, or `/` for a user whom the system does not know, as in containers. A write that fails there is then
 * reported.
 */
function homeDirectory() {
  try {
    return homedir();
  } catch {
    return '/';
  }
}

/** @type {typeof import('./places.d.mts').pinnedVersion} */
export function pinnedVersion(name) {
  const text = readFileSync(join(HERE, name, 'package.json'), 'utf8');
  const { dependencies, optionalDependencies } = JSON.parse(text);
  return Object.values({ ...dependencies, ...optionalDependencies })[0];
}

/** @type {typeof import('./places.d.mts').cachedNode} */
export function cachedNode(environment) {
  const path = join(cacheDirectory(environment), 'node', pinnedVersion('node'), 'node');
  return existsSync(path) ? path : undefined;
}
