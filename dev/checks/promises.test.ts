import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { plan } from './plan.ts';
import { projectFiles } from './project_files.ts';
import { PROMISES } from './promises.ts';

const root = join(import.meta.dirname, '../..');
const read = (page: string) => readFileSync(join(root, page), 'utf8');
const readme = read('README.md');
const OTHER_PAGES = projectFiles(root, 'docs/*.md', 'docs/guides/*.md', 'docs/reference/*.md');
const quotes = PROMISES.flatMap((promise) => promise.quotes);
const isGuarded = (text: string) => quotes.some((quote) => text.includes(quote));
/** They say what Gameday does not do. */
const NO_PROMISES = ['**Platforms.**', '**Never run.**'];

test('each promise stands in the README or the manual', () => {
  const pages = [readme, ...OTHER_PAGES.map(read)].join('\n');
  expect(quotes.filter((quote) => !pages.includes(quote))).toEqual([]);
});

test('each command that the README shows has a guard', () => {
  const commands = [...readme.matchAll(/^```sh\n(.*?)\n```/gms)].flatMap(([, block]) => block!.split('\n'));
  expect(commands.length).toBeGreaterThan(10);
  expect(commands.filter((command) => !isGuarded(command))).toEqual([]);
});

test('each bold claim of the README has a guard', () => {
  const claims = readme.match(/\*\*.*?\*\*/g)!;
  expect(claims.filter((claim) => !isGuarded(claim) && !NO_PROMISES.includes(claim))).toEqual([]);
});

test('a pull request runs every guard', () => {
  const { files } = plan(root, ['ci', '--turn', '0']);
  const guards = PROMISES.flatMap((promise) => promise.guards);
  const isRun = ({ path, title }: (typeof guards)[number]) =>
    files.some((file) => file.path === path && (file.titles?.some((each) => each === title) ?? true));
  expect(guards.filter((guard) => !isRun(guard))).toEqual([]);
});
