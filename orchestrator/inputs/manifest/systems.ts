/** The systems that a command can put under test, their home, and the rule files and load scripts that belong to each. */

import { dirname, join, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import type { SystemManifest } from '../../../api/system.ts';
import { bundledManifest, loadBundle, loadSystemsIn } from '../../../basics/bundle.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import type { ObtainedTool, ToolName } from '../../../tools/obtain.ts';
import { readText } from '../../files/read_text.ts';
import { GamedayError } from '../../model/error.ts';
import { type Asked, NODE_ALERT } from '../../model/other_alerts.ts';
import { scenarioFolder, scriptFolder } from '../scenario/folders.ts';

/** The registry of a home: names to modules whose default export is a manifest. */
export type SystemRegistry = Readonly<Record<string, () => Promise<{ readonly default: SystemManifest }>>>;

export function unknownSystem(name: string, names: readonly string[]): GamedayError {
  return new GamedayError(
    'SYSTEM_UNKNOWN',
    `unknown system "${name}": expected ${names.join(', ')}${suggestion(name, names)}`,
  );
}

/** The rules that every run has, as paths from the project's root. */
const SHARED_RULES = [
  'alerts/gameday.rules.yml',
  'alerts/slo.rules.yml',
  'prometheus/recording/gameday.rules.yml',
] as const;

/** The file with `NODE_ALERT`. */
export const NODE_RULES = 'alerts/nodes.rules.yml';

export class Systems {
  /** The folder with `scenarios/`, `loadtests/` and what the manifests' `files` name; absolute. */
  readonly home: string;
  /** The absolute path by which commands name the system. Undefined for systems that they name by their names. */
  readonly manifestFile: string | undefined;
  /** The folder of the scenarios, from the home. */
  readonly scenarioFolder: string;
  readonly #registry: SystemRegistry;

  constructor(registry: SystemRegistry, home: string, manifestFile?: string, folder = scenarioFolder()) {
    this.scenarioFolder = folder;
    this.#registry = registry;
    this.home = home;
    this.manifestFile = manifestFile;
  }

  /** The systems that come with Gameday. Their home is its root. */
  static async project(root: string): Promise<Systems> {
    const { systems } = await loadBundle();
    const registry = Object.keys(systems).map((name) => {
      let loading: Promise<{ readonly manifest: SystemManifest }> | undefined;
      const load = async () => {
        loading ??= (await import('./file.ts')).loadManifestFile(bundledManifest(name), root, root);
        return { default: (await loading).manifest };
      };
      return [name, load] as const;
    });
    return new Systems(Object.fromEntries(registry), root);
  }

  /** The systems in a checkout of Gameday. An earlier release had other fields, so only a system that cannot start is refused. */
  static async checkout(root: string): Promise<Systems> {
    const { completeManifest } = await import('./complete.ts');
    const registry = Object.entries(await loadSystemsIn(root)).map(([name, load]) => {
      const complete = async () => {
        const system = (await load()).default;
        if (!('backing' in system)) return { default: completeManifest(system, root) };
        const problem = 'starts its servers with `backing`, which `groups` has replaced: choose a later commit';
        throw new GamedayError('MANIFEST_INVALID', `at this commit, ${name} ${problem}`);
      };
      return [name, complete] as const;
    });
    return new Systems(Object.fromEntries(registry), root);
  }

  /** The system that a manifest file describes, with the file's folder as its home. @throws MANIFEST_INVALID */
  static async file(word: string, workingDirectory: string): Promise<Systems> {
    const { loadManifestFile } = await import('./file.ts');
    const { file, manifest } = await loadManifestFile(word, workingDirectory);
    const registry = { [manifest.name]: async () => ({ default: manifest }) };
    return new Systems(registry, dirname(file), file, scenarioFolder(manifest.files));
  }

  /** The names in the order of the registry. The first is the default system. */
  names(): string[] {
    return Object.keys(this.#registry);
  }

  async manifest(name: string): Promise<SystemManifest> {
    const load = Object.hasOwn(this.#registry, name) ? this.#registry[name] : undefined;
    if (load === undefined) throw unknownSystem(name, this.names());
    return (await load()).default;
  }

  /** The absolute path of a system's manifest. */
  fileOf(name: string): string {
    return this.manifestFile ?? bundledManifest(name);
  }

  /** Every manifest, in the order of the names. */
  manifests(): Promise<SystemManifest[]> {
    return Promise.all(this.names().map((name) => this.manifest(name)));
  }

  /** The same systems with changed manifests. Each is changed once, when it is first asked for. */
  map(change: (manifest: SystemManifest) => SystemManifest | Promise<SystemManifest>): Systems {
    const registry = this.names().map((name) => {
      let changed: Promise<SystemManifest> | undefined;
      const load = async () => {
        changed ??= this.manifest(name).then(change);
        return { default: await changed };
      };
      return [name, load] as const;
    });
    return new Systems(Object.fromEntries(registry), this.home, this.manifestFile, this.scenarioFolder);
  }
}

/** Returns the absolute paths of the shared rule files and of the system's own. */
export function ruleFiles(root: string, home: string, own: readonly string[]): string[] {
  const files = [...SHARED_RULES.map((file) => join(root, file)), ...own.map((file) => join(home, file))];
  return [...new Set(files)];
}

/** The files of all alerts that a scenario may name. */
export function knownRuleFiles(root: string, home: string, own: readonly string[]): string[] {
  const files = ruleFiles(root, home, own);
  return hasOwnNodeAlert(home, own) ? files : [...files, join(root, NODE_RULES)];
}

/** Whether a system has an alert of its own with the name `NODE_ALERT`. A run judges that one like any other, and leaves Gameday's out. */
export function hasOwnNodeAlert(home: string, own: readonly string[]): boolean {
  const definition = new RegExp(`^[^#\\n]*\\balert["']?\\s*:\\s*["']?${NODE_ALERT}\\b`, 'm');
  return own.some((file) => {
    // The code that reads the rules reports a file that cannot be read.
    return orUndefined(() => definition.test(readText(join(home, file)))) ?? false;
  });
}

/** The rule files that a run of the scenario loads. */
export function ruleFilesOfRun(root: string, home: string, own: readonly string[], { criteria }: Asked): string[] {
  const namesNodeAlert = criteria.some(({ alert }) => alert === NODE_ALERT);
  return namesNodeAlert ? knownRuleFiles(root, home, own) : ruleFiles(root, home, own);
}

/** The tools to obtain before the nodes start. Their names have been checked against the catalogue. */
export function systemTools({ tools = [] }: SystemManifest): ToolName[] {
  return [...tools] as ToolName[];
}

/** Returns the paths for `ClusterPlan.tools`. */
export function toolPaths(
  manifest: SystemManifest,
  obtained: ReadonlyMap<ToolName, ObtainedTool>,
): Record<string, string> {
  return Object.fromEntries(systemTools(manifest).map((name) => [name, obtained.get(name)!.path]));
}

/** Returns the load scripts by the names that a scenario gives them, which are paths below the folder of the scripts. */
export function loadScripts(home: string, manifest: SystemManifest): string[] {
  const folder = join(home, manifest.files.loadtests ?? 'loadtests');
  return globSync('**/*.{ts,js,mjs}', { cwd: folder, ignore: '**/node_modules/**' })
    .map((file) => relative(join(home, scriptFolder(manifest.files)), join(folder, file)).replaceAll('\\', '/'))
    .filter((file) => !/\.test\.[a-z]+$/.test(file))
    .sort();
}
