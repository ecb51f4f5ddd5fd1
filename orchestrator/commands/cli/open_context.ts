/** Creates the context of a command, and makes sure that a crash of this process also ends its children. */

import { resolve } from 'node:path';
import { RunDirectories } from '../../context/directory.ts';
import { DataDirectory } from '../../files/data_directory.ts';
import { onHousekeepingWarning } from '../../files/housekeeping.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import { EXIT } from '../../model/exit_code.ts';
import { type Context, type Place, withProgramNames } from './context.ts';
import { complaint } from './error_document.ts';
import type { Cli } from './flags.ts';
import { LAUNCHER_VARIABLE, SignalWatch } from './signals.ts';
import { manifestHere } from './system_choice.ts';
import { showPrograms } from './verbose.ts';

export async function openContext(cli: Cli, isVerbose: boolean): Promise<Context> {
  const { root, workingDirectory, isCalledByNpm, terminal } = cli;
  const write = (text: string) => terminal.stderr.write(`${text}\n`);
  const signals = new SignalWatch((message) => write(`\n${withProgramNames(cli, message)}`));
  guard(signals, (error) => write(`\n${complaint(cli, error, isVerbose)}`));
  onHousekeepingWarning((message) =>
    write(`${terminal.errColors.yellow('warning')}: ${withProgramNames(cli, message)}`),
  );
  const data = dataDirectory(cli, cli.environment.GAMEDAY_DIRECTORY);
  // This also covers what another process wrote for this command, or an earlier command that was killed.
  process.prependOnceListener('exit', () => {
    for (const each of [data, ...data.others().map((other) => other.data)]) each.noteUse();
  });
  if (isVerbose) showPrograms((line) => write(terminal.errColors.dim(line)));
  return {
    root,
    workingDirectory,
    isCalledByNpm,
    isVerbose,
    terminal,
    signals,
    ownCommand: [process.execPath, ...process.execArgv, ...process.argv.slice(1)],
    systems: await Systems.project(root),
    catalogue: new ScenarioCatalogue(root),
    directories: new RunDirectories(data),
  };
}

function dataDirectory(place: Place, named: string | undefined): DataDirectory {
  const { root, workingDirectory } = place;
  return named ? DataDirectory.named(resolve(named), manifestHere(place)) : DataDirectory.near(workingDirectory, root);
}

/** Handles the events that would end this process at once and leave a run's children behind. */
function guard(signals: SignalWatch, complain: (error: unknown) => void): void {
  process.on('uncaughtException', (error) => {
    signals.endChildren();
    complain(error);
    process.exit(EXIT.couldNotRun);
  });
  const launcher = Number(process.env[LAUNCHER_VARIABLE]);
  delete process.env[LAUNCHER_VARIABLE];
  // The variable may be inherited from an earlier ancestor, where it meant another process.
  if (launcher === process.ppid) signals.followLauncher(launcher);
}
