/** Writes the bundle of a run: all that the system's maintainers need, without secrets. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { knownSecrets, mask } from '../../basics/secrets/mask.ts';
import { recallSecrets } from '../files/secret_digests.ts';
import { isBelow } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import type { MaskedCopy } from '../report/index.ts';
import { checkDestination, writeWhole } from './destination.ts';
import { failuresOf, titleOf, type Worst } from './failure.ts';
import { issueText } from './issue.ts';
import { omissionsOf } from './omissions.ts';
import { repeatScript, repetitionOf } from './repeat.ts';
import { bundledFiles, copyData, copyMasked, filesIn } from './run_files.ts';
import { type LocatedRun, presentFiles, readSetup, type Setup } from './setup.ts';

export interface BundleOptions extends LocatedRun {
  /** The folder or archive to write, absolute. */
  readonly path: string;
  /** Adds the nodes' data, which cannot be masked. */
  readonly withData?: boolean | undefined;
  readonly signal: AbortSignal;
  /** Writes the reports of the masked copy. */
  report(copy: MaskedCopy): Promise<Pick<RunRecord, 'clues'> & { readonly worst: Worst }>;
}

export interface Bundle {
  readonly title: string;
  /** The user's own files in it. */
  readonly projectFiles: readonly string[];
  readonly omissions: readonly string[];
}

/** @throws USAGE, RUN_FOREIGN, RUN_DISK_FULL, DATA_NOT_WRITABLE */
export async function writeBundle(options: BundleOptions): Promise<Bundle> {
  const { record: original, directory, path, withData = false, signal } = options;
  refuseWithoutFailure(original);
  checkDestination(path);
  if (isBelow(directory.path, path))
    throw new GamedayError('USAGE', `--bundle: ${path} is inside the run: choose a path outside it`);
  const hasDigests = recallSecrets(directory.path) === 'recalled';
  const kept = readSetup(directory.path);
  const found = kept ?? presentFiles(options)?.finish(directory.path, []);
  // An earlier release may have kept a secret that this one knows. `leftOut` only has reasons, under names like those of secrets.
  const setup = found && { ...mask(withShortPaths(found, directory.path), 'values'), leftOut: found.leftOut };
  const masked = mask(original, 'record');
  const repetition = repetitionOf(masked, setup);
  const copy = { ...masked, repeat: repetition?.run ?? masked.repeat, overview: undefined };
  return writeWhole(path, signal, async (folder) => {
    const run = join(folder, 'run');
    await mkdir(run);
    if (withData) await copyData(directory.path, run, found?.commands ?? [], signal);
    for (const file of bundledFiles(directory.path)) await copyMasked(file, directory.path, run, signal);
    // The clues are found again, because a stored one may be cut off in the middle of a secret.
    const { clues, worst } = await options.report({ record: copy, path: run });
    const record = { ...copy, clues };
    await put(run, RUN_FILES.record, jsonText(record));
    for (const [file, { text, isExecutable }] of Object.entries(setup?.files ?? {}))
      await put(join(folder, 'project'), file, text, isExecutable);
    if (repetition !== undefined) await put(folder, 'repeat.sh', repeatScript(repetition), true);
    if (setup?.commands.length) await put(folder, 'commands.json', jsonText(setup.commands));
    const omissions = omissionsOf({
      record,
      setup,
      isKept: kept !== undefined,
      hasDigests,
      withData,
      secrets: knownSecrets(),
    });
    const failures = failuresOf(record, worst);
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

/** Writes the paths in the commands without the folders of this machine. */
function withShortPaths(setup: Setup, runDirectory: string): Setup {
  const shorten = (text: string) =>
    text.replaceAll(`${runDirectory}/`, 'run/').replaceAll(`${setup.root}/`, setup.root === '/' ? '//' : './');
  const commands = JSON.parse(JSON.stringify(setup.commands), (_, value) =>
    typeof value === 'string' ? shorten(value) : value,
  );
  return { ...setup, commands };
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
