/**
 * The setup of a run: the user's files as they were when it began, and the commands that started its nodes. A run that
 * does not pass keeps it in `setup/setup.json`, with the secrets masked.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import {
  isEnvironmentFile,
  isSecretFile,
  kindOf,
  looksRandom,
  secretCells,
} from '../../basics/secrets/secret_patterns.ts';
import { flagBefore, Secrets } from '../../basics/secrets/secrets.ts';
import { DATA_FOLDER, jsonOrUndefined, orUndefined } from '../files/index.ts';
import { isBelow, scriptFile } from '../inputs/index.ts';
import { RUN_FILES, type RunRecord } from '../model/index.ts';
import type { StartedCommand } from '../programs/index.ts';
import { type NeededFile, NeededFiles } from './needed_files.ts';
import { nearestWith } from './project_folders.ts';
import { bundledFiles, filesIn, piecesOf } from './run_files.ts';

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
  /**
   * The secrets that other files of the run contain anyway, such as a log, with their names. A bundle has to mask
   * them, even if they have changed since. No other secret is stored.
   */
  readonly exposed: readonly (readonly [value: string, name: string])[];
}

/** Returns undefined if the run has none, or a damaged one. */
export function readSetup(runDirectory: string): Setup | undefined {
  const setup = jsonOrUndefined<Setup>(join(runDirectory, SETUP_FILE));
  return [setup?.commands, setup?.packages, setup?.exposed].every(Array.isArray) ? setup : undefined;
}

/** Returns the secrets that the record and this process's environment show. */
export function secretsOf(record: RunRecord, commands: readonly StartedCommand[]): Secrets {
  const names = commands.map(({ name, words, image }) => `${name} ${basename(words[0] ?? '')} ${image}`);
  const secrets = new Secrets([record.scenario.id, record.system, ...names].join(' '));
  secrets.learnVariables(record.scenario.parameters ?? {});
  secrets.learnVariables(process.env);
  return secrets;
}

export class SetupRecorder {
  readonly #record: RunRecord;
  readonly #home: string;
  readonly #needed: NeededFiles;
  readonly #scenario: string;

  /** Reads the files at once, because the user may edit them while the run lasts. */
  constructor(record: RunRecord, home: string) {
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
    if (files?.runbooks !== undefined) needed.addFolder(resolve(home, files.runbooks));
  }

  /** Stores the setup where only the run's owner can read it. */
  async keep(runDirectory: string, commands: readonly StartedCommand[]): Promise<void> {
    const file = join(runDirectory, SETUP_FILE);
    const setup = await this.finish(runDirectory, commands);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(setup), { mode: 0o600 });
  }

  async finish(runDirectory: string, started: readonly StartedCommand[]): Promise<Setup> {
    const { manifestFile } = this.#record;
    const { files, leftOut, secretFiles, packages } = this.#needed;
    if (manifestFile !== undefined) this.#followCommands(runDirectory, started);
    this.#needed.withholdDeclaredSecrets(JSON.stringify(started));
    const variables = readVariables([...files.values()]);
    const secrets = this.#learnSecrets(started, variables);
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
      { text: secrets.mask(portable(file, text), kindOf(file)), isExecutable },
    ]);
    const commands = secrets.maskData(started.map(withoutInherited));
    const hasDependencies = (folder: string) =>
      /ependencies"/.test(files.get(join(folder, 'package.json'))?.text ?? '');
    const why = (file: string) => {
      const names = isEnvironmentFile(file)
        ? Object.keys(parseEnv(secretFiles.get(file) ?? '')).filter((name) => /^\w+$/.test(name))
        : [];
      return names.length > 0 ? secrets.maskKnown(`it sets ${names.join(', ')}`) : leftOut.get(file)!;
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
      exposed: await exposedIn(runDirectory, secrets),
    };
  }

  /** Adds the files that a manifest names in a way that only its commands show. */
  #followCommands(runDirectory: string, commands: readonly StartedCommand[]): void {
    const packageFile = join(nearestWith('package.json', this.#home) ?? this.#home, 'package.json');
    for (const { words, environment } of commands.filter(({ image }) => image === undefined).map(withoutInherited)) {
      // `npm start` runs what package.json says.
      const isScript = /^(npm|pnpm|yarn)$/.test(words[0] ?? '');
      const script = isScript
        ? jsonOrUndefined<{ scripts?: Record<string, string> }>(packageFile)?.scripts?.[
            words[words[1] === 'run' ? 2 : 1] ?? ''
          ]
        : '';
      for (const word of [...words, ...Object.values(environment), ...(script ?? '').split(' ')])
        if (word && !word.includes(runDirectory)) this.#needed.followWord(word);
    }
  }

  #learnSecrets(commands: readonly StartedCommand[], variables: readonly string[]): Secrets {
    const secrets = secretsOf(this.#record, commands);
    secrets.learnVariables(Object.fromEntries(variables.map((name) => [name, process.env[name]])), true);
    for (const [file, text] of this.#needed.secretFiles) {
      secrets.learnVariables(parseEnv(text) as Record<string, string>, true);
      if (!isEnvironmentFile(file)) for (const value of secretValues(file, text)) secrets.add(basename(file), value);
      secrets.learnText(text);
    }
    for (const [file, text] of this.#needed.outside) secrets.learnText(text, kindOf(file));
    for (const { words, environment, files = {} } of commands) {
      secrets.learnVariables(environment);
      for (const [index, word] of words.entries()) secrets.learnVariables({ [flagBefore(words, index)]: word });
      for (const [name, text] of Object.entries(files)) {
        if (isSecretFile(name)) secrets.add(name, text.trim());
        secrets.learnText(text);
      }
    }
    // The words of a manual are no values.
    for (const [file, { text }] of this.#needed.files)
      secrets.learnText(text, file.endsWith('.md') ? 'code' : kindOf(file));
    return secrets;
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

/** Returns the values that a file of secrets may hold. */
function secretValues(file: string, text: string): string[] {
  const cells = secretCells(file, text);
  if (cells.length > 0) return cells;
  const generated = text.split(/[\s"',:;.]+/).filter(looksRandom);
  return text.length < 10_000 ? [text.trim(), ...generated] : generated;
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

async function exposedIn(runDirectory: string, secrets: Secrets): Promise<Setup['exposed']> {
  const { known } = secrets;
  if (known.size === 0) return [];
  const found = new Set<string>();
  const others = filesIn(runDirectory, [RUN_FILES.record, `${RUN_FILES.tsdb}/**`]);
  for (const file of [...bundledFiles(runDirectory), ...others])
    for await (const piece of piecesOf(join(runDirectory, file)))
      for (const value of secrets.knownIn(piece)) found.add(value);
  // The files were read as Latin-1, and JSON has escapes. A text that was parsed has the secret in its plain form.
  const isFound = (value: string) =>
    [value, Buffer.from(value).toString('latin1'), JSON.stringify(value).slice(1, -1)].some((form) => found.has(form));
  return [...known].filter(([value]) => isFound(value));
}
