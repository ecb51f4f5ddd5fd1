/** Builds a program from a Go module, once. */
import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type BuildOptions, Builds, runGo } from '../build.ts';
import { catalogue, distributionOf, isGo, type ToolName, toolNames } from '../catalogue.ts';
import type { Go } from '../go_compiler.ts';
import { locate, locateInCache } from '../locate.ts';
import { obtainAvailable, obtainGo } from '../obtain.ts';
import type { GoName } from './name.ts';
import { ProgramCache } from './program_cache.ts';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

/** From this version on, Go refuses a module that needs a later one, and names that. */
const GO_VERSION_MIN = '1.21';

export async function fromGo(wanted: GoName, context: InstallContext): Promise<Program> {
  const cache = new ProgramCache('go', context);
  // Two modules may have binaries of one name.
  const hash = createHash('sha256').update(wanted.name).digest('hex').slice(0, 8);
  const key = `${binaryName(wanted)}+${wanted.version}+${hash}`;
  const kept = (await cache.find(key)) ?? (await fromCatalogue(wanted, context));
  if (kept !== undefined) return kept;
  const buildWith = async (version: string) => {
    const go = await obtainGo({ version }, context);
    return cache.add(key, (folder, scratch) => build(go, wanted, { folder, scratch }, context));
  };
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
async function build(
  go: Go,
  wanted: GoName,
  { folder, scratch }: { readonly folder: string; readonly scratch: string },
  { surroundings, signal, onStep }: InstallContext,
): Promise<Program> {
  const options: BuildOptions = {
    // Go fetches no other toolchain unless the user asks for that.
    surroundings: { ...surroundings, environment: { GOTOOLCHAIN: 'local', ...surroundings.environment } },
    signal,
    onStep: (detail) => onStep('building', detail),
  };
  options.onStep('from source, once');
  await writeFile(join(scratch, 'go.mod'), `module gameday/program\n\ngo ${GO_VERSION_MIN}\n`);
  const version = await resolve(go, wanted, scratch, options);
  const name = binaryName(wanted);
  await mkdir(folder);
  const compilation = {
    folder: scratch,
    packages: [wanted.name],
    output: join(folder, name),
    tags: [],
    ldflags: '-s -w',
  };
  await new Builds()
    .compile(go, compilation, options)
    .catch(refusal(scratch, `choose a version that this Go can build, or put ${name} on the PATH and name it so`));
  return { name, version: version.replace(/^v/, ''), source: 'go', folder };
}

/** Adds the package to the module in `scratch`, and returns the version that Go has chosen. */
async function resolve(go: Go, { name, version }: GoName, scratch: string, options: BuildOptions): Promise<string> {
  const run = (...words: string[]) =>
    runGo(go, words, { cwd: scratch }, (line) => options.onStep(`from source, ${line}`), options).catch(
      refusal(
        scratch,
        'check the package, the version and the network: `go list -m -versions MODULE` lists the versions',
      ),
    );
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
