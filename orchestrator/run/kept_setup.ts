/** Keeps the files and commands of a run that does not pass, for `report --bundle`. */
import { messageOf } from '../../basics/message_of.ts';
import { SetupRecorder } from '../bundle/index.ts';
import type { RunContext } from './backend.ts';

/** Reads the files now, and returns the function that stores them when the run is over. A failure is only a warning. */
export function recordSetup({ options, journal, registry }: RunContext): () => Promise<void> {
  const warn = (error: unknown) =>
    options.emit({ type: 'warning', message: `could not keep the files of the run: ${messageOf(error)}` });
  try {
    const recorder = new SetupRecorder(journal.record, options.loaded.home);
    return async () => {
      const { verdict, error } = journal.record;
      const hasFinding = verdict === undefined ? error !== undefined : verdict.result !== 'pass';
      if (hasFinding) await recorder.keep(journal.directory.path, registry.commands.list()).catch(warn);
    };
  } catch (error) {
    return async () => warn(error);
  }
}
