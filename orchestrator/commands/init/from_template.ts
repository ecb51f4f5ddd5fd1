/** The mode of `init` that writes a whole home from the template: manifest, scripts, scenarios, rules and a runbook. */

import { basename } from 'node:path';
import { writeHomeLibrary } from '../../files/home_library.ts';
import { homeFiles } from '../../inputs/init/home.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { type Context, print } from '../cli/context.ts';
import { checkedName, type Destination, type InitFlags, nodesOf } from './options.ts';
import { printNextSteps, writeFiles } from './writing.ts';

/** @param note why it is the template */
export function initFromTemplate(
  context: Context,
  destination: Destination,
  flags: InitFlags,
  note?: string,
): ExitCode {
  const { directory } = destination;
  const name = checkedName(flags.name ?? basename(directory), flags.name === undefined, context.systems.names());
  const files = homeFiles({ name, ...nodesOf(flags, context.workingDirectory, directory) });
  writeFiles(context, destination, name, files);
  writeHomeLibrary(directory);
  if (flags.command === undefined && flags.targets === undefined) {
    const why = note === undefined ? '' : `${note}\n`;
    print(context, `\n${why}system.ts starts each node with \`node server.mjs\`: change that to your own command.`);
  }
  printNextSteps(context, destination, ['check', 'run', 'drill --all']);
  return EXIT.pass;
}
