/**
 * Builds the programs in Go and Rust under `benchmarks/` into the tool cache, once for each state of their source. A build
 * resolves with the binary's path, or with null if the compiler is not on the PATH. It rejects with the compiler's output.
 */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { findOnPath } from '../tools/locate.ts';
import { cacheDirectory } from '../tools/places.mjs';
import { thisMachine } from '../tools/surroundings.ts';

interface Build {
  readonly compiler: string;
  readonly binary: string;
  /** All files that the result depends on, relative to the project. */
  readonly sources: readonly string[];
  /** The compiler's arguments. `target` is an unused path for its output. */
  readonly arguments: (target: string) => readonly string[];
  /** The path of the binary after a build into `target`. */
  readonly result: (target: string) => string;
  readonly environment?: Readonly<Record<string, string>>;
}

export function buildGoModule(name: string): Promise<string | null> {
  const files = readdirSync(join(import.meta.dirname, name)).filter((file) => file.endsWith('.go'));
  return buildOnce(name, {
    compiler: 'go',
    binary: basename(name),
    sources: ['go.mod', 'go.sum', ...files.sort()],
    arguments: (target) => ['build', '-mod=readonly', '-trimpath', '-buildvcs=false', '-o', target, '.'],
    result: (target) => target,
    environment: { CGO_ENABLED: '0', GOWORK: 'off' },
  });
}

/** @param binary the name of the package */
export function buildCargoProject(name: string, binary: string): Promise<string | null> {
  return buildOnce(name, {
    compiler: 'cargo',
    binary,
    sources: ['Cargo.toml', 'Cargo.lock', 'src/main.rs'],
    // Keeps Cargo's intermediate files in the target directory, out of the project.
    arguments: (target) => ['build', '--release', '--locked', '--quiet', '--target-dir', target],
    result: (target) => join(target, 'release', binary),
  });
}

async function buildOnce(name: string, build: Build): Promise<string | null> {
  const compiler = await findOnPath(build.compiler, thisMachine());
  if (!compiler) return null;
  const project = join(import.meta.dirname, name);
  const hash = createHash('sha256');
  for (const file of build.sources) hash.update(await readFile(join(project, file)));
  const directory = join(cacheDirectory(process.env), name.replaceAll('_', '-'), hash.digest('hex').slice(0, 12));
  const built = join(directory, build.binary);
  if (existsSync(built)) return built;
  await mkdir(directory, { recursive: true });
  // Two builds at once have separate targets. The later one replaces the result of the earlier one, which is the same.
  const target = `${built}.${process.pid}`;
  try {
    const env = { ...process.env, ...build.environment };
    await promisify(execFile)(compiler, build.arguments(target), { cwd: project, env });
    await copyFile(build.result(target), `${target}.done`);
    await rename(`${target}.done`, built);
  } finally {
    await rm(target, { recursive: true, force: true });
  }
  return built;
}
