/** `init`: describes a user's system to Gameday. Each of its modes has a file beside this one. */

import { resolve } from 'node:path';
import type { ExitCode } from '../../model/exit_code.ts';
import type { Context } from '../cli/context.ts';
import { initFromExample } from './from_example.ts';
import { initFromRepository, searchRepository } from './from_repository.ts';
import { initFromTemplate } from './from_template.ts';
import { checkDirectory, type InitFlags } from './options.ts';

export async function initCommand(context: Context, word: string, flags: InitFlags): Promise<ExitCode> {
  const destination = { word, directory: resolve(context.workingDirectory, word) };
  checkDirectory(word, destination.directory);
  if (flags.from !== undefined) return initFromExample(context, destination, flags.from, flags);
  const search = searchRepository(context, destination, flags);
  return 'repository' in search
    ? initFromRepository(context, destination, flags, search.repository)
    : initFromTemplate(context, destination, flags, search.note);
}
