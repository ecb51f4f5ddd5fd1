import { beforeAll, expect, test } from '@jest/globals';
import { commandsPage } from './commands.ts';

let page: string;
beforeAll(async () => {
  page = await commandsPage();
});
const section = (heading: string) => page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));

test('a flag that commands share is explained once, and each of them names it', () => {
  expect(page.match(/^- `--time-scale /gm)).toHaveLength(1);
  expect(section('Shared arguments and flags')).toContain('- `--time-scale <factor>`');
  expect(section('gameday run')).toContain('`--time-scale`');
  expect(section('gameday start')).toContain('`--time-scale`');
});

test('a command explains a flag that has another meaning in the shared list', () => {
  expect(section('Shared arguments and flags')).toContain('- `--from <time>`');
  expect(section('gameday init')).toContain('- `--from <example>`');
});
