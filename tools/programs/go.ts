/** Finds the Go module behind a name in a manifest's `programs`. `build.ts` builds it. */
import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Builds, type GoModule, openModule, runGo } from '../build.ts';
import { catalogue, distributionOf, isGo, type ToolName, toolNames } from '../catalogue.ts';
import { locate, locateInCache } from '../locate.ts';
import { obtainAvailable } from '../obtain.ts';
import { cachedProgram, findProgram } from '../receipts.ts';
import type { GoName } from './name.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

/** From this version on, Go refuses a module that needs a later one, and names that. */
const GO_VERSION_MIN = '1.21';

export async function fromGo(wanted: GoName, context: InstallContext): Promise<Program> {
  // Two modules may have binaries of one name.
  const hash = createHash('sha256').update(wanted.name).digest('hex').slice(0, 8);
  const key = `go/${binaryName(wanted)}+${wanted.version}+${hash}` as const;
  const kept = (await findProgram(key, context.surroundings)) ?? (await fromCatalogue(wanted, context));
  if (kept !== undefined) return kept;
  const buildWith = (goVersion: string) =>
    cachedProgram(key, context, async (folder, scratch) => {
      await writeFile(join(scratch, 'go.mod'), `module gameday/program\n\ngo ${goVersion}\n`);
      // Go fetches no other toolchain unless the user asks for that.
      const { GOTOOLCHAIN = 'local' } = context.surroundings.environment;
      return build(wanted, await openModule(scratch, context, { GOTOOLCHAIN }), folder);
    });
  return buildWith(GO_VERSION_MIN).catch((error: Error) => {
    const needed = /requires go >= (\d+(?:\.\d+)+)/.exec(error.message)?.[1];
    if (needed === undefined) throw error;
    return buildWith(needed);
  });
}

/** The binary has its name in the catalogue, such as `etcd`, or else the name that `go install` would give it. */
export function binaryName({ name }: GoName): string {
  const withoutMajor = name.replace(/\/v\d+$/, '');
  return findTool(name) ?? withoutMajor.slice(withoutMajor.lastIndexOf('/') + 1);
}

function findTool(goPackage: string): ToolName | undefined {
  return catalogue
    .filter(isGo)
    .flatMap((distribution) =>
      toolNames(distribution).filter((tool) => distribution.tools[tool]?.goPackage === goPackage),
    )
    .at(0);
}

/** Obtains the version that the catalogue pins in the same way as Gameday's own tools, usually as a download. */
async function fromCatalogue(
  wanted: GoName,
  { surroundings, signal, onStep }: InstallContext,
): Promise<Program | undefined> {
  const name = findTool(wanted.name);
  if (name === undefined) return undefined;
  const distribution = distributionOf(name);
  const { version } = distribution;
  if (wanted.version !== `v${version}`) return undefined;
  // A binary on the PATH would satisfy the catalogue whatever its version, so only the cache counts here.
  if ((await locate(name, surroundings)).tool === undefined)
    await obtainAvailable([name], {
      surroundings,
      signal,
      onProgress: ({ step, detail }) => step === 'ready' || step === 'failed' || onStep(step, detail),
    });
  const cached = await locateInCache(name, distribution, surroundings);
  if ('reason' in cached || cached.version !== version) return undefined;
  return { name, version, source: 'go', folder: dirname(cached.path) };
}

/** Builds the package as a dependency of an empty module, since `go install` refuses a module with `replace` directives. */
async function build(wanted: GoName, module: GoModule, folder: string): Promise<Program> {
  module.onStep('building', 'from source, once');
  const version = await resolve(wanted, module);
  const name = binaryName(wanted);
  await new Builds()
    .build(module, { binaries: { [name]: wanted.name }, directory: folder })
    .catch(
      refusal(
        module.folder,
        `choose a version that this Go can build, or put ${name} on the PATH and list it by that name`,
      ),
    );
  return { name, version: version.replace(/^v/, ''), source: 'go', folder };
}

/** Adds the package to the module, and returns the version that Go has chosen. */
async function resolve({ name, version }: GoName, module: GoModule): Promise<string> {
  const remedy = 'check the package, the version and the network: `go list -m -versions MODULE` lists the versions';
  const run = (...words: string[]) => runGo(module, words).catch(refusal(module.folder, remedy));
  await run('get', `${name}@${version}`);
  const [line = ''] = await run('list', '-f', '{{.Name}} {{.Module.Version}}', name);
  const [packageName, chosen = version] = line.split(' ');
  if (packageName !== 'main')
    throw new Unobtainable(`${name} is a library`, `name the package with the program, such as ${name}/cmd/NAME`);
  return chosen;
}

/** Rethrows Go's error with a remedy, and without the temporary folder, which means nothing to the user. */
function refusal(scratch: string, remedy: string): (error: Error) => never {
  return ({ message }) => {
    throw new Unobtainable(message.replace(` in ${scratch}`, ''), remedy);
  };
}
