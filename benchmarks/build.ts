/**
 * Builds the programs in Go and Rust under `benchmarks/` into the tool cache, once for each state of their source. A build
 * resolves with the binary's path, or with null if the compiler cannot be had. It rejects with the compiler's output.
 */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { cacheDirectory } from '../tools/places.ts';
import { Unobtainable } from '../tools/programs/types.ts';

interface Compiler {
  readonly path: string;
  readonly variables?: Readonly<Record<string, string>>;
}

interface Build {
  readonly compiler: (project: string) => Promise<Compiler | undefined>;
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
    compiler: goFor,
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
    compiler: findCargo,
    binary,
    sources: ['Cargo.toml', 'Cargo.lock', 'src/main.rs'],
    // Keeps Cargo's intermediate files in the target directory, out of the project.
    arguments: (target) => ['build', '--release', '--locked', '--quiet', '--target-dir', target],
    result: (target) => join(target, 'release', binary),
  });
}

// The search for compilers is imported late: the bridge of each trial loads a manifest whose program is built already.

async function goFor(project: string): Promise<Compiler | undefined> {
  const { needOfModule } = await import('../tools/go_compiler.ts');
  const { obtainGo } = await import('../tools/obtain.ts');
  return obtainGo(needOfModule(project)).catch((error: unknown) => {
    if (error instanceof Unobtainable) return undefined;
    throw error;
  });
}

async function findCargo(): Promise<Compiler | undefined> {
  const { findOnPath } = await import('../tools/locate.ts');
  const { thisMachine } = await import('../tools/surroundings.ts');
  const path = await findOnPath('cargo', thisMachine());
  return path === undefined ? undefined : { path };
}

async function buildOnce(name: string, build: Build): Promise<string | null> {
  const project = join(import.meta.dirname, name);
  const hash = createHash('sha256');
  for (const file of build.sources) hash.update(await readFile(join(project, file)));
  const directory = join(cacheDirectory(process.env), name.replaceAll('_', '-'), hash.digest('hex').slice(0, 12));
  const built = join(directory, build.binary);
  if (existsSync(built)) return built;
  const compiler = await build.compiler(project);
  if (!compiler) return null;
  await mkdir(directory, { recursive: true });
  // Two builds at once have separate targets. The later one replaces the result of the earlier one, which is the same.
  const target = `${built}.${process.pid}`;
  try {
    const env = { ...process.env, ...compiler.variables, ...build.environment };
    await promisify(execFile)(compiler.path, build.arguments(target), { cwd: project, env });
    await copyFile(build.result(target), `${target}.done`);
    await rename(`${target}.done`, built);
  } finally {
    await rm(target, { recursive: true, force: true });
  }
  return built;
}
