import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import { Builds, moduleOf, openModule } from './build.ts';
import { type CacheLock, fillCache } from './cache.ts';
import {
  allDistributions,
  type CondaDistribution,
  type Distribution,
  distributionOf,
  type GoDistribution,
  hasInstructions,
  isConda,
  isGo,
  isOptional,
  isReleased,
  placeOf,
  type ReleasedDistribution,
  type ToolName,
  variableOf,
} from './catalogue.ts';
import { installFromConda } from './conda.ts';
import { Deadline } from './deadline.ts';
import { chooseGo, type Go, type GoNeed } from './go_compiler.ts';
import { type Attempt, type Flaw, type LocatedTool, locate, locateInCache, probe, type Source } from './locate.ts';
import { installPackage } from './npm_package.ts';
import { type InstallContext, Unobtainable } from './programs/types.ts';
import type { ToolProgress } from './progress.ts';
import { StartFailure } from './start_failure.ts';
import { isSkippedInCi, type Surroundings, siteOf, thisMachine } from './surroundings.ts';

export type { ToolName } from './catalogue.ts';
export type { ToolProgress } from './progress.ts';

export type ObtainedTool = Pick<LocatedTool, 'name' | 'version' | 'path' | 'source'>;

export interface ObtainOptions {
  readonly onProgress?: (line: ToolProgress) => void;
  readonly signal?: AbortSignal;
  readonly surroundings?: Surroundings;
}

export interface ToolFailure {
  readonly tools: readonly ToolName[];
  readonly attempts: readonly Attempt[];
  readonly remedy: string;
}

/** Thrown when a tool cannot be had. The message lists every attempt with its reason, and the remedy. */
export class ToolUnavailableError extends Error {
  override name = 'ToolUnavailableError';
  readonly code = 'TOOL_UNAVAILABLE';
  readonly failures: readonly ToolFailure[];

  constructor(failures: readonly ToolFailure[]) {
    super(failures.map(describe).join('\n'));
    this.failures = failures;
  }
}

/**
 * Makes the named tools available. Each is looked for in the environment (`GAMEDAY_K6` …), on the PATH and in the cache; what
 * is missing is then taken from its official release, from conda-forge or npm, or built from its pinned module, all distributions at once.
 * Throws `ToolUnavailableError`, or the signal's reason when aborted; the cache then holds no partial file.
 */
export async function obtain(
  names: readonly ToolName[],
  options: ObtainOptions = {},
): Promise<Map<ToolName, ObtainedTool>> {
  const { tools, failures } = await obtainAvailable(names, options);
  if (failures.length > 0) throw new ToolUnavailableError(failures);
  return tools;
}

/** Like `obtain`, for a caller that can do without some of the tools. */
export async function obtainAvailable(
  names: readonly ToolName[],
  options: ObtainOptions = {},
): Promise<{ tools: Map<ToolName, ObtainedTool>; failures: ToolFailure[] }> {
  const builds = new Builds();
  const wanted = allDistributions
    .map((distribution) => ({ distribution, tools: names.filter((name) => distributionOf(name) === distribution) }))
    .filter(({ tools }) => tools.length > 0);
  const results = await Promise.allSettled(
    wanted.map(({ distribution, tools }) =>
      obtainDistribution(distribution, tools, installContext(tools.join(' + '), options), builds),
    ),
  );
  options.signal?.throwIfAborted();
  const failures: ToolFailure[] = [];
  const tools = new Map<ToolName, ObtainedTool>();
  for (const result of results) {
    if (result.status === 'rejected') throw result.reason;
    if ('remedy' in result.value) failures.push(result.value);
    else for (const tool of result.value) tools.set(tool.name, tool);
  }
  return { tools, failures };
}

/** Returns what every source of programs needs. @param label what the progress calls the program */
export function installContext(label: string, options: ObtainOptions): InstallContext {
  const { surroundings = thisMachine(), signal = new AbortController().signal, onProgress } = options;
  const micromamba = async () => {
    const { tools, failures } = await obtainAvailable(['micromamba'], options);
    const [failure] = failures;
    if (failure === undefined) return tools.get('micromamba')!.path;
    throw new Unobtainable(`cannot install micromamba: ${failure.attempts.at(-1)?.reason}`, failure.remedy);
  };
  return {
    surroundings,
    signal,
    micromamba,
    onStep: (step, detail, size) => onProgress?.({ label, step, detail, ...size }),
  };
}

/** Returns a Go that is new enough: the user's own, or else that of conda-forge. Throws `Unobtainable`. */
export function obtainGo(need: GoNeed, options: ObtainOptions = {}): Promise<Go> {
  return chooseGo(need, installContext('go', options));
}

/** One way to fill a directory with a distribution. */
interface Way {
  /** As in an `Attempt`. */
  readonly name: string;
  readonly source: Source;
  readonly take: (directory: string) => Promise<void>;
}

/** A request to obtain some of a distribution's tools. */
interface Order extends InstallContext {
  readonly names: readonly ToolName[];
  readonly builds: Builds;
  /** The failed attempts so far. */
  readonly tried: Attempt[];
}

async function obtainDistribution(
  distribution: Distribution,
  wanted: readonly ToolName[],
  context: InstallContext,
  builds: Builds,
): Promise<readonly ObtainedTool[] | ToolFailure> {
  const { surroundings, signal, onStep } = context;
  const locations = await Promise.all(wanted.map((name) => locate(name, surroundings, signal)));
  for (const { reason, hasFailedSelfTest } of locations.flatMap(({ final, attempts }) => (final ? [] : attempts)))
    if (hasFailedSelfTest) onStep('explaining', `${reason}. Gameday uses the tested version ${distribution.version}.`);
  const tools = locations.flatMap(({ tool }) => (tool ? [withoutRange(tool)] : []));
  const names = wanted.filter((_, index) => !locations[index]?.tool);
  const tried = locations.flatMap(({ tool, attempts }) => (tool ? [] : attempts));
  // If an environment variable names a binary that does not work, no other will do.
  const isFinal = locations.some(({ tool, final }) => final && !tool);
  if (names.length > 0 && !isFinal) tools.push(...(await fill(distribution, { ...context, names, builds, tried })));
  if (tools.length < wanted.length) {
    onStep('failed', tried.at(-1)?.reason ?? '');
    return fail(distribution, names, tried);
  }
  onStep('ready', tools.map(({ name, version, source }) => `${name} ${version} (${source})`).join(', '));
  return tools;
}

/** Puts the tools into the cache, by the first way that works. If none does, it returns no tool, and `tried` says why. */
async function fill(distribution: Distribution, order: Order): Promise<ObtainedTool[]> {
  const { names, tried, surroundings, signal, onStep } = order;
  if (isSkippedInCi(distribution, surroundings)) {
    tried.push({ way: 'release', reason: NOT_IN_CI });
    return [];
  }
  const find = async (source: Source = 'cache') => {
    const cached = await Promise.all(names.map((name) => locateInCache(name, distribution, surroundings)));
    return cached.every((tool) => 'path' in tool) ? cached.map((tool) => withoutRange({ ...tool, source })) : undefined;
  };
  const install = async ({ workDirectory, place, clear }: CacheLock) => {
    for (const way of waysTo(distribution, order)) {
      const flaw = await way.take(workDirectory).then(() => verify(distribution, names, workDirectory), flawOf);
      signal.throwIfAborted();
      if (flaw === undefined) {
        await place();
        return (await find(way.source)) ?? [];
      }
      tried.push({ way: way.name, ...flaw });
      await clear();
    }
    return [];
  };
  const onWait = (detail: string) => onStep('waiting', detail);
  return fillCache({ ...distribution, find, install }, surroundings.environment, signal, onWait).catch((error) => {
    signal.throwIfAborted();
    tried.push({ way: 'cache', ...flawOf(error) });
    return [];
  });
}

function* waysTo(distribution: Distribution, order: Order): Iterable<Way> {
  if (isReleased(distribution))
    yield { name: 'release', source: 'release', take: (directory) => download(distribution, order, directory) };
  if (isConda(distribution))
    yield { name: 'conda-forge', source: 'conda-forge', take: (directory) => copyOut(distribution, order, directory) };
  else if (isGo(distribution))
    yield { name: 'go build', source: 'built', take: (directory) => build(distribution, order, directory) };
  else if (!isReleased(distribution))
    yield { name: 'npm', source: 'npm', take: (directory) => fromNpm(distribution, order, directory) };
}

/** The binaries are linked statically, so the environment that they come in is removed. */
async function copyOut({ conda }: CondaDistribution, order: Order, directory: string): Promise<void> {
  const prefix = join(directory, 'environment');
  await installFromConda(conda, prefix, order);
  for (const tool of order.names) await copyFile(join(prefix, 'bin', tool), join(directory, tool));
  await rm(prefix, { recursive: true });
}

async function fromNpm({ name }: Distribution, order: Order, directory: string): Promise<void> {
  const { environment, platform, limits } = order.surroundings;
  const complaint = `npm did not finish within ${limits.download / 60_000} minutes`;
  using deadline = new Deadline(order.signal, limits.download, complaint);
  const onStep = (detail: string) => order.onStep('installing', detail);
  await installPackage(name, directory, { environment, platform, signal: deadline.signal, onStep });
}

async function download(distribution: ReleasedDistribution, order: Order, directory: string): Promise<void> {
  const { names, surroundings, signal, onStep } = order;
  if (isOptional(distribution))
    onStep('explaining', `downloading a few hundred MB, once. To skip it, set ${variableOf(names[0]!)}=off.`);
  // Its libraries take a tenth of a second to load, and most commands find every tool in the cache.
  const { fetchRelease } = await import('./release.ts');
  await fetchRelease(distribution, directory, {
    surroundings,
    signal,
    onBytes: (file, bytes, totalBytes) => onStep('downloading', file, { bytes, totalBytes }),
  });
}

async function build(distribution: GoDistribution, order: Order, directory: string): Promise<void> {
  const { names, tried, builds, onStep } = order;
  const module = await openModule(moduleOf(distribution), order);
  const cause = `the download failed (${tried.at(-1)?.reason})`;
  const ways = 'set HTTPS_PROXY or GAMEDAY_MIRROR, or put it on the PATH';
  onStep('explaining', `${cause}, so it is built from source, once. To avoid that, ${ways}.`);
  const binaries = Object.fromEntries(names.map((name) => [name, distribution.tools[name]!.goPackage]));
  await builds.build(module, { ...distribution.build, binaries, directory });
}

/** The reason why what a way has brought is not the pinned version; undefined if it is. */
async function verify(
  distribution: Distribution,
  names: readonly ToolName[],
  directory: string,
): Promise<Flaw | undefined> {
  for (const tool of names) {
    const result = await probe(distribution, tool, join(directory, placeOf(distribution, tool)));
    if ('reason' in result) return result;
    if (!satisfies(result.version, distribution.version))
      return { reason: `${tool} is version ${result.version}, expected ${distribution.version}` };
  }
  return undefined;
}

function withoutRange({ name, version, path, source }: LocatedTool): ObtainedTool {
  return { name, version, path, source };
}

function flawOf(error: Error): Flaw {
  return { reason: error.message, ...(error instanceof StartFailure && { remedy: error.remedy }) };
}

const NOT_IN_CI = 'it is not downloaded when the CI variable is set';

function fail(distribution: Distribution, tools: readonly ToolName[], attempts: readonly Attempt[]): ToolFailure {
  const variables = tools.map(variableOf).join(', ');
  const isFolder = tools.some((tool) => distribution.tools[tool]?.folder);
  const own = `set ${variables} to ${isFolder ? 'the folder' : 'a binary'} of version ${distribution.accepts}`;
  const wasTried = attempts.some(({ way }) => ['release', 'conda-forge', 'go build', 'npm'].includes(way));
  let remedy = `${accessTo(distribution)}, or ${own}`;
  const toStart = attempts.findLast((attempt) => attempt.remedy !== undefined)?.remedy;
  if (toStart !== undefined) remedy = `${toStart}, or ${own} that runs here`;
  else if (attempts.some(({ reason }) => reason === NOT_IN_CI)) remedy = `install it, or unset CI, or ${own}`;
  else if (!wasTried && attempts.some(({ hasFailedSelfTest }) => hasFailedSelfTest))
    remedy = `unset ${variables}, and Gameday uses the tested version ${distribution.version}`;
  else if (!wasTried && attempts.some(({ way }) => way.startsWith('GAMEDAY_')))
    remedy = `correct or unset ${variables}`;
  return { tools, attempts, remedy };
}

/** Returns advice on the access or the programs that the user must provide to obtain a distribution. */
function accessTo(distribution: Distribution): string {
  const { url, mirrorVariable } = siteOf(distribution);
  const site = `give access to ${new URL(url).host} (HTTPS_PROXY, or ${mirrorVariable}=<base URL that mirrors ${url}>)`;
  if (isConda(distribution)) {
    return `install ${distribution.name} (${distribution.instructions}), or ${site}, or put micromamba, mamba or conda on the PATH`;
  }
  if (hasInstructions(distribution)) return `install ${distribution.name} (${distribution.instructions}), or ${site}`;
  if (!isGo(distribution)) return 'give npm access to its registry (HTTPS_PROXY, or "npm config set registry <URL>")';
  return `${site}, or install Go (https://go.dev/dl) or micromamba`;
}

function describe({ tools, attempts, remedy }: ToolFailure): string {
  const width = Math.max(...attempts.map(({ way }) => way.length));
  const lines = attempts.map(({ way, reason }) => `  ${way.padEnd(width)}  ${reason}`);
  return [`cannot install ${tools.join(' and ')}:`, ...lines, `What to do: ${remedy}.`].join('\n');
}
