/** Takes a real program from conda-forge on a machine without a client. A local server plays GitHub, with the real micromamba. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { obtain } from './obtain.ts';
import { obtainPrograms } from './programs/obtain.ts';
import { thisMachine } from './surroundings.ts';
import { folderForAllTests } from './testing/folders.ts';
import { serveMicromamba } from './testing/release_server.ts';

const home = folderForAllTests();

test("micromamba is downloaded and installs Redis, and keeps its packages in Gameday's cache", async () => {
  await using server = await serveMicromamba(readFileSync((await obtain(['micromamba'])).get('micromamba')!.path));
  const shell = Object.entries(process.env).filter(([name]) => !/^(GAMEDAY_|XDG_|MAMBA_ROOT)/.test(name));
  const environment = { ...Object.fromEntries(shell), HOME: home, PATH: '/usr/bin:/bin', GAMEDAY_MIRROR: server.url };
  const [redis] = await obtainPrograms(['conda:redis-server@8.8'], { surroundings: { ...thisMachine(), environment } });
  expect(server.requests).toHaveLength(2);
  expect(execFileSync(join(redis!.folder, 'redis-server'), ['--version'], { encoding: 'utf8' })).toContain('v=8.8');
  // Every client notes its environments in `.conda`.
  expect(readdirSync(home)).toEqual(['.cache', '.conda']);
  expect(readdirSync(join(home, '.cache'))).toEqual(['gameday']);
  expect(readdirSync(join(home, '.cache/gameday/tools/micromamba/root'))).toContain('pkgs');
}, 600_000);
