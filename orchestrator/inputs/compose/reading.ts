/** Reads a user's Compose project, with Compose itself where that is installed. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { COMPOSE_SECRET, GamedayError, hasCode } from '../../model/index.ts';
import { docker, NOT_INSTALLED } from '../../programs/index.ts';
import { readPlainly } from './plain_reading.ts';
import type { ComposeProject } from './project.ts';

/** The names under which Compose finds its file, in the order in which it tries them. */
export const DEFAULT_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/**
 * Reads the project with the services of all profiles. Where Compose is not installed, the files are read without it.
 * @param named absolute paths; later files override earlier ones
 * @throws USAGE for a file that is not valid
 */
export async function readProject(named: readonly string[]): Promise<ComposeProject> {
  const files = withOverride(named);
  // The plain reading always comes first, because its errors have a line and a column.
  const plain = readPlainly(files);
  const words = ['compose', ...files.flatMap((file) => ['--file', file]), '--profile', '*'];
  try {
    const config = await docker([...words, 'config', '--format', 'json'], {
      workingDirectory: dirname(files[0]!),
      defaults: { [COMPOSE_SECRET.variable]: COMPOSE_SECRET.placeholder },
    });
    return { services: {}, ...JSON.parse(config) } as ComposeProject;
  } catch (error) {
    if (!hasCode(error, 'COMPOSE')) throw error;
    if (error.details.reason === NOT_INSTALLED) return plain;
    throw new GamedayError(
      'USAGE',
      `Compose refuses ${files.join(', ')}: ${error.message.replace(/^`.*?` failed: /, '')}`,
    );
  }
}

/** Adds the override file that `docker compose up` would read with a file of a default name. */
function withOverride(files: readonly string[]): readonly string[] {
  const [only] = files;
  if (only === undefined || files.length > 1 || !DEFAULT_FILES.includes(basename(only))) return files;
  const overrides = DEFAULT_FILES.map((name) => join(dirname(only), name.replace('.', '.override.')));
  return [only, ...overrides.filter((file) => existsSync(file)).slice(0, 1)];
}
