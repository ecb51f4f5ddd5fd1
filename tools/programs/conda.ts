/** Installs a program from conda-forge, with the whole environment that it needs. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type CondaClient, createEnvironment } from '../conda.ts';
import type { CondaName } from './name.ts';
import { ProgramCache } from './program_cache.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

const STEP_INTERVAL_MS = 1000;

/** @param obtainClient is called only if the package is not in the cache */
export async function fromConda(
  wanted: CondaName,
  context: InstallContext,
  obtainClient: () => Promise<CondaClient>,
): Promise<Program> {
  const cache = new ProgramCache('conda', context);
  const key = `${wanted.name}+${wanted.version ?? 'any'}`;
  const kept = await cache.find(key);
  if (kept !== undefined) return kept;
  const client = await obtainClient();
  return cache.add(key, async (prefix) => {
    await install(client, wanted, prefix, context);
    return installed(wanted.name, prefix);
  });
}

async function install(
  client: CondaClient,
  { name, version }: CondaName,
  prefix: string,
  context: InstallContext,
): Promise<void> {
  const startedAt = Date.now();
  const show = () => {
    const seconds = Math.round((Date.now() - startedAt) / 1000);
    context.onStep('installing', `from conda-forge with ${basename(client.path)}, once (${seconds} s)`);
  };
  show();
  const timer = setInterval(show, STEP_INTERVAL_MS);
  try {
    // For conda, `=16.1` matches 16.1 and 16.1.2, but not 16.10.
    await createEnvironment(client, version === undefined ? name : `${name}=${version}`, prefix, context);
  } catch (error) {
    const search = `${client.path} search --override-channels -c conda-forge ${name}`;
    throw new Unobtainable(
      (error as Error).message,
      `check the name, the version and the network: \`${search}\` lists the versions`,
    );
  } finally {
    clearInterval(timer);
  }
}

/** Reads the version from the environment's own records, whose files are called NAME-VERSION-BUILD.json. */
async function installed(name: string, prefix: string): Promise<Program> {
  const records = join(prefix, 'conda-meta');
  const files = await readdir(records).catch((): string[] => []);
  const file = files.find((each) => each.replace(/-[^-]+-[^-]+\.json$/, '') === name);
  const folder = join(prefix, 'bin');
  const binaries = await readdir(folder).catch((): string[] => []);
  if (file === undefined || binaries.length === 0)
    throw new Unobtainable(`the package ${name} brought no program`, 'name the package that has the binaries');
  const { version } = JSON.parse(await readFile(join(records, file), 'utf8')) as { readonly version: string };
  return { name, version, source: 'conda-forge', folder };
}
