/**
 * Chooses the systems that a command is about: those that `--system` names, else that of the manifest in the working
 * directory, else Gameday's own. Names of Gameday's own systems, scenarios and alerts mean the same in every folder.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { RunDirectories } from '../../context/directory.ts';
import { knownRuleFiles, Systems, unknownSystem } from '../../inputs/manifest/systems.ts';
import { readRules } from '../../inputs/rules/catalogue.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { type Context, commandFor, MANIFEST } from './context.ts';

export interface SystemFlags {
  /** A name, or the path of a manifest. */
  readonly system?: string;
}

/** The scenarios and alerts on a command line. They may belong to Gameday's own systems. */
export interface Named {
  readonly scenarios?: readonly string[];
  readonly alerts?: readonly string[];
}

/** One system, with the context in which it is known by this name. */
export interface ChosenSystem {
  readonly context: Context;
  readonly name: string;
}

/** A system's name has neither a path separator nor a file extension. */
function isPath(word: string): boolean {
  return /[/\\]|\.[cm]?[jt]s$/.test(word);
}

/**
 * A `system.ts` that does not match belongs to another program and is not imported. A manifest without a default export still
 * matches, and gets an error.
 */
const LOOKS_LIKE_A_MANIFEST = /\bdefault\b|\bmodule\.exports\b|\bSystemManifest\b|\bversion: *1\b/;

/**
 * Returns the absolute path of the manifest in the working directory. It ignores those in `services/`, whose home is
 * the project's root.
 */
export function manifestHere({
  root,
  workingDirectory,
}: Pick<Context, 'root' | 'workingDirectory'>): string | undefined {
  const file = join(workingDirectory, MANIFEST);
  if (dirname(workingDirectory) === join(root, 'services') || !existsSync(file)) return undefined;
  return LOOKS_LIKE_A_MANIFEST.test(readFileSync(file, 'utf8')) ? file : undefined;
}

/** Returns a context for a manifest's system, with the scenarios and data directory of its home. */
async function withManifest(context: Context, word: string): Promise<Context> {
  const { workingDirectory } = context;
  const written = await Systems.file(word, workingDirectory);
  const directories = new RunDirectories(context.directories.data.ofManifest(resolve(workingDirectory, word)));
  const systems = written.map(async (manifest) => {
    if (manifest.kubernetes === undefined) return manifest;
    const { withChartFiles } = await import('../../inputs/kubernetes/monitoring_files.ts');
    const { withProgress } = await import('./obtain_tools.ts');
    return withProgress(context, (obtaining) => withChartFiles(manifest, written.home, directories.data, obtaining));
  });
  const chosen = { ...context, systems, directories };
  const options = { folder: systems.scenarioFolder, listing: commandFor(chosen, 'list', '') };
  return { ...chosen, catalogue: new ScenarioCatalogue(systems.home, options) };
}

/** Returns the context of the chosen systems. Throws MANIFEST_INVALID and SYSTEM_UNKNOWN. */
export async function contextOf(context: Context, { system }: SystemFlags, named: Named = {}): Promise<Context> {
  return system === undefined ? contextHere(context, named) : (await oneSystem(context, system)).context;
}

/** Whether the flags choose the system. Systems that share a home also share their scenarios and runs. */
export function isChosen({ systems }: Context, flags: SystemFlags, system: string | null): boolean {
  return flags.system === undefined || systems.names().length === 1 || system === flags.system;
}

async function contextHere(context: Context, { scenarios = [], alerts = [] }: Named): Promise<Context> {
  const file = manifestHere(context);
  if (file === undefined || (scenarios.length > 0 && areOwnScenarios(context, file, scenarios))) return context;
  const here = await withManifest(context, MANIFEST);
  return alerts.length > 0 && (await areOwnAlerts(context, here, alerts)) ? context : here;
}

/** Whether the words name scenarios of Gameday's own systems. Unknown words count as the home's. */
function areOwnScenarios(context: Context, manifestFile: string, words: readonly string[]): boolean {
  const find = (catalogue: ScenarioCatalogue) => orUndefined(() => catalogue.find(words, context.workingDirectory));
  const entries = find(new ScenarioCatalogue(dirname(manifestFile))) ?? find(context.catalogue) ?? [];
  return entries.length > 0 && entries.every(({ system }) => context.systems.names().includes(system));
}

/** Whether Gameday's own rules have the alerts, and the home has none of them. */
async function areOwnAlerts(context: Context, here: Context, names: readonly string[]): Promise<boolean> {
  const { root } = context;
  const rulesOf = async ({ systems }: Context) => (await systems.manifests()).flatMap(({ files }) => files.rules);
  const ofHome = await readRules(
    root,
    (await rulesOf(here)).map((rules) => join(here.systems.home, rules)),
  );
  if (names.some((name) => ofHome.alerts.has(name))) return false;
  const own = await readRules(root, knownRuleFiles(root, context.systems.home, await rulesOf(context)));
  return names.every((name) => own.alerts.has(name));
}

/**
 * Returns the one system that the command line names, by its name or by its manifest.
 * @throws MANIFEST_INVALID, SYSTEM_UNKNOWN
 */
export async function oneSystem(context: Context, word: string): Promise<ChosenSystem> {
  if (isPath(word)) return loadSystem(context, word);
  const here = manifestHere(context);
  const isOwn = context.systems.names().includes(word);
  if (here !== undefined && !isOwn && (await namesIn(context, here))[0] === word) return loadSystem(context, here);
  const { clustersSeen } = await import('./clusters_seen.ts');
  const { manifestFile } = clustersSeen(context).find(({ name }) => name === word) ?? {};
  if (manifestFile !== undefined) return loadSystem(context, manifestFile);
  if (!isOwn)
    for (const other of context.directories.data.others())
      if ((await namesIn(context, other.manifestFile))[0] === word) return loadSystem(context, other.manifestFile);
  if (!isOwn) throw unknownSystem(word, [...(await namesIn(context, here)), ...context.systems.names()]);
  return { context, name: word };
}

async function loadSystem(context: Context, manifestFile: string): Promise<ChosenSystem> {
  const { workingDirectory } = context;
  const word = pathFrom(workingDirectory, resolve(workingDirectory, manifestFile));
  const chosen = await withManifest(context, word);
  return { context: chosen, name: chosen.systems.names()[0]! };
}

/** A broken manifest has no name here: the word may mean another system. */
async function namesIn(context: Context, manifestFile: string | undefined): Promise<readonly string[]> {
  if (manifestFile === undefined) return [];
  return (await Systems.file(manifestFile, context.workingDirectory).catch(() => undefined))?.names() ?? [];
}
