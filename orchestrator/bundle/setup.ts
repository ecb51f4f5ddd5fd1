/**
 * The setup of a run: the user's files as they were when it began, and the commands that started its nodes. A run that
 * does not pass keeps it in `setup/setup.json`, with the secrets masked.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { DATA_FOLDER, jsonOrUndefined, orUndefined } from '../files/index.ts';
import { isBelow, scriptFile } from '../inputs/index.ts';
import { RUN_FILES, type RunRecord } from '../model/index.ts';
import type { StartedCommand } from '../programs/index.ts';
import { type NeededFile, NeededFiles } from './needed_files.ts';
import { bundledFiles, filesIn, piecesOf } from './run_files.ts';
import { isEnvironmentFile, isSecretFile, kindOf } from './secret_patterns.ts';
import { flagBefore, Secrets } from './secrets.ts';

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
  /** The folder in which packages have to be installed. */
  readonly packages: string | undefined;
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

export function readSetup(runDirectory: string): Setup | undefined {
  return jsonOrUndefined<Setup>(join(runDirectory, SETUP_FILE));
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
  readonly #packageFile: string | undefined;

  /** Reads the files at once, because the user may edit them while the run lasts. */
  constructor(record: RunRecord, home: string) {
    const { manifestFile, files, scenario } = record;
    const needed = new NeededFiles(home);
    this.#record = record;
    this.#home = home;
    this.#needed = needed;
    this.#scenario = resolve(home, record.scenarioPath);
    // The other files of Gameday's own systems come with Gameday.
    if (manifestFile === undefined) {
      needed.add(this.#scenario);
      return;
    }
    for (const file of [manifestFile, this.#scenario, join(home, '.env')]) needed.follow(file);
    if (scenario.load.workload === undefined) needed.follow(scriptFile(home, scenario.load));
    for (const file of [...(files?.rules ?? []), ...(files?.dashboards ?? [])]) needed.add(resolve(home, file));
    if (files?.runbooks !== undefined) needed.addFolder(resolve(home, files.runbooks));
    this.#packageFile = nearestPackageFile(home);
    if (this.#packageFile === undefined) return;
    needed.add(this.#packageFile);
    needed.add(join(dirname(this.#packageFile), 'package-lock.json'));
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
    const { files, leftOut, secretFiles } = this.#needed;
    if (manifestFile !== undefined) this.#followCommands(runDirectory, started);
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
    const hasPackages = /ependencies"/.test(files.get(this.#packageFile ?? '')?.text ?? '');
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
      packages: hasPackages ? pathOf(dirname(this.#packageFile!)) : undefined,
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
    for (const { words, environment } of commands.filter(({ image }) => image === undefined).map(withoutInherited)) {
      // `npm start` runs what package.json says.
      const isScript = /^(npm|pnpm|yarn)$/.test(words[0] ?? '');
      const script = isScript
        ? jsonOrUndefined<{ scripts?: Record<string, string> }>(this.#packageFile ?? '')?.scripts?.[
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
      if (isEnvironmentFile(file)) secrets.learnVariables(parseEnv(text) as Record<string, string>, true);
      else if (text.length < 10_000) secrets.add(basename(file), text.trim());
      secrets.learnText(text);
    }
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

/** Looks upwards to the top of the repository. Gameday's own package does not count. */
function nearestPackageFile(folder: string): string | undefined {
  const file = join(folder, 'package.json');
  if (existsSync(file)) return folder === PROJECT_ROOT ? undefined : file;
  return existsSync(join(folder, '.git')) || folder === dirname(folder)
    ? undefined
    : nearestPackageFile(dirname(folder));
}

/** Removes from npm's files what only this machine can reach: its registry, and its copy of Gameday. */
function portable(file: string, text: string): string {
  if (!/^package(-lock)?\.json$/.test(basename(file))) return text;
  const isLocal = (key: string, value: unknown) =>
    /^(node_modules\/)?gameday$/.test(key) || (key === 'resolved' && /^https?:.*\/-\//.test(String(value)));
  const parsed = orUndefined(() => JSON.parse(text, (key, value) => (isLocal(key, value) ? undefined : value)));
  return parsed === undefined ? text : `${JSON.stringify(parsed, null, 2)}\n`;
}

function commonFolder(folder: string, files: readonly string[]): string {
  return files.every((file) => isBelow(folder, file)) ? folder : commonFolder(dirname(folder), files);
}

async function exposedIn(runDirectory: string, { known }: Secrets): Promise<Setup['exposed']> {
  if (known.size === 0) return [];
  const values = [...known.keys()];
  const found = new Set<string>();
  const others = filesIn(runDirectory, [RUN_FILES.record, `${RUN_FILES.tsdb}/**`]);
  for (const file of [...bundledFiles(runDirectory), ...others])
    for await (const piece of piecesOf(join(runDirectory, file)))
      for (const value of values) if (!found.has(value) && piece.includes(value)) found.add(value);
  // The files were read as Latin-1, and JSON has escapes. A text that was parsed has the secret in its plain form.
  const isFound = (value: string) =>
    [value, Buffer.from(value).toString('latin1'), JSON.stringify(value).slice(1, -1)].some((form) => found.has(form));
  return [...known].filter(([value]) => isFound(value));
}
