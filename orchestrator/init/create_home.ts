import { resolve } from 'node:path';
import { initFromExample } from './from_example.ts';
import { initFromRepository, searchRepository } from './from_repository.ts';
import { initFromTemplate } from './from_template.ts';
import { checkDirectory, type InitOptions, type Surroundings } from './options.ts';
import type { CreatedHome } from './writing.ts';

/**
 * Writes a home for a user's system: from an example, from the files of the user's repository, or from the template.
 * @param word the folder, as the user has typed it
 * @throws USAGE, RULES_INVALID
 */
export async function createHome(surroundings: Surroundings, word: string, options: InitOptions): Promise<CreatedHome> {
  const destination = { ...surroundings, word, directory: resolve(surroundings.workingDirectory, word) };
  checkDirectory(word, destination.directory);
  if (options.from !== undefined) return initFromExample(destination, options.from, options);
  const search = searchRepository(destination, options);
  return 'repository' in search
    ? initFromRepository(destination, options, search.repository)
    : initFromTemplate(destination, options, search.note);
}
