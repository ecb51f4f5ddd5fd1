/** Writes the files of `init`, all or none, and says how to go on. */

import { join } from 'node:path';
import { existingFiles, type HomeFile, writeHome } from '../../inputs/init/home.ts';
import { GamedayError } from '../../model/error.ts';
import { type Context, commandOn, MANIFEST, pathWord, print } from '../cli/context.ts';
import type { Destination } from './options.ts';

/** Files of a template that a project often has, and that Gameday does not need. The project's own stay. */
const OPTIONAL = ['README.md', 'tsconfig.json'];

/**
 * @param remedy what to do about files that are in the way
 * @throws USAGE
 */
export function writeFiles(
  context: Context,
  { word, directory }: Destination,
  name: string,
  all: readonly HomeFile[],
  remedy = 'Move them, or choose another directory',
): void {
  const existing = existingFiles(directory, all);
  const blocking = existing.filter((path) => !OPTIONAL.includes(path));
  if (blocking.length > 0)
    throw new GamedayError(
      'USAGE',
      `nothing was written, because these files already exist in ${word}:\n${blocking.map((path) => `  ${path}`).join('\n')}\n${remedy}`,
    );
  const files = all.filter(({ path }) => !existing.includes(path));
  writeHome(directory, files);
  print(context, `${context.terminal.outColors.green('✔')} ${name}: created in ${pathWord(context, directory)}`);
  for (const { path } of files) print(context, `  ${path}`);
}

/** @param preparation a shell command that has to run before Gameday's commands */
export function printNextSteps(
  context: Context,
  { directory }: Destination,
  commands: readonly string[],
  preparation?: string,
): void {
  print(context, `\n${context.terminal.outColors.bold('Next')}`);
  if (preparation !== undefined) print(context, `  ${preparation}`);
  for (const next of commands) print(context, `  ${commandOn(context, next, join(directory, MANIFEST))}`);
}
