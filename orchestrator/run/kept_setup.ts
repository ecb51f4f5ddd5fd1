/** Reads the user's files for their secrets. A run that does not pass keeps them and its commands, for `report --bundle`. */
import { messageOf } from '../../basics/message_of.ts';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { SetupRecorder } from '../bundle/index.ts';
import type { RunContext } from '../context/run_context.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';

export interface RunSetup {
  /** Reads the files that only the started commands name. Call it before the report, which must mask their secrets. */
  followCommands(): void;
  keep(): void;
}

/** Reads the files now, to store them when the run is over. A failure is only a warning. */
export function recordSetup({ options, journal, registry }: RunContext): RunSetup {
  const { path } = journal.directory;
  const warn = (error: unknown) =>
    options.emit({ type: 'warning', message: `could not save the files of the run: ${messageOf(error)}` });
  const orWarn = <Result>(work: () => Result) => {
    try {
      return work();
    } catch (error) {
      return void warn(error);
    }
  };
  const recorder = orWarn(() => new SetupRecorder(journal.record, options.loaded.home));
  return {
    followCommands: () => orWarn(() => recorder?.followCommands(path, registry.commands.list())),
    keep() {
      const { verdict, error } = journal.record;
      const hasFinding = verdict === undefined ? error !== undefined : verdict.result !== 'pass';
      if (hasFinding) orWarn(() => recorder?.keep(path, registry.commands.list()));
    },
  };
}

/**
 * Learns the secrets in the user's files for trials and gates, which keep no setup. It reads them once for each script, and then
 * returns the recorder that can follow the members' commands.
 */
export function learnProjectFiles(
  { scenario, file, manifest, home }: LoadedScenario,
  manifestFile: string | undefined,
): SetupRecorder | undefined {
  if (!knownSecrets().isNew(`project ${manifestFile} ${scenario.load.script}`)) return undefined;
  return new SetupRecorder({ scenario, scenarioPath: file, files: manifest.files, manifestFile }, home);
}
