import { beforeAll, expect, test } from '@jest/globals';
import { commandsPage } from './commands.ts';

let page: string;
beforeAll(async () => {
  page = await commandsPage();
});
const section = (heading: string) => page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));

test('a flag that commands share is explained once, and each of them names it', () => {
  expect(page.match(/^- `--inconclusive /gm)).toHaveLength(1);
  expect(section('Shared arguments and flags')).toContain('- `--inconclusive fail|warn`');
  expect(section('gameday run')).toContain('`--inconclusive`');
  expect(section('gameday recheck')).toContain('`--inconclusive`');
});

test('a command explains a flag that has another meaning in the shared list', () => {
  expect(section('Shared arguments and flags')).toContain('- `--from <time>`');
  expect(section('gameday init')).toContain('- `--from <example>`');
});

test('a command links to the flags of a backend only if it takes them all', () => {
  expect(section('gameday gate')).toContain('[Kubernetes flags](#kubernetes-flags)');
  expect(section('gameday kubernetes export')).toContain('`--image`');
  expect(section('gameday kubernetes export')).not.toContain('#kubernetes-flags');
});

test('a command of a bundled system has one line, which names its flags', () => {
  expect(section('The bundled systems')).toMatch(/^- `gameday bombarder storm`: .*`--chaos`/m);
});
