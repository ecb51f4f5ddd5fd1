/**
 * The setup of a run: the user's files as they were when it began, and the commands that started its nodes. A run that
 * does not pass keeps it in `setup/setup.json`, with the secrets masked.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { jsonOrUndefined, orUndefined } from '../../basics/or_undefined.ts';
import { knownSecrets, mask } from '../../basics/secrets/mask.ts';
import { isEnvironmentFile, kindOf, learnFileText } from '../../basics/secrets/secret_files.ts';
import { DATA_FOLDER } from '../files/data_directory.ts';
import { recallSecrets } from '../files/secret_digests.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { isBelow, isDownloaded, type RunLocation } from '../inputs/system_files.ts';
import type { RunRecord } from '../model/record.ts';
import type { StartedCommand } from '../programs/process/started_commands.ts';
import { withPlainBodies } from '../programs/stand_ins/har.ts';
import { type NeededFile, NeededFiles } from './needed_files.ts';
import { nearestWith } from './project_folders.ts';

const SETUP_FILE = join('setup', 'setup.json');
const VARIABLE = /(?:\b(?:env|__ENV|environ|[gG]etenv)(?:\.get)?[.[(]["']?|\$\{?)([A-Z][A-Z\d_]+)/g;
const OF_EVERY_MACHINE = /^(PATH|HOME|USER|PWD|SHELL|TMPDIR|LANG|HOSTNAME)$/;

/** Paths are relative to `root`. */
export interface Setup {
  /** The folder that holds all needed files, absolute. */
  readonly root: string;
  readonly files: Readonly<Record<string, NeededFile>>;
  readonly scenario: string | undefined;
  /** Gameday's own systems have none. */
  readonly manifest: string | undefined;
  /** The folders in which packages have to be installed. */
  readonly packages: readonly string[];
  /** Why a needed file is missing, by its path. */
  readonly leftOut: Readonly<Record<string, string>>;
  /** The environment variables that the files read, and that were set. */
  readonly variables: readonly string[];
  readonly commands: readonly StartedCommand[];
  /** See `Secrets`. */
  readonly masked: readonly string[];
  readonly common: readonly string[];
  /** The files outside the project that the commands name, by their absolute paths. It is absent before 0.6.0. */
  readonly ofMachine?: readonly string[];
  /** Only 0.5.0 wrote this: the secrets that other files of the run contain, with their names. */
  readonly exposed?: readonly (readonly [value: string, name: string])[];
}

export interface LocatedRun {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunLocation;
}

/** Returns undefined if the run has none, or a damaged one. */
export function readSetup(runDirectory: string): Setup | undefined {
  const setup = jsonOrUndefined<Setup>(join(runDirectory, SETUP_FILE));
  return [setup?.commands, setup?.packages, setup?.exposed ?? []].every(Array.isArray) ? setup : undefined;
}

type RunInputs = Pick<RunRecord, 'manifestFile' | 'scenario' | 'scenarioPath'> & Partial<Pick<RunRecord, 'files'>>;

export class SetupRecorder {
  readonly #record: RunInputs;
  readonly #home: string;
  readonly #needed: NeededFiles;
  readonly #scenario: string;
  readonly #learnt = new Set<string>();

  /** Reads the files and learns their secrets at once, because the user may edit them while the run lasts. */
  constructor(record: RunInputs, home: string) {
    const { manifestFile, files, scenario } = record;
    this.#scenario = resolve(home, record.scenarioPath);
    const needed = new NeededFiles(home, this.#scenario);
    this.#record = record;
    this.#home = home;
    this.#needed = needed;
    // The other files of Gameday's own systems come with Gameday.
    if (manifestFile === undefined) {
      needed.add(this.#scenario);
      return;
    }
    for (const file of [manifestFile, this.#scenario, join(home, '.env')]) needed.follow(file);
    if (scenario.load.workload === undefined) needed.follow(scriptFile(home, scenario.load));
    for (const file of [...(files?.rules ?? []), ...(files?.dashboards ?? [])]) needed.add(resolve(home, file));
    if (files?.prometheus !== undefined) needed.add(resolve(home, files.prometheus));
    if (files?.runbooks !== undefined) needed.addFolder(resolve(home, files.runbooks));
    this.#learnSecrets([]);
  }

  /** The needed files, whether or not they can be kept, without those that are secrets. */
  get paths(): string[] {
    const { files, leftOut, ofMachine, secretFiles } = this.#needed;
    return [...files.keys(), ...leftOut.keys(), ...ofMachine].filter((file) => !secretFiles.has(file));
  }

  /** Stores the setup where only the run's owner can read it. */
  keep(runDirectory: string, commands: readonly StartedCommand[]): void {
    const file = join(runDirectory, SETUP_FILE);
    const setup = this.finish(runDirectory, commands);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(setup), { mode: 0o600 });
  }

  finish(runDirectory: string, started: readonly StartedCommand[]): Setup {
    const { manifestFile } = this.#record;
    const { files, leftOut, secretFiles, packages } = this.#needed;
    this.followCommands(runDirectory, started);
    const variables = readVariables([...files.values()]);
    const secrets = knownSecrets();
    const root = commonFolder(
      this.#home,
      [...files.keys()].filter((file) => file !== this.#scenario),
    );
    const pathOf = (file: string) => {
      const isAside = !isBelow(root, file) || isBelow(join(root, DATA_FOLDER), file) || manifestFile === undefined;
      return file === this.#scenario && isAside ? `${this.#record.scenario.id}.yaml` : relative(root, file) || '.';
    };
    const kept = (file: string | undefined) => (file !== undefined && files.has(file) ? pathOf(file) : undefined);
    const masked = [...files].map(([file, { text, isExecutable }]) => [
      pathOf(file),
      { text: mask(withPlainBodies(portable(file, text)), kindOf(file)), isExecutable },
    ]);
    const commands = mask(started.map(withoutInherited), 'text');
    const hasDependencies = (folder: string) =>
      /ependencies"/.test(files.get(join(folder, 'package.json'))?.text ?? '');
    const why = (file: string) => {
      const names = isEnvironmentFile(file)
        ? Object.keys(parseEnv(secretFiles.get(file) ?? '')).filter((name) => /^\w+$/.test(name))
        : [];
      return names.length > 0 ? mask(`it sets ${names.join(', ')}`) : leftOut.get(file)!;
    };
    return {
      root,
      files: Object.fromEntries(masked),
      scenario: kept(this.#scenario),
      manifest: kept(manifestFile),
      packages: [...packages].filter(hasDependencies).map(pathOf),
      leftOut: Object.fromEntries([...leftOut.keys()].map((file) => [pathOf(file), why(file)])),
      variables,
      commands,
      masked: [...secrets.masked],
      common: [...secrets.common],
      ofMachine: [...this.#needed.ofMachine],
    };
  }

  /** Adds the files that a manifest names in a way that only its commands show. */
  followCommands(runDirectory: string, commands: readonly StartedCommand[]): void {
    if (this.#record.manifestFile === undefined) return;
    const packageFile = join(nearestWith('package.json', this.#home) ?? this.#home, 'package.json');
    for (const { words, environment } of commands.filter(({ image }) => image === undefined).map(withoutInherited)) {
      // `npm start` runs what package.json says.
      const isScript = /^(npm|pnpm|yarn)$/.test(words[0] ?? '');
      const script = isScript
        ? jsonOrUndefined<{ scripts?: Record<string, string> }>(packageFile)?.scripts?.[
            words[words[1] === 'run' ? 2 : 1] ?? ''
          ]
        : '';
      const variables = Object.entries(environment)
        .filter(([name]) => name !== 'PATH')
        .map((pair) => pair.join('='));
      const all = [...words, ...variables, ...(script ?? '').split(' ')];
      // The run makes the files in its own directory.
      this.#needed.followCommand(all.map((word) => word.replaceAll(runDirectory, '/dev/null')));
    }
    this.#learnSecrets(commands);
  }

  #learnSecrets(commands: readonly StartedCommand[]): void {
    const { files, secretFiles, outside } = this.#needed;
    this.#needed.withholdDeclaredSecrets(JSON.stringify(commands));
    const variables = readVariables([...files.values()]).map((name) => [name, process.env[name]]);
    knownSecrets().learnVariables(Object.fromEntries(variables), true);
    for (const [file, text] of secretFiles) this.#learn(file, text, true);
    for (const [file, text] of outside) this.#learn(file, text, false);
    for (const [file, { text }] of files) this.#learn(file, text, false);
  }

  #learn(file: string, text: string, isSecret: boolean): void {
    const key = `${file} ${isSecret}`;
    if (!this.#learnt.has(key)) learnFileText(file, text, isSecret);
    this.#learnt.add(key);
  }
}

function readVariables(files: readonly NeededFile[]): string[] {
  const names = files.flatMap(({ text }) => [...text.matchAll(VARIABLE)].map((match) => match[1]!));
  return [...new Set(names)].filter((name) => process.env[name] !== undefined && !OF_EVERY_MACHINE.test(name)).sort();
}

/** Drops the variables that a manifest has passed on from the user's environment. */
function withoutInherited(command: StartedCommand): StartedCommand {
  const own = Object.entries(command.environment).filter(
    ([name, value]) => value !== undefined && value !== process.env[name],
  );
  return { ...command, environment: Object.fromEntries(own) };
}

/** Removes from npm's files what only this machine has: its registry, its Git hooks and its copy of Gameday. */
function portable(file: string, text: string): string {
  if (!/^package(-lock)?\.json$/.test(basename(file))) return text;
  const isLocal = (key: string, value: unknown) =>
    /^(node_modules\/)?gameday$/.test(key) ||
    (/^(prepare|postinstall)$/.test(key) && /^(husky|lefthook)[^&;]*$/.test(String(value))) ||
    (key === 'resolved' && /^https?:.*\/-\//.test(String(value)));
  const parsed = orUndefined(() => JSON.parse(text, (key, value) => (isLocal(key, value) ? undefined : value)));
  return parsed === undefined ? text : `${JSON.stringify(parsed, null, 2)}\n`;
}

function commonFolder(folder: string, files: readonly string[]): string {
  return files.every((file) => isBelow(folder, file)) ? folder : commonFolder(dirname(folder), files);
}

/** Makes `mask` hide the run's secrets. For a run without digests, they come from its record and today's files. */
export function recallRun(run: LocatedRun): void {
  const { record, directory } = run;
  const secrets = knownSecrets();
  secrets.keepReadable([directory.path, record.home, record.id, record.system]);
  if (recallSecrets(directory.path) === 'recalled') return;
  const { commands = [], exposed = [] } = readSetup(directory.path) ?? {};
  secrets.keepReadable(commands.flatMap(({ name, image, words }) => [name, image, words[0]]));
  for (const [value, name] of exposed) secrets.add(name, value);
  secrets.learnData([record.scenario, record.arguments, commands]);
  orUndefined(() => presentFiles(run));
}

/** Reads the files as they are now. A downloaded record may name any file, so it gets none. */
export function presentFiles({ root, record, directory }: LocatedRun): SetupRecorder | undefined {
  const { home = root } = record;
  if (isDownloaded(record, directory) && !isBelow(join(home, DATA_FOLDER), directory.path)) return undefined;
  // A search keeps the scenario of a trial beside its folder.
  const ofTrial = `${directory.path}.yaml`;
  const scenarioPath = existsSync(ofTrial) ? ofTrial : record.scenarioPath;
  return new SetupRecorder({ ...record, scenarioPath }, home);
}
