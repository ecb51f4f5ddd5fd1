/** Writes the bundle of a run: all that the system's maintainers need, without secrets. */
import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Secrets } from '../../basics/secrets/secrets.ts';
import { DATA_FOLDER, jsonOrUndefined } from '../files/index.ts';
import { isBelow, isDownloaded, type RunLocation } from '../inputs/index.ts';
import { GamedayError, RUN_FILES, type RunRecord } from '../model/index.ts';
import { type MaskedCopy, readWorst } from '../report/index.ts';
import { checkDestination, writeWhole } from './destination.ts';
import { failuresOf, titleOf } from './failure.ts';
import { issueText } from './issue.ts';
import { omissionsOf } from './omissions.ts';
import { repeatScript, repetitionOf } from './repeat.ts';
import { bundledFiles, filesIn, piecesOf } from './run_files.ts';
import { readSetup, type Setup, SetupRecorder, secretsOf } from './setup.ts';

export interface BundleOptions {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunLocation;
  /** The folder or archive to write, absolute. */
  readonly path: string;
  readonly signal: AbortSignal;
  /** Writes the reports of the masked copy. */
  report(copy: MaskedCopy): Promise<Pick<RunRecord, 'clues'>>;
}

export interface Bundle {
  readonly title: string;
  /** The user's own files in it. */
  readonly projectFiles: readonly string[];
  readonly omissions: readonly string[];
}

/** @throws USAGE, RUN_FOREIGN, RUN_DISK_FULL, DATA_NOT_WRITABLE */
export async function writeBundle(options: BundleOptions): Promise<Bundle> {
  const { record: original, directory, path, signal } = options;
  refuseWithoutFailure(original);
  checkDestination(path);
  if (isBelow(directory.path, path))
    throw new GamedayError('USAGE', `--bundle: ${path} is inside the run: name a path outside it`);
  const kept = readSetup(directory.path);
  const found = kept ?? (await presentSetup(options));
  const setup = found && withShortPaths(found, directory.path);
  const secrets = secretsOf(original, setup?.commands ?? []);
  for (const [value, name] of setup?.exposed ?? []) secrets.add(name, value);
  const masked = secrets.maskData(original);
  const repetition = repetitionOf(masked, setup);
  const copy = { ...masked, repeat: repetition?.run ?? masked.repeat };
  return writeWhole(path, signal, async (folder) => {
    const run = join(folder, 'run');
    await mkdir(run);
    for (const file of bundledFiles(directory.path)) await copyMasked(file, run, secrets, options);
    // The clues are found again, because a stored one may be cut off in the middle of a secret.
    const { clues } = await options.report({ record: copy, path: run, mask: (data) => secrets.maskData(data) });
    const record = { ...copy, clues };
    await put(run, RUN_FILES.record, jsonText(record));
    for (const [file, { text, isExecutable }] of Object.entries(setup?.files ?? {}))
      await put(join(folder, 'project'), file, text, isExecutable);
    if (repetition !== undefined) await put(folder, 'repeat.sh', repeatScript(repetition), true);
    if (setup?.commands.length) await put(folder, 'commands.json', jsonText(setup.commands));
    const omissions = omissionsOf({ record, setup, isKept: kept !== undefined, secrets });
    const failures = failuresOf(record, await readWorst(run));
    await put(folder, 'issue.md', issueText({ record, failures, setup, omissions, files: filesIn(folder) }));
    return {
      title: titleOf(record, failures[0]!),
      projectFiles: Object.keys(setup?.files ?? {}).sort(),
      omissions,
    };
  });
}

function refuseWithoutFailure(record: RunRecord): void {
  if (failuresOf(record).length > 0) return;
  const state = record.verdict?.result === 'pass' ? 'passed' : 'has no verdict';
  throw new GamedayError(
    'USAGE',
    `${record.id} ${state}, so there is no finding to bundle: \`gameday list --runs\` shows the other runs`,
  );
}

/** Reads the files as they are now, for a run that kept none. A downloaded record may name any file, so it gets none. */
async function presentSetup({ root, record, directory }: BundleOptions): Promise<Setup | undefined> {
  const { home = root } = record;
  if (isDownloaded(record, directory) && !isBelow(join(home, DATA_FOLDER), directory.path)) return undefined;
  // A search keeps the scenario of a trial beside its folder.
  const ofTrial = `${directory.path}.yaml`;
  const scenarioPath = existsSync(ofTrial) ? ofTrial : record.scenarioPath;
  return new SetupRecorder({ ...record, scenarioPath }, home).finish(directory.path, []);
}

/** Writes the paths in the commands without the folders of this machine. */
function withShortPaths(setup: Setup, runDirectory: string): Setup {
  const shorten = (text: string) =>
    text.replaceAll(`${runDirectory}/`, 'run/').replaceAll(`${setup.root}/`, setup.root === '/' ? '//' : './');
  const commands = JSON.parse(JSON.stringify(setup.commands), (_, value) =>
    typeof value === 'string' ? shorten(value) : value,
  );
  return { ...setup, commands };
}

async function copyMasked(
  file: string,
  copy: string,
  secrets: Secrets,
  { directory, signal }: BundleOptions,
): Promise<void> {
  const source = join(directory.path, file);
  const data = file.endsWith('.json') ? jsonOrUndefined(source) : undefined;
  if (data !== undefined) return put(copy, file, jsonText(secrets.maskData(data)));
  // Values of the history that only look like secrets stay, since masks would make different values equal.
  const isHistory = file.startsWith(`${RUN_FILES.history}/`);
  async function* masked() {
    for await (const piece of piecesOf(source))
      yield Buffer.from(isHistory ? secrets.maskKnown(piece) : secrets.mask(piece), 'latin1');
  }
  await mkdir(dirname(join(copy, file)), { recursive: true });
  await pipeline(masked, createWriteStream(join(copy, file)), { signal });
}

async function put(folder: string, name: string, text: string, isExecutable = false): Promise<void> {
  const file = join(folder, name);
  if (!isBelow(folder, file))
    throw new GamedayError('RUN_FOREIGN', `the run names the file ${name}, which is outside its project`);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text, { mode: isExecutable ? 0o755 : 0o644 });
}

function jsonText(data: unknown): string {
  return `${JSON.stringify(data, null, 2)}\n`;
}
