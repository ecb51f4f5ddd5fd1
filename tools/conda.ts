/** Takes programs from conda-forge, with a client of conda. */
import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type CondaDistribution, toolNames, variableOf } from './catalogue.ts';
import { runClient } from './client.ts';
import { Deadline } from './deadline.ts';
import { findOnPath } from './locate.ts';
import { cacheDirectory } from './places.mjs';
import type { Surroundings } from './surroundings.ts';

/** The clients of conda, the quickest first. All take the same arguments. */
const CLIENTS = ['micromamba', 'mamba', 'conda'];

export interface CondaClient {
  readonly path: string;
  /** Variables that are added to the user's. */
  readonly variables: Readonly<Record<string, string>>;
}

interface CondaOptions {
  readonly surroundings: Surroundings;
  readonly signal: AbortSignal;
}

/** Returns the user's client on the PATH, or undefined if there is none, or if `GAMEDAY_MICROMAMBA` names another. */
export async function findConda(surroundings: Surroundings): Promise<string | undefined> {
  if (surroundings.environment[variableOf('micromamba')]) return undefined;
  const paths = await Promise.all(CLIENTS.map((client) => findOnPath(client, surroundings)));
  return paths.find((path) => path !== undefined);
}

/** A micromamba that is not on the PATH keeps its packages and its index in Gameday's cache, and not in the user's home. */
export function micromambaClient({ path }: { readonly path: string }, { environment }: Surroundings): CondaClient {
  const root = join(cacheDirectory(environment), 'micromamba', 'root');
  return {
    path,
    variables: { MAMBA_ROOT_PREFIX: root, XDG_CACHE_HOME: join(root, 'cache'), CONDA_PKGS_DIRS: join(root, 'pkgs') },
  };
}

/**
 * Installs a package with all that it needs at `prefix`, from where it cannot be moved. Throws an Error with what the client
 * complained about.
 * @param wanted the package and its versions, as conda writes them
 */
export async function createEnvironment(
  { path: client, variables }: CondaClient,
  wanted: string,
  prefix: string,
  { surroundings, signal }: CondaOptions,
): Promise<void> {
  const limit = surroundings.limits.download;
  using deadline = new Deadline(signal, limit, `${client} did not end within ${limit / 60_000} minutes`);
  // With `--quiet`, micromamba would not say why it failed.
  const words = ['create', '--yes', '--prefix', prefix, '--override-channels', '-c', 'conda-forge', wanted];
  const options = { environment: { ...surroundings.environment, ...variables }, signal: deadline.signal };
  const { code, output, errors } = await runClient(client, words, options);
  if (code === 0) return;
  const complaints = (errors.length > 0 ? errors : output).slice(-4);
  throw new Error(`${client} failed: ${complaints.join(' | ') || 'it gave no reason'}`);
}

/** Puts the distribution's binaries into `directory`. They are linked statically, so the environment that they come in is removed. */
export async function installFromConda(
  client: CondaClient,
  distribution: CondaDistribution,
  directory: string,
  options: CondaOptions,
): Promise<void> {
  const prefix = join(directory, 'environment');
  await createEnvironment(client, distribution.conda, prefix, options);
  for (const tool of toolNames(distribution)) await copyFile(join(prefix, 'bin', tool), join(directory, tool));
  await rm(prefix, { recursive: true });
}
