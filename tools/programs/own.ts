/** Builds Gameday's own programs in Go, which run next to containers or nodes, once for each version of their source. */
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { Builds } from '../build.ts';
import { findOnPath } from '../locate.ts';
import { fromConda } from './conda.ts';
import { ProgramCache } from './program_cache.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

export interface OwnProgram {
  /** The name of the binary. */
  readonly name: string;
  /** The folder of its source, under `tools/`. */
  readonly folder: string;
  /** What an error calls it. */
  readonly text: string;
}

export const LINK_FILTER: OwnProgram = {
  name: 'link-filter',
  folder: 'link_filter',
  text: 'the filter that drops and delays packets',
};
export const PORT_REDIRECT: OwnProgram = {
  name: 'port-redirect',
  folder: 'port_redirect',
  text: 'the program that redirects published ports',
};
export const CALL_WATCHER: OwnProgram = {
  name: 'call-watcher',
  folder: 'call_watcher',
  text: 'the watcher that stops a node at a call',
};

/** The package of conda-forge that has Go without a C compiler. */
const CONDA_GO = { from: 'conda', name: 'go-nocgo', version: '1' } as const;

/** Go's names of the architectures that Node names otherwise. */
const GO_ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386', ppc64: 'ppc64le' };

/** @param wanted the architecture of the Linux that runs it, as Go and Docker name it (`amd64`); this machine's if undefined */
export async function buildOwn(
  { name, folder: own }: OwnProgram,
  wanted: string | undefined,
  context: InstallContext,
): Promise<Program> {
  const source = join(import.meta.dirname, '..', own);
  const architecture = wanted ?? GO_ARCHITECTURES[process.arch] ?? process.arch;
  const files = (await readdir(source)).sort();
  const texts = await Promise.all(files.map((file) => readFile(join(source, file), 'utf8')));
  const version = createHash('sha256').update(texts.join('')).digest('hex').slice(0, 8);
  const key = `${name}+${version}+${architecture}`;
  const cache = new ProgramCache('go', context);
  const kept = await cache.find(key);
  if (kept !== undefined) return kept;
  const go = await obtainGo(context);
  return cache.add(key, async (folder) => {
    const { surroundings, signal, onStep } = context;
    const environment = { ...surroundings.environment, GOOS: 'linux', GOARCH: architecture };
    const output = join(folder, name);
    await mkdir(folder);
    await new Builds()
      .compile(
        go,
        { folder: source, packages: ['.'], output, tags: [], ldflags: '-s -w' },
        { surroundings: { ...surroundings, environment }, signal, onStep: (detail) => onStep('building', detail) },
      )
      .catch((error: unknown) => {
        throw new Unobtainable(messageOf(error), 'put Go 1.21 or later first on the PATH (https://go.dev/dl)');
      });
    return { name, version, source: 'go', folder };
  });
}

/** Returns the Go on the PATH, or else that of conda-forge. The programs need only Go's standard library. */
async function obtainGo(context: InstallContext): Promise<string> {
  const installed = await findOnPath('go', context.surroundings);
  if (installed !== undefined) return installed;
  const { folder } = await fromConda(CONDA_GO, context).catch((error: unknown) => {
    if (!(error instanceof Unobtainable)) throw error;
    const reason = `there is no go on the PATH, and none came from conda-forge: ${error.message}`;
    throw new Unobtainable(reason, 'install Go (https://go.dev/dl)');
  });
  return join(folder, 'go');
}
