/** Where tools are kept. */
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Environment } from './distribution.ts';

/** `$XDG_CACHE_HOME/gameday/tools`, by default `~/.cache/gameday/tools`. */
export function cacheDirectory({ XDG_CACHE_HOME, HOME }: Environment): string {
  return join(XDG_CACHE_HOME || join(HOME || homeDirectory(), '.cache'), 'gameday', 'tools');
}

/**
 * Returns the home directory, or `/` for a user whom the system does not know, as in containers. A write that fails there is then
 * reported.
 */
function homeDirectory(): string {
  try {
    return homedir();
  } catch {
    return '/';
  }
}
