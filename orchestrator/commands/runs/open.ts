import { messageOf } from '../../../basics/message_of.ts';
import type { RunDirectory } from '../../context/directory.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { ProjectHistory, readConfinedRecord, servePages, showRun, Viewer } from '../../run/index.ts';
import { type Context, note } from '../cli/context.ts';
import { findPruned, noteChoice, refuseRunning, viewerHost, withDirectory } from './stored_run.ts';

export async function openCommand(
  context: Context,
  word: string | undefined,
  flags: { readonly port?: number },
): Promise<ExitCode> {
  const directory = await chooseRun(context, word);
  const host = viewerHost(context);
  await servePages(host, directory, flags.port, async (wait) => {
    if (directory === undefined) return wait();
    return withDirectory(context, directory, async (input) => {
      await using viewer = await Viewer.start(host, 'open');
      await showRun(host, input, viewer, wait);
    });
  });
  return EXIT.pass;
}

/** Returns undefined if only the history can be shown. */
async function chooseRun(context: Context, word: string | undefined): Promise<RunDirectory | undefined> {
  const { directories, workingDirectory, root } = context;
  let directory: RunDirectory | undefined;
  try {
    directory = directories.find(word, workingDirectory);
    await readConfinedRecord(directory);
    refuseRunning(directory.path);
    noteChoice(context, directory);
    return directory;
  } catch (error) {
    if (!(error instanceof GamedayError) || directory?.isOutside) throw error;
    if (word !== undefined) {
      if (directory !== undefined) throw error;
      note(context, `The folder of ${findPruned(context, word, error).id} is gone. The history has its figures.`);
      return undefined;
    }
    if (new ProjectHistory(root, directories.data).isEmpty()) throw error;
    if (directory !== undefined) note(context, `The last run is not shown: ${messageOf(error)}`);
    return undefined;
  }
}
