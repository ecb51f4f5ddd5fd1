/**
 * What Gameday puts into `.gameday/` of a home, so that the files of a home need nothing outside of it: the library of load scripts, since
 * k6 imports relative paths and URLs only, and the schema of scenarios for editors. A home can then be moved, and used by a colleague.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DATA_FOLDER, hideFromGit, makeFolder } from './data_directory.ts';
import { replaceFile } from './replace_file.ts';

const ROOT = join(import.meta.dirname, '../..');
/** From a home. */
export const K6_LIBRARY = `${DATA_FOLDER}/k6`;

/** Files of the library of load scripts, such as `register.ts`. */
export function k6Library(): string[] {
  const names = readdirSync(join(ROOT, 'loadtests/lib'));
  return [...names.filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts')), 'profiles.ts'];
}

/** Writes what is missing, or from another version. @throws DATA_NOT_WRITABLE */
export function writeHomeLibrary(home: string): void {
  writeChanged(home, `${DATA_FOLDER}/scenario.schema.json`, sourceText('scenarios/scenario.schema.json'));
  for (const name of k6Library()) writeChanged(home, `${K6_LIBRARY}/${name}`, k6Source(name));
}

/** Here all files are in one folder. */
function k6Source(name: string): string {
  const text = sourceText(name === 'profiles.ts' ? 'loadtests/profiles.ts' : `loadtests/lib/${name}`);
  return `// A copy: Gameday writes it again when it is another version.\n${text.replaceAll(/ from '(?:\.\.|\.\/lib)\//g, " from './")}`;
}

function sourceText(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

function writeChanged(home: string, path: string, text: string): void {
  const file = join(home, path);
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
  makeFolder(dirname(file), 'make it writable: Gameday puts files there that load scripts import');
  hideFromGit(join(home, DATA_FOLDER));
  replaceFile(file, text);
}
