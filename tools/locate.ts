import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { type Distribution, distributionOf, type ToolName, variableOf } from './catalogue.ts';
import { explainStartFailure, type Symptoms } from './start_failure.ts';
import { cachedPath, type Surroundings } from './surroundings.ts';

export type Source = 'environment' | 'path' | 'cache' | 'release' | 'conda-forge' | 'built' | 'npm';

/** A failed attempt to find or obtain a tool, in words for the user. */
export interface Attempt {
  /** `GAMEDAY_K6`, `PATH`, `cache`, `release`, `conda-forge`, `go build`, `npm`. */
  readonly way: string;
  readonly reason: string;
  /** The step that helps, if this machine cannot start the binary. */
  readonly remedy?: string;
  /** Set if a binary exists, but cannot start, has a version out of range, or has failed the self-test. */
  readonly isPresent?: true;
  readonly hasFailedSelfTest?: true;
}

/** Why a binary will not do. */
export type Flaw = Omit<Attempt, 'way'>;

export interface LocatedTool {
  readonly name: ToolName;
  readonly version: string;
  readonly path: string;
  readonly source: Source;
  readonly inRange: boolean;
  /** Set if the binary is not the pinned version, and has passed the tool's self-test. */
  readonly isSelfTested?: true;
}

export interface Location {
  readonly tool?: LocatedTool;
  readonly attempts: readonly Attempt[];
  /** True if the environment names a binary that does not work. No other binary is then used in its place. */
  readonly final: boolean;
}

/** Runs a binary's version command. Resolves with the version, or with the reason why there is none. */
export async function probe(
  distribution: Distribution,
  tool: ToolName,
  path: string,
): Promise<{ version: string } | Flaw> {
  const row = distribution.tools[tool];
  if (!row) throw new RangeError(`${distribution.name} has no ${tool}`);
  const [program, ...parameters] = row.folder
    ? [process.execPath, ...row.versionArguments, path]
    : [path, ...row.versionArguments];
  try {
    accessSync(path, constants.X_OK);
  } catch (error) {
    const missing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    return (
      startFlaw(path, error as Symptoms) ?? { reason: `${path} ${missing ? 'does not exist' : 'is not executable'}` }
    );
  }
  try {
    const { stdout } = await promisify(execFile)(program, parameters, { timeout: 15_000 });
    const version = row.versionPattern.exec(stdout)?.[1];
    if (version) return { version };
    return {
      reason: `${path} ${row.versionArguments.join(' ')} printed no version: ${firstLine(stdout) || 'nothing'}`,
    };
  } catch (error) {
    const { message, stderr } = error as Error & { stderr?: string };
    return startFlaw(path, error as Symptoms) ?? { reason: `${path} does not run: ${firstLine(stderr || message)}` };
  }
}

function startFlaw(path: string, symptoms: Symptoms): Flaw | undefined {
  const failure = explainStartFailure(path, symptoms);
  return failure && { reason: failure.message, remedy: failure.remedy, isPresent: true };
}

/** Whether the tool's variable is `off`: it is then neither looked for nor obtained. */
export function isSwitchedOff(name: ToolName, { environment }: Pick<Surroundings, 'environment'>): boolean {
  return environment[variableOf(name)] === 'off';
}

/** Looks for a tool without obtaining it: environment variable, PATH (version in range), cache. */
export async function locate(
  name: ToolName,
  surroundings: Surroundings,
  signal: AbortSignal = new AbortController().signal,
): Promise<Location> {
  const distribution = distributionOf(name);
  const variable = variableOf(name);
  const named = surroundings.environment[variable];
  if (isSwitchedOff(name, surroundings)) return { attempts: [{ way: variable, reason: 'is "off"' }], final: true };
  if (named) {
    const path = await unwrapped(name, resolve(named), surroundings);
    const found = await probe(distribution, name, path);
    if ('reason' in found) return { attempts: [{ way: variable, ...found }], final: true };
    const inRange = await isAccepted(found.version, distribution);
    const tool = await selfTested(
      { name, ...found, path, source: 'environment', inRange },
      variable,
      surroundings,
      signal,
    );
    return 'path' in tool ? { tool, attempts: [], final: true } : { attempts: [tool], final: true };
  }
  const attempts: Attempt[] = [{ way: variable, reason: 'not set' }];

  // A package that Node loads is not on the PATH.
  if (!distribution.tools[name]?.folder) {
    const onPath = await selfTested(await locateOnPath(name, distribution, surroundings), 'PATH', surroundings, signal);
    if ('path' in onPath) return { tool: onPath, attempts, final: false };
    attempts.push(onPath);
  }
  const cached = await locateInCache(name, distribution, surroundings);
  if ('path' in cached) return { tool: cached, attempts, final: false };
  return { attempts: [...attempts, cached], final: false };
}

/** Looks in the cache. Only the pinned version's folder counts, since another release of Gameday may have left others. */
export async function locateInCache(
  name: ToolName,
  distribution: Distribution,
  surroundings: Surroundings,
): Promise<LocatedTool | Attempt> {
  return accept(name, distribution, cachedPath(distribution, name, surroundings), 'cache');
}

/** Returns the tool, unless it has a self-test for versions other than the pinned one, and fails it. */
async function selfTested(
  found: LocatedTool | Attempt,
  way: string,
  { environment }: Surroundings,
  signal: AbortSignal,
): Promise<LocatedTool | Attempt> {
  if (!('path' in found)) return found;
  const { tools, version } = distributionOf(found.name);
  const selfTest = tools[found.name]?.selfTest;
  if (selfTest === undefined || found.version === version) return found;
  const flaw = await selfTest(found, environment, signal);
  if (flaw === undefined) return { ...found, isSelfTested: true };
  const reason = `${found.path} is version ${found.version}, and fails the self-test: ${flaw}`;
  return { way, reason, isPresent: true, hasFailedSelfTest: true };
}

async function locateOnPath(
  name: ToolName,
  distribution: Distribution,
  surroundings: Surroundings,
): Promise<LocatedTool | Attempt> {
  const packaged = distribution.tools[name]?.packaged?.(surroundings.environment);
  const path = (await findOnPath(name, surroundings)) ?? (packaged && existsSync(packaged) ? packaged : undefined);
  if (!path) return { way: 'PATH', reason: `no ${name} on it` };
  return accept(name, distribution, await unwrapped(name, path, surroundings), 'path');
}

async function unwrapped(name: ToolName, path: string, { environment }: Surroundings): Promise<string> {
  return (await distributionOf(name).tools[name]?.unwrap?.(path, environment)) ?? path;
}

/** Returns the binary at `path`, if it runs and its version is in range. */
async function accept(
  name: ToolName,
  distribution: Distribution,
  path: string,
  source: 'path' | 'cache',
): Promise<LocatedTool | Attempt> {
  const way = source === 'path' ? 'PATH' : source;
  const found = await probe(distribution, name, path);
  if ('reason' in found) return { way, ...found };
  const { version } = found;
  if (await isAccepted(version, distribution)) return { name, version, path, source, inRange: true };
  return { way, reason: `${path} is version ${version}, not in the range ${distribution.accepts}`, isPresent: true };
}

/** Whether a version is accepted. The pinned version always is, so semver need not be loaded for it. */
async function isAccepted(version: string, distribution: Distribution): Promise<boolean> {
  return version === distribution.version || (await import('semver')).satisfies(version, distribution.accepts);
}

export async function findOnPath(name: string, surroundings: Surroundings): Promise<string | undefined> {
  for (const directory of (surroundings.environment.PATH ?? '').split(delimiter)) {
    const candidate = join(directory, name);
    if (directory && isExecutable(candidate)) return candidate;
  }
  return undefined;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function firstLine(text: string): string {
  return text.trim().split('\n', 1)[0] ?? '';
}
