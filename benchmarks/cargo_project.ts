/** Builds the peers that are written in Rust. */
import { join } from 'node:path';
import { findOnPath } from '../tools/locate.ts';
import { cacheDirectory } from '../tools/places.mjs';
import { thisMachine } from '../tools/surroundings.ts';
import { buildOnce } from './build_once.ts';

/**
 * Builds `benchmarks/<name>` into the tool cache, once for each state of its source. Returns the binary's path, or null where there is no
 * Cargo. Throws with Cargo's own words when it does not build.
 * @param binary what the package is called
 */
export async function buildCargoProject(name: string, binary: string): Promise<string | null> {
  const surroundings = thisMachine();
  const cargo = await findOnPath('cargo', surroundings);
  if (!cargo) return null;
  const project = join(import.meta.dirname, name);
  const directory = join(cacheDirectory(surroundings.environment), name);
  return buildOnce({
    project,
    directory,
    binary,
    sources: ['Cargo.toml', 'Cargo.lock', 'src/main.rs'],
    command: cargo,
    // Keeps Cargo's intermediate files in the target directory, out of the project.
    arguments: (target) => ['build', '--release', '--locked', '--quiet', '--target-dir', target],
    result: (target) => join(target, 'release', binary),
  });
}
