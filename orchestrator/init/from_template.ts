/** The mode of `init` that writes a whole home from the template: manifest, scripts, scenarios, rules and a runbook. */

import { basename } from 'node:path';
import { writeHomeLibrary } from '../files/home_library.ts';
import { homeFiles } from './home.ts';
import { checkedName, checkedNodeOptions, type Destination, type InitOptions } from './options.ts';
import { type CreatedHome, writeFiles } from './writing.ts';

/** @param note says why the template is used */
export function initFromTemplate(destination: Destination, flags: InitOptions, note?: string): CreatedHome {
  const { directory } = destination;
  const name = checkedName(flags.name ?? basename(directory), flags.name === undefined, destination.takenNames);
  const files = homeFiles({ name, ...checkedNodeOptions(flags, destination.workingDirectory, directory) });
  const written = writeFiles(destination, name, files);
  writeHomeLibrary(directory);
  const isStartGiven = flags.command !== undefined || flags.targets !== undefined;
  const start = 'system.ts starts each node with `node server.mjs`: change that to your own command.';
  const summary = isStartGiven ? undefined : { rows: [], notes: [...(note === undefined ? [] : [note]), start] };
  return { ...written, summary, commands: ['check', 'run', 'drill --all'] };
}
