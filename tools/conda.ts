/** Takes programs from conda-forge, with a client of conda. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { variableOf } from './catalogue.ts';
import { runClient } from './client.ts';
import { Deadline } from './deadline.ts';
import { findOnPath } from './locate.ts';
import { cacheDirectory } from './places.ts';
import type { CondaName } from './programs/name.ts';
import { type InstallContext, type Program, Unobtainable } from './programs/types.ts';
import { cachedProgram } from './receipts.ts';
import type { Surroundings } from './surroundings.ts';

/** The clients of conda, the quickest first. All take the same arguments. */
const CLIENTS = ['micromamba', 'mamba', 'conda'];
const STEP_INTERVAL_MS = 1000;

/** Returns the user's client on the PATH, or undefined if there is none, or if `GAMEDAY_MICROMAMBA` names another. */
export async function findConda(surroundings: Surroundings): Promise<string | undefined> {
  if (surroundings.environment[variableOf('micromamba')]) return undefined;
  const paths = await Promise.all(CLIENTS.map((client) => findOnPath(client, surroundings)));
  return paths.find((path) => path !== undefined);
}

/** A micromamba that is not on the PATH keeps its packages and its index in Gameday's cache, and not in the user's home. */
function ownRoot({ environment }: Surroundings): Record<string, string> {
  const root = join(cacheDirectory(environment), 'micromamba', 'root');
  return { MAMBA_ROOT_PREFIX: root, XDG_CACHE_HOME: join(root, 'cache'), CONDA_PKGS_DIRS: join(root, 'pkgs') };
}

/**
 * Installs a package with all that it needs at `prefix`, from where it cannot be moved. Throws `Unobtainable`.
 * @param wanted the package and its versions, as conda writes them
 */
export async function installFromConda(wanted: string, prefix: string, context: InstallContext): Promise<void> {
  const { surroundings, signal, onStep } = context;
  const users = await findConda(surroundings);
  const client = users ?? (await context.micromamba());
  const environment = { ...surroundings.environment, ...(users === undefined && ownRoot(surroundings)) };
  const limit = surroundings.limits.download;
  using deadline = new Deadline(signal, limit, `${client} did not finish within ${limit / 60_000} minutes`);
  const startedAt = Date.now();
  const seconds = () => Math.round((Date.now() - startedAt) / 1000);
  const show = () => onStep('installing', `from conda-forge with ${basename(client)}, once (${seconds()} s)`);
  show();
  const timer = setInterval(show, STEP_INTERVAL_MS);
  try {
    // With `--quiet`, micromamba would not say why it failed.
    const words = ['create', '--yes', '--prefix', prefix, '--override-channels', '-c', 'conda-forge', wanted];
    const { code, output, errors } = await runClient(client, words, { environment, signal: deadline.signal });
    const complaints = (errors.length > 0 ? errors : output).slice(-4);
    if (code !== 0) throw new Error(`${client} failed: ${complaints.join(' | ') || 'it gave no reason'}`);
  } catch (error) {
    const search = `${client} search --override-channels -c conda-forge ${wanted.split('=')[0]}`;
    throw new Unobtainable(
      (error as Error).message,
      `check the name, the version and the network: \`${search}\` lists the versions`,
    );
  } finally {
    clearInterval(timer);
  }
}

/** Obtains a package with its environment. Throws `Unobtainable`. */
export function fromConda({ name, version }: Omit<CondaName, 'from'>, context: InstallContext): Promise<Program> {
  return cachedProgram(`conda/${name}+${version ?? 'any'}`, context, async (prefix) => {
    // For conda, `=16.1` matches 16.1 and 16.1.2, but not 16.10.
    await installFromConda(version === undefined ? name : `${name}=${version}`, prefix, context);
    return installed(name, prefix);
  });
}

/** Reads the version from the environment's own records, whose files are called NAME-VERSION-BUILD.json. */
async function installed(name: string, prefix: string): Promise<Program> {
  const records = join(prefix, 'conda-meta');
  const files = await readdir(records).catch((): string[] => []);
  const file = files.find((each) => each.replace(/-[^-]+-[^-]+\.json$/, '') === name);
  const folder = join(prefix, 'bin');
  const binaries = await readdir(folder).catch((): string[] => []);
  if (file === undefined || binaries.length === 0)
    throw new Unobtainable(`the package ${name} contains no program`, 'name the package that has the binaries');
  const { version } = JSON.parse(await readFile(join(records, file), 'utf8')) as { readonly version: string };
  return { name, version, source: 'conda-forge', folder };
}
