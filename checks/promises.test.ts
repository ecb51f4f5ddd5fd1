import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { plan } from './plan.ts';
import { PROMISES } from './promises.ts';

const root = join(import.meta.dirname, '..');
const readme = readFileSync(join(root, 'README.md'), 'utf8');
const quotes = PROMISES.flatMap((promise) => promise.quotes);
const isGuarded = (text: string) => quotes.some((quote) => text.includes(quote));
/** They say what Gameday does not do. */
const NO_PROMISES = ['**Limits.**', '**Never run.**'];

test('each promise stands in the README', () => {
  expect(quotes.filter((quote) => !readme.includes(quote))).toEqual([]);
});

test('each command that the README shows has a guard', () => {
  const commands = [...readme.matchAll(/^```sh\n(.*?)\n```/gms)].flatMap(([, block]) => block!.split('\n'));
  expect(commands.length).toBeGreaterThan(20);
  expect(commands.filter((command) => !isGuarded(command))).toEqual([]);
});

test('each claim of "What to expect" has a guard', () => {
  const claims = readme.match(/^- \*\*.*?\*\*/gm)!.map((claim) => claim.slice(2));
  expect(claims.filter((claim) => !isGuarded(claim) && !NO_PROMISES.includes(claim))).toEqual([]);
});

test('a pull request runs every guard', () => {
  const { files } = plan(root, ['ci']);
  const guards = PROMISES.flatMap((promise) => promise.guards);
  const isRun = ({ path, title }: (typeof guards)[number]) =>
    files.some((file) => file.path === path && (file.titles?.some((each) => each === title) ?? true));
  expect(guards.filter((guard) => !isRun(guard))).toEqual([]);
});
