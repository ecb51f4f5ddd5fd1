/** A made-up machine on which tests obtain tools. */
import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Environment } from '../distribution.ts';
import type { Surroundings } from '../surroundings.ts';

export function fakeMachine(environment: Environment, platform = 'linux-x64'): Surroundings {
  return {
    environment,
    platform,
    limits: { response: 30_000, stall: 30_000, download: 30_000, build: 30_000 },
  };
}

/** Lists the files in the tool cache of this home, except the locks. */
export function cachedFiles(home: string): string[] {
  const cache = join(home, '.cache/gameday/tools');
  if (!existsSync(cache)) return [];
  return readdirSync(cache, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== '.lock')
    .map((entry) => relative(cache, join(entry.parentPath, entry.name)))
    .sort();
}
