import { join } from 'node:path';
import satisfies from 'semver/functions/satisfies.js';
import { Builds, moduleOf } from './build.ts';
import { lockCache } from './cache.mjs';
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
import { type CondaClient, findConda, installFromConda, micromambaClient } from './conda.ts';
import { Deadline } from './deadline.ts';
import { chooseGo, type Go, type GoNeed, needOfModule } from './go_compiler.ts';
import {
  type Attempt,
  type Flaw,
  type LocatedTool,
  type Location,
  locate,
  locateInCache,
  probe,
  type Source,
} from './locate.ts';
import { installPackage } from './npm_package.mjs';
import { cacheDirectory } from './places.mjs';
import { fromConda } from './programs/conda.ts';
import type { CondaName } from './programs/name.ts';
import { type InstallContext, type Program, Unobtainable } from './programs/types.ts';
import type { ToolProgress } from './progress.ts';
import { StartFailure } from './start_failure.mjs';
import { isSkippedInCi, type Surroundings, siteOf, thisMachine } from './surroundings.ts';

export type { ToolName } from './catalogue.ts';
export type { ToolProgress } from './progress.ts';
export { type SurveyRow, survey } from './survey.ts';

export interface ObtainedTool {
  readonly name: ToolName;
  readonly version: string;
  readonly path: string;
  readonly source: Source;
}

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
  const obtainer = new Obtainer(
    options.surroundings ?? thisMachine(),
    options.signal ?? new AbortController().signal,
    options.onProgress ?? (() => {}),
  );
  const wanted = allDistributions
    .map((distribution) => ({ distribution, tools: names.filter((name) => distributionOf(name) === distribution) }))
    .filter(({ tools }) => tools.length > 0);
  const results = await Promise.allSettled(
    wanted.map(({ distribution, tools }) => obtainer.obtain(distribution, tools)),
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

/** A client of conda: the user's own, or else the micromamba that Gameday obtains. */
export async function obtainConda(options: ObtainOptions): Promise<CondaClient | ToolFailure> {
  const { surroundings = thisMachine() } = options;
  const own = await findConda(surroundings);
  if (own !== undefined) return { path: own, variables: {} };
  const { tools, failures } = await obtainAvailable(['micromamba'], options);
  return failures[0] ?? micromambaClient(tools.get('micromamba')!, surroundings);
}

/** Obtains a package of conda-forge with its environment. Throws `Unobtainable`. */
export function obtainCondaPackage(wanted: CondaName, context: InstallContext): Promise<Program> {
  return fromConda(wanted, context, async () => {
    const onProgress = ({ step, detail }: ToolProgress) => step === 'downloading' && context.onStep(step, detail);
    const client = await obtainConda({ ...context, onProgress });
    if ('remedy' in client) throw new Unobtainable(whyNoConda(client), client.remedy);
    return client;
  });
}

/** Returns a Go that is new enough: the user's own, or else that of conda-forge. Throws `Unobtainable`. */
export function obtainGo(need: GoNeed, options: Partial<InstallContext> = {}): Promise<Go> {
  const { surroundings = thisMachine(), signal = new AbortController().signal } = options;
  const context: InstallContext = {
    surroundings,
    signal,
    onStep: (step, detail) => options.onStep?.(step, step === 'installing' ? `Go ${detail}` : detail),
  };
  // This package brings no C compiler.
  return chooseGo(need, context, (version) =>
    obtainCondaPackage({ from: 'conda', name: 'go-nocgo', version }, context),
  );
}

function whyNoConda({ attempts }: ToolFailure): string {
  return `micromamba cannot be had: ${attempts.at(-1)?.reason}`;
}

type Outcome = readonly ObtainedTool[] | ToolFailure;

/** One way to fill a directory with a distribution. */
interface Way {
  /** As in an `Attempt`. */
  readonly name: string;
  readonly source: Source;
  readonly take: (directory: string) => Promise<void>;
}

/** A request to obtain some of a distribution's tools. */
interface Order<D extends Distribution = Distribution> {
  readonly distribution: D;
  readonly names: readonly ToolName[];
  readonly label: string;
  /** The failed attempts so far. */
  readonly tried: Attempt[];
}

class Obtainer {
  readonly #surroundings: Surroundings;
  readonly #signal: AbortSignal;
  readonly #onProgress: (line: ToolProgress) => void;
  readonly #builds = new Builds();

  constructor(surroundings: Surroundings, signal: AbortSignal, onProgress: (line: ToolProgress) => void) {
    this.#surroundings = surroundings;
    this.#signal = signal;
    this.#onProgress = onProgress;
  }

  async obtain(distribution: Distribution, names: readonly ToolName[]): Promise<Outcome> {
    const label = names.join(' + ');
    const locations = await Promise.all(names.map((name) => locate(name, this.#surroundings, this.#signal)));
    this.#explainSelfTests(label, distribution, locations);
    const found = locations.flatMap(({ tool }) => (tool ? [withoutRange(tool)] : []));
    const missing = names.filter((_, index) => !locations[index]?.tool);
    const tried = locations.filter(({ tool }) => !tool).flatMap((location) => location.attempts);
    const outcome = this.#isFinal(locations)
      ? fail(distribution, missing, tried)
      : missing.length > 0
        ? await this.#fill({ distribution, names: missing, label, tried })
        : [];
    if ('remedy' in outcome) {
      this.#onProgress({ label, step: 'failed', detail: outcome.attempts.at(-1)?.reason ?? '' });
      return outcome;
    }
    const tools = [...found, ...outcome];
    const detail = tools.map(({ name, version, source }) => `${name} ${version} (${source})`).join(', ');
    this.#onProgress({ label, step: 'ready', detail });
    return tools;
  }

  #explainSelfTests(label: string, { version }: Distribution, locations: readonly Location[]): void {
    const attempts = locations.filter(({ final }) => !final).flatMap((location) => location.attempts);
    for (const { reason } of attempts.filter(({ hasFailedSelfTest }) => hasFailedSelfTest))
      this.#onProgress({
        label,
        step: 'explaining',
        detail: `${reason}. Gameday takes the tested version ${version}.`,
      });
  }

  /** An environment variable names a binary that does not work: asked for, so nothing else will do. */
  #isFinal(locations: readonly Location[]): boolean {
    return locations.some(({ tool, final }) => final && !tool);
  }

  /** Puts what is missing into the cache, by the first way that works. */
  async #fill(order: Order): Promise<Outcome> {
    const { distribution, names, label, tried } = order;
    if (isSkippedInCi(distribution, this.#surroundings))
      return fail(distribution, names, [...tried, { way: 'release', reason: NOT_IN_CI }]);
    try {
      const detail = 'another run is obtaining it';
      await using lock = await lockCache(distribution, this.#surroundings.environment, this.#signal, () =>
        this.#onProgress({ label, step: 'waiting', detail }),
      );
      const meanwhile = await this.#fromCache(distribution, names);
      if (meanwhile) return meanwhile;
      await lock.assertExecutable();
      for (const way of this.#waysTo(order)) {
        const flaw = await way.take(lock.workDirectory).then(() => this.#verify(order, lock.workDirectory), flawOf);
        this.#signal.throwIfAborted();
        if (flaw === undefined) {
          await lock.place();
          return (await this.#fromCache(distribution, names, way.source)) ?? fail(distribution, names, tried);
        }
        tried.push({ way: way.name, ...flaw });
        await lock.clear();
      }
    } catch (error) {
      this.#signal.throwIfAborted();
      const directory = cacheDirectory(this.#surroundings.environment);
      if (error instanceof StartFailure) tried.push({ way: 'cache', ...flawOf(error) });
      else tried.push({ way: 'cache', reason: `${UNWRITABLE} ${directory}: ${(error as Error).message}` });
    }
    return fail(distribution, names, tried);
  }

  #waysTo(order: Order): Way[] {
    const { distribution } = order;
    const ways: Way[] = [];
    if (isReleased(distribution)) {
      const take = (directory: string) => this.#release({ ...order, distribution }, directory);
      ways.push({ name: 'release', source: 'release', take });
    }
    if (isConda(distribution)) {
      const take = (directory: string) => this.#conda({ ...order, distribution }, directory);
      ways.push({ name: 'conda-forge', source: 'conda-forge', take });
    } else if (isGo(distribution)) {
      const take = (directory: string) => this.#build({ ...order, distribution }, directory);
      ways.push({ name: 'go build', source: 'built', take });
    } else if (!isReleased(distribution)) {
      ways.push({ name: 'npm', source: 'npm', take: (directory) => this.#install(order, directory) });
    }
    return ways;
  }

  async #conda({ distribution, label }: Order<CondaDistribution>, directory: string): Promise<void> {
    const client = await obtainConda({
      surroundings: this.#surroundings,
      signal: this.#signal,
      onProgress: this.#onProgress,
    });
    if ('remedy' in client) throw new Error(whyNoConda(client));
    this.#onProgress({ label, step: 'installing', detail: `from conda-forge with ${client.path}` });
    await installFromConda(client, distribution, directory, { surroundings: this.#surroundings, signal: this.#signal });
  }

  async #install({ distribution, label }: Order, directory: string): Promise<void> {
    const { environment, platform, limits } = this.#surroundings;
    const complaint = `npm did not end within ${limits.download / 60_000} minutes`;
    using deadline = new Deadline(this.#signal, limits.download, complaint);
    const onStep = (detail: string) => this.#onProgress({ label, step: 'installing', detail });
    await installPackage(distribution.name, directory, { environment, platform, signal: deadline.signal, onStep });
  }

  async #release({ distribution, names, label }: Order<ReleasedDistribution>, directory: string): Promise<void> {
    if (isOptional(distribution)) {
      const detail = `downloading some hundred MB, once. To do without it, set ${variableOf(names[0]!)}=off.`;
      this.#onProgress({ label, step: 'explaining', detail });
    }
    // Its libraries take a tenth of a second to load, and most commands find every tool in the cache.
    const { fetchRelease } = await import('./release.ts');
    await fetchRelease(distribution, directory, {
      surroundings: this.#surroundings,
      signal: this.#signal,
      onBytes: (file, bytes, totalBytes) =>
        this.#onProgress({ label, step: 'downloading', detail: file, bytes, totalBytes }),
    });
  }

  async #build({ distribution, names, label, tried }: Order<GoDistribution>, directory: string): Promise<void> {
    const surroundings = this.#surroundings;
    const go = await obtainGo(needOfModule(moduleOf(distribution)), {
      surroundings,
      signal: this.#signal,
      onStep: (step, detail) => this.#onProgress({ label, step, detail }),
    });
    const [cause, ways] = isReleased(distribution)
      ? [`the download failed (${tried.at(-1)?.reason})`, 'set HTTPS_PROXY or GAMEDAY_MIRROR, or put it on the PATH']
      : [`no version ${distribution.accepts} is on the PATH`, 'put it there'];
    const why = `${cause}, so it is built from source, once`;
    const faster = `To avoid that, ${ways}.`;
    this.#onProgress({ label, step: 'explaining', detail: `${why}. ${faster}` });
    const onStep = (detail: string) => this.#onProgress({ label, step: 'building', detail });
    await this.#builds.build(go, distribution, names, directory, { surroundings, signal: this.#signal, onStep });
  }

  /** The reason why what a way has brought is not the pinned version; undefined if it is. */
  async #verify({ distribution, names }: Order, directory: string): Promise<Flaw | undefined> {
    for (const tool of names) {
      const result = await probe(distribution, tool, join(directory, placeOf(distribution, tool)));
      if ('reason' in result) return result;
      if (!satisfies(result.version, distribution.version))
        return { reason: `${tool} is version ${result.version}, expected ${distribution.version}` };
    }
    return undefined;
  }

  async #fromCache(
    distribution: Distribution,
    names: readonly ToolName[],
    source: Source = 'cache',
  ): Promise<ObtainedTool[] | undefined> {
    const tools: ObtainedTool[] = [];
    for (const name of names) {
      const cached = await locateInCache(name, distribution, this.#surroundings);
      if ('reason' in cached) return undefined;
      tools.push({ ...withoutRange(cached), source });
    }
    return tools;
  }
}

function withoutRange({ name, version, path, source }: LocatedTool): ObtainedTool {
  return { name, version, path, source };
}

function flawOf(error: Error): Flaw {
  return { reason: error.message, ...(error instanceof StartFailure && { remedy: error.remedy }) };
}

const UNWRITABLE = 'cannot write';
const NOT_IN_CI = 'it is not downloaded where the variable CI is set';

function fail(distribution: Distribution, tools: readonly ToolName[], attempts: readonly Attempt[]): ToolFailure {
  const variables = tools.map(variableOf).join(', ');
  const isFolder = tools.some((tool) => distribution.tools[tool]?.folder);
  const own = `set ${variables} to ${isFolder ? 'the folder' : 'a binary'} of version ${distribution.accepts}`;
  const wasTried = attempts.some(({ way }) => ['release', 'conda-forge', 'go build', 'npm'].includes(way));
  let remedy = `${accessTo(distribution)}, or ${own}`;
  const toStart = attempts.findLast((attempt) => attempt.remedy !== undefined)?.remedy;
  if (attempts.some(({ reason }) => reason.startsWith(UNWRITABLE)))
    remedy = `make that directory writable, or set XDG_CACHE_HOME to one that is, or ${own}`;
  else if (toStart !== undefined) remedy = `${toStart}, or ${own} that runs here`;
  else if (attempts.some(({ reason }) => reason === NOT_IN_CI)) remedy = `install it, or unset CI, or ${own}`;
  else if (!wasTried && attempts.some(({ hasFailedSelfTest }) => hasFailedSelfTest))
    remedy = `unset ${variables}, and Gameday takes the tested version ${distribution.version}`;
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
  const go = 'install Go (https://go.dev/dl) or micromamba';
  if (!isReleased(distribution)) return `put it on the PATH, or ${go}`;
  return `${site}, or ${go}`;
}

function describe({ tools, attempts, remedy }: ToolFailure): string {
  const width = Math.max(...attempts.map(({ way }) => way.length));
  const lines = attempts.map(({ way, reason }) => `  ${way.padEnd(width)}  ${reason}`);
  return [`cannot obtain ${tools.join(' and ')}:`, ...lines, `What to do: ${remedy}.`].join('\n');
}
