/** Takes a program from conda-forge, with whichever client of conda is on the PATH. */
import { execFile } from 'node:child_process';
import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type CondaDistribution, toolNames } from './catalogue.ts';
import { findOnPath } from './locate.ts';
import { Patience } from './patience.ts';
import type { Surroundings } from './surroundings.ts';

/** The quickest first. All take the same arguments. */
const CLIENTS = ['micromamba', 'mamba', 'conda'];

export const NO_CONDA = 'none of micromamba, mamba and conda is on the PATH';

export async function findConda(surroundings: Surroundings): Promise<string | undefined> {
  const paths = await Promise.all(CLIENTS.map((client) => findOnPath(client, surroundings)));
  return paths.find((path) => path !== undefined);
}

/**
 * Puts the distribution's binaries into `directory`. They are linked statically, so the environment that they come in is removed.
 * Throws an Error with what the client complained about.
 */
export async function installFromConda(
  client: string,
  distribution: CondaDistribution,
  directory: string,
  { surroundings, signal }: { readonly surroundings: Surroundings; readonly signal: AbortSignal },
): Promise<void> {
  const prefix = join(directory, 'environment');
  const limit = surroundings.limits.download;
  const patience = new Patience(signal, limit, `${client} did not end within ${limit / 60_000} minutes`);
  const words = ['create', '--yes', '--quiet', '--prefix', prefix, '--override-channels', '-c', 'conda-forge'];
  try {
    await promisify(execFile)(client, [...words, distribution.conda], {
      env: surroundings.environment,
      signal: patience.signal,
    });
  } catch (error) {
    patience.signal.throwIfAborted();
    const { stderr, stdout, message } = error as Error & { stderr?: string; stdout?: string };
    const lines = (stderr || stdout || message).split('\n').map((line) => line.trim());
    throw new Error(`${client} failed: ${lines.filter(Boolean).slice(-4).join(' | ')}`);
  } finally {
    patience.end();
  }
  for (const tool of toolNames(distribution)) await copyFile(join(prefix, 'bin', tool), join(directory, tool));
  await rm(prefix, { recursive: true });
}
