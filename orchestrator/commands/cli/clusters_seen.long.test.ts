// @needs time

/** Standing clusters of systems of your own: whose they are, and where they are found. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { Playground, portForUp } from '../../testing/cli.ts';

const homes = new Homes();
/** All commands here have the same GAMEDAY_DIRECTORY. */
const playground = new Playground();
const gameday = (...words: string[]) => playground.run(...words);

afterAll(async () => {
  await playground.remove();
  homes.remove();
}, 30_000);

test('two systems with one name share no cluster, also with GAMEDAY_DIRECTORY', async () => {
  const [first, second] = ['first', 'second'].map((name) => homes.with(name, ''));
  expect(await gameday('up', '--system', first!, '--port', String(portForUp()))).toMatchObject({ code: 0 });
  expect((await gameday('status', '--system', second!)).stdout).toMatch(/^bare is not running/);
  expect((await gameday('down', '--system', second!)).stdout).toMatch(/^bare was not running/);
  expect((await gameday('status', '--system', first!)).stdout).toMatch(/^node 1 .* ready/m);
  expect((await gameday('down', '--system', first!, '--delete-data')).stdout).toMatch(/2 processes/);
}, 60_000);

test('a cluster that an earlier version started is still found', async () => {
  const manifest = homes.with('earlier', '');
  const up = ['up', '--system', manifest, '--port', String(portForUp())];
  expect(await gameday(...up)).toMatchObject({ code: 0 });
  // That version kept it under the name of the system, and had no list of homes.
  const [home] = readdirSync(join(playground.directory, 'homes')).filter((name) => name.startsWith('earlier-'));
  mkdirSync(join(playground.directory, 'up'), { recursive: true });
  renameSync(join(playground.directory, 'homes', home!, 'up/bare'), join(playground.directory, 'up/bare'));
  rmSync(join(playground.directory, 'homes.json'));

  expect((await gameday('status', '--system', manifest)).stdout).toMatch(/^node 1 .* ready/m);
  expect((await gameday('down', 'bare')).stdout).toMatch(/2 processes/);
  expect(await gameday(...up)).toMatchObject({ code: 0 });
  expect(existsSync(join(playground.directory, 'homes', home!, 'up/bare'))).toBe(false);
  expect((await gameday('down', '--system', manifest, '--delete-data')).stdout).toMatch(/2 processes/);
  expect(existsSync(join(playground.directory, 'up/bare'))).toBe(false);
}, 60_000);
