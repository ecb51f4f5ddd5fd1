/** Builds Gameday's own programs in Go, which run next to containers or nodes, once for each version of their source. */
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Builds, openModule } from '../build.ts';
import { findGo, needOfModule } from '../go_compiler.ts';
import { cachedProgram, findProgram } from '../receipts.ts';
import { thisMachine } from '../surroundings.ts';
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
  text: 'the program that filters and relays network traffic',
};
export const CALL_WATCHER: OwnProgram = {
  name: 'call-watcher',
  folder: 'call_watcher',
  text: 'the watcher that stops a node at a system call',
};

/** Go's names of the architectures that Node names otherwise. */
const GO_ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386', ppc64: 'ppc64le' };

/** @param wanted the architecture of the Linux that runs it, as Go and Docker name it (`amd64`); this machine's if undefined */
export async function buildOwn(own: OwnProgram, wanted: string | undefined, context: InstallContext): Promise<Program> {
  const { name } = own;
  const { source, architecture, version, key } = await identify(own, wanted);
  return cachedProgram(key, context, async (folder) => {
    const module = await openModule(source, context, { GOOS: 'linux', GOARCH: architecture });
    await new Builds().build(module, { binaries: { [name]: '.' }, directory: folder }).catch((error: Error) => {
      const remedy = `check the settings that \`${module.go.path} env\` shows, or install Go again (https://go.dev/dl)`;
      throw new Unobtainable(error.message, remedy);
    });
    return { name, version, source: 'go', folder };
  });
}

/** Whether the program can be had without a download: it is in the cache, or the Go on the PATH builds it. */
export async function isAtHand(own: OwnProgram, signal: AbortSignal): Promise<boolean> {
  const context = { surroundings: thisMachine(), signal };
  const { source, key } = await identify(own, undefined);
  if (await findProgram(key, context.surroundings)) return true;
  // Asked in the module's folder, an older Go would download a toolchain.
  const { version } = needOfModule(source);
  return typeof (await findGo({ version }, context)) !== 'string';
}

async function identify({ name, folder }: OwnProgram, wanted: string | undefined) {
  const source = join(import.meta.dirname, '..', folder);
  const architecture = wanted ?? GO_ARCHITECTURES[process.arch] ?? process.arch;
  const files = (await readdir(source)).sort();
  const texts = await Promise.all(files.map((file) => readFile(join(source, file), 'utf8')));
  const version = createHash('sha256').update(texts.join('')).digest('hex').slice(0, 8);
  return { source, architecture, version, key: `go/${name}+${version}+${architecture}` as const };
}
