/** The examples that `init --from` copies: the folders of `examples/` that stand alone, by a `package.json` or a Compose file. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { DATA_FOLDER } from '../files/data_directory.ts';
import { K6_LIBRARY } from '../files/home_library.ts';
import type { HomeFile } from './home.ts';

const EXAMPLES = join(import.meta.dirname, '../../examples');
export const PACKAGE_FILE = 'package.json';
const COMPOSE_FILE = 'compose.yaml';
/** What works only in a clone of Gameday: the tests, what only its compiler reads, and the generator of a dashboard. */
const NOT_COPIED = ['**/node_modules/**', '**/*.test.ts', '**/tsconfig.json', '**/*.d.mts', 'dashboard.ts'];

export function exampleNames(): string[] {
  return globSync(`*/{${PACKAGE_FILE},${COMPOSE_FILE}}`, { cwd: EXAMPLES }).map(dirname).sort();
}

/** Returns all files of an example that is a team's repository, and so has no manifest. Undefined for the others. */
export function repositoryFiles(example: string): HomeFile[] | undefined {
  const folder = join(EXAMPLES, example);
  if (!existsSync(join(folder, COMPOSE_FILE))) return undefined;
  const paths = globSync('**/*', { cwd: folder, ignore: ['**/node_modules/**', 'system.ts', 'scenarios/**'] });
  return paths.sort().map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
}

/** Returns the files of an example, for a system called `name`. None of them refers to a path outside the home. */
export function exampleFiles(example: string, name: string): HomeFile[] {
  const folder = join(EXAMPLES, example);
  const others = globSync('**/*', { cwd: folder, ignore: ['README.md', PACKAGE_FILE, ...NOT_COPIED] });
  const depth = (path: string) => path.split('/').length;
  others.sort((one, other) => depth(one) - depth(other) || one.localeCompare(other, 'en'));
  return ['README.md', ...others, PACKAGE_FILE].map((path) => ({
    path,
    text: standingAlone(readFileSync(join(folder, path), 'utf8'), example)
      .replace(`  name: '${example}',`, `  name: '${name}',`)
      .replace(new RegExp(`^(system|id): ${example}`, 'gm'), `$1: ${name}`),
  }));
}

/** Replaces the paths that lead from an example into Gameday's tree by what a user's home has instead. */
function standingAlone(text: string, example: string): string {
  return text
    .replace(/'(?:\.\.\/)+api\/system\.ts'/g, "'gameday'")
    .replaceAll('../../scenarios/scenario.schema.json', `${DATA_FOLDER}/scenario.schema.json`)
    .replaceAll('../../loadtests/lib/', `${K6_LIBRARY}/`)
    .replace(/\[([^\]]+)\]\((?:\.\.\/){2,}(docs\/[^)#]+)[^)]*\)/g, "$1 (Gameday's `$2`)")
    .replace(/^npx gameday /gm, 'gameday ')
    .replace(/^> Commands on this page .* need a clone of Gameday\.\n\n/m, '')
    .replace(new RegExp(` --system (?:\\./)?examples/${example}/system\\.ts`, 'g'), '')
    .replace(new RegExp(`(}}|runbook_url: )examples/${example}/`, 'g'), '$1');
}

/** Returns the packages that an example imports, as arguments for `npm install`. */
export function examplePackages(example: string): string[] {
  const text = readFileSync(join(EXAMPLES, example, PACKAGE_FILE), 'utf8');
  const { dependencies = {} } = JSON.parse(text) as { readonly dependencies?: Readonly<Record<string, string>> };
  return Object.entries(dependencies).map(([name, range]) => `${name}@${range}`);
}
