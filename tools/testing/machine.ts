/** A made-up machine on which tests obtain tools. */
import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Environment } from '../distribution.ts';
import type { Surroundings } from '../surroundings.ts';

/** A script that fails as glibc's loader does. */
export const WITHOUT_LIBATOMIC = `#!/bin/sh
echo "$0: error while loading shared libraries: libatomic.so.1: cannot open shared object file: No such file or directory" >&2
exit 127
`;

/** Its Node is too old to run a clone. */
export function fakeMachine(environment: Environment, platform = 'linux-x64'): Surroundings {
  return {
    environment,
    platform,
    node: { path: '/usr/bin/node', version: '20.19.0' },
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
