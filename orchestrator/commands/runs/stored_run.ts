/** Opens a run that is over, for `recheck`, `report` and `open`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { recallRun } from '../../bundle/index.ts';
import { lockDirectory, type RunDirectory } from '../../context/directory.ts';
import type { StageInput } from '../../context/options.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES } from '../../model/record.ts';
import { pathFrom } from '../../model/shell_word.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import type { HistoryEntry } from '../../report/history/index.ts';
import { ProjectHistory, readConfinedRecord, runRegistry, type ViewerHost } from '../../run/index.ts';
import { type Context, note, pathWord, print, programName } from '../cli/context.ts';
import { obtainOptionalTools, obtainTools } from '../cli/obtain_tools.ts';

/** Finds the run, locks its directory, and obtains Prometheus to read its series. */
export async function withRun(
  context: Context,
  word: string | undefined,
  work: (input: StageInput) => Promise<ExitCode>,
): Promise<ExitCode> {
  const directory = context.directories.find(word, context.workingDirectory);
  noteChoice(context, directory);
  return withDirectory(context, directory, work);
}

export async function withDirectory<T>(
  context: Context,
  directory: RunDirectory,
  work: (input: StageInput) => Promise<T>,
): Promise<T> {
  const record = await readConfinedRecord(directory);
  recallRun({ root: context.root, record, directory });
  refuseLeftovers(context, directory);
  const unlock = lockDirectory(directory.path);
  try {
    // An archive keeps no empty folders.
    makeFolder(join(directory.path, RUN_FILES.logs));
    // The new registry comes first: a forced exit would kill the processes that the old one names.
    const registry = runRegistry(directory);
    context.signals.watch(directory.path);
    const { signal } = context.signals;
    const tools = await obtainTools(context, ['prometheus']);
    const onProgress = (what: string) => note(context, what);
    const program = programName(context);
    return await work({ root: context.root, record, directory, tools, registry, signal, onProgress, program });
  } finally {
    unlock();
  }
}

/**
 * Returns the small record of the run that has this id, or one that starts with it. Without a word it is the last run.
 * @param missing the error of the search for its folder, which is thrown if the history does not have the run either
 */
export function findPruned({ root, directories }: Context, word: string | undefined, missing: unknown): HistoryEntry {
  const history = new ProjectHistory(root, directories.data);
  const runs = history.read().entries.filter(({ kind, id }) => kind === 'run' && id.startsWith(word ?? ''));
  const [run, ...others] = word === undefined ? runs.slice(0, 1) : runs;
  if (run === undefined || [...history.folders('runs').keys()].some((id) => id.startsWith(word ?? run.id)))
    throw missing;
  if (others.length === 0) return run;
  const ids = runs.slice(0, OTHERS_NAMED).map(({ id }) => id);
  throw new GamedayError('RUN_UNKNOWN', `"${word}" matches ${runs.length} runs: ${ids.join(', ')}`);
}

/** At most this many runs of an artifact are named besides the chosen one. */
const OTHERS_NAMED = 5;

export function noteChoice(context: Context, { path, others = [] }: RunDirectory): void {
  if (others.length === 0) return;
  const named = others.slice(0, OTHERS_NAMED).map((other) => `  ${pathWord(context, other)}`);
  const rest = others.length > OTHERS_NAMED ? [`  and ${others.length - OTHERS_NAMED} more`] : [];
  const choice = `using ${pathWord(context, path)}, the first of ${others.length + 1} runs (failed runs come first). The others:`;
  note(context, [choice, ...named, ...rest].join('\n'));
}

/** The command replaces the run's process registry, which would lose track of a killed run's processes. */
function refuseLeftovers(context: Context, directory: RunDirectory): void {
  const left = findLeftovers(context.directories.base).leftovers.filter(({ runId }) => runId === directory.id);
  if (left.length === 0) return;
  throw new GamedayError(
    'RUN_IN_USE',
    `${left.length} processes of ${directory.id} are still running: stop them with \`${programName(context)} down --all\`, or continue the run with \`${programName(context)} resume ${directory.id}\``,
  );
}

/** Returns the word by which a command finds this run: its id in a data directory, and otherwise its path. */
export function nameOf({ directories, workingDirectory }: Context, { id, path }: RunDirectory): string {
  return directories.ofProject().some((run) => run.path === path) ? id : pathFrom(workingDirectory, path);
}

/** Connects the viewer of `open` and `run --observe` to the terminal. */
export function viewerHost(context: Context): ViewerHost {
  return {
    root: context.root,
    data: context.directories.data,
    signal: context.signals.signal,
    print: (text) => print(context, text),
    note: (text) => note(context, text),
    obtainGrafana: async () => (await obtainOptionalTools(context, ['grafana'])).get('grafana'),
  };
}

/** Throws if the run has no report yet, and its command still holds its lock. */
export function refuseRunning(path: string): void {
  if (existsSync(join(path, RUN_FILES.reportHtml))) return;
  const unlock = lockDirectory(path);
  unlock();
}
