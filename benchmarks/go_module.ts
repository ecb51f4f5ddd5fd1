/** Builds the peers that are written in Go. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { findOnPath } from '../tools/locate.ts';
import { cacheDirectory } from '../tools/places.mjs';
import { thisMachine } from '../tools/surroundings.ts';
import { buildOnce } from './build_once.ts';

/**
 * Builds `benchmarks/<name>` into the tool cache, once for each state of its source. Returns the binary's path, or null where there
 * is no Go. Throws with Go's own words when it does not build.
 */
export async function buildGoModule(name: string): Promise<string | null> {
  const surroundings = thisMachine();
  const go = await findOnPath('go', surroundings);
  if (!go) return null;
  const project = join(import.meta.dirname, name);
  const files = readdirSync(project).filter((file) => file.endsWith('.go'));
  return buildOnce({
    project,
    directory: join(cacheDirectory(surroundings.environment), name.replaceAll('_', '-')),
    binary: name,
    sources: ['go.mod', 'go.sum', ...files.sort()],
    command: go,
    arguments: (target) => ['build', '-mod=readonly', '-trimpath', '-buildvcs=false', '-o', target, '.'],
    result: (target) => target,
    environment: { CGO_ENABLED: '0', GOWORK: 'off' },
  });
}
