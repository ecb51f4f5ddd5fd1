/**
 * Copies the k6 library and the scenario schema for editors into a home's `.gameday/`. k6 imports only relative paths
 * and URLs. With the copies a home needs nothing outside itself, so it can be moved and shared.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { DATA_FOLDER, hideFromGit, makeFolder } from './data_directory.ts';
import { replaceFile } from './replace_file.ts';

/** The folder of the k6 library, relative to a home. */
export const K6_LIBRARY = `${DATA_FOLDER}/k6`;

/** Returns the file names of the k6 library, such as `register.ts`. */
export function k6Library(): string[] {
  const names = readdirSync(join(PROJECT_ROOT, 'loadtests/lib'));
  return [...names.filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts')), 'profiles.ts'];
}

/** Writes the files that are missing or come from another version. Throws DATA_NOT_WRITABLE. */
export function writeHomeLibrary(home: string): void {
  writeChanged(home, `${DATA_FOLDER}/scenario.schema.json`, sourceText('scenarios/scenario.schema.json'));
  for (const name of k6Library()) writeChanged(home, `${K6_LIBRARY}/${name}`, k6Source(name));
}

/** Returns the text of a library file, with its imports adjusted because the copies are all in one folder. */
function k6Source(name: string): string {
  const text = sourceText(name === 'profiles.ts' ? 'loadtests/profiles.ts' : `loadtests/lib/${name}`);
  return `// A copy: Gameday writes it again when it is another version.\n${text.replaceAll(/ from '(?:\.\.|\.\/lib)\//g, " from './")}`;
}

function sourceText(path: string): string {
  return readFileSync(join(PROJECT_ROOT, path), 'utf8');
}

function writeChanged(home: string, path: string, text: string): void {
  const file = join(home, path);
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
  makeFolder(dirname(file), 'make it writable: Gameday puts files there that load scripts import');
  hideFromGit(join(home, DATA_FOLDER));
  replaceFile(file, text);
}
