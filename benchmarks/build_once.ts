/** Builds a program into the cache, once for each state of its source. */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { access, copyFile, mkdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';

export interface BuildOptions {
  /** The directory that holds the source. */
  readonly project: string;
  /** A directory in the cache. Each version of the sources gets a subdirectory. */
  readonly directory: string;
  readonly binary: string;
  /** All files that the result depends on, relative to the project. */
  readonly sources: readonly string[];
  readonly command: string;
  /** The arguments of the build command. `target` is an empty directory for its output. */
  readonly arguments: (target: string) => readonly string[];
  /** The path of the binary after a build into `target`. */
  readonly result: (target: string) => string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** @returns the binary's path. Rejects with the build tool's output if the build fails. */
export async function buildOnce(options: BuildOptions): Promise<string> {
  const { project, binary, sources, command, environment } = options;
  const hash = createHash('sha256');
  for (const file of sources) hash.update(await readFile(join(project, file)));
  const directory = join(options.directory, hash.digest('hex').slice(0, 12));
  const built = join(directory, binary);
  const isThere = await access(built).then(
    () => true,
    () => false,
  );
  if (isThere) return built;
  await mkdir(directory, { recursive: true });
  // Two builds at once each have their own place, and the later one takes that of the equal earlier one.
  const target = `${built}.${process.pid}`;
  try {
    await run(command, options.arguments(target), project, { ...process.env, ...environment });
    await copyFile(options.result(target), `${target}.done`);
    await rename(`${target}.done`, built);
  } finally {
    await rm(target, { recursive: true, force: true });
  }
  return built;
}

async function run(command: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Promise<void> {
  const child = spawn(command, args, { cwd, env, stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  child.stderr.on('data', (piece) => {
    said += piece;
  });
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`${command} ${args.join(' ')} in ${cwd} failed: ${said.trim()}`);
}
