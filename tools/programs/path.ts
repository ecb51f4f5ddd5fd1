/** Finds a program that is already installed on the PATH. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { runClient } from '../client.ts';
import { findOnPath } from '../locate.ts';
import type { PathName } from './name.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

const VERSION_WITHIN_MS = 5000;

export async function fromPath({ name }: PathName, context: InstallContext): Promise<Program> {
  const found = await findOnPath(name, context.surroundings);
  if (found === undefined)
    throw new Unobtainable(
      `there is no ${name} on the PATH`,
      'install it, add its folder to the PATH, or name a package that has it, as conda:PACKAGE@VERSION',
    );
  const path = resolve(found);
  return { name, version: await askVersion(path, context), source: 'path', folder: dirname(path) };
}

/** Returns the first version in the answer to `--version`. The program runs in an empty folder, in case it writes files. */
async function askVersion(path: string, { surroundings, signal }: InstallContext): Promise<string | undefined> {
  const workingDirectory = await mkdtemp(join(tmpdir(), 'gameday-version-'));
  try {
    const { code, output, errors } = await runClient(path, ['--version'], {
      environment: surroundings.environment,
      workingDirectory,
      signal: withTimeLimit(signal, VERSION_WITHIN_MS),
    });
    return code === 0 ? /\d+(\.\d+)+/.exec([...output, ...errors].join('\n'))?.[0] : undefined;
  } catch {
    signal.throwIfAborted();
    return undefined;
  } finally {
    await rm(workingDirectory, { recursive: true, force: true });
  }
}
