import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { giveTree } from '../../files/owned_tree.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { SudoUser } from './sudo_user.ts';

const [ROOT, USER, NODE, OTHER] = [0, 4711, 4712, 4713];
const OWNER = { uid: USER, gid: USER };

describeWith('root', process.platform === 'linux' && process.getuid?.() === 0)('under sudo', () => {
  let folder: string;
  const at = (name: string) => join(folder, name);
  const ownersOf = (...names: string[]) => Object.fromEntries(names.map((name) => [name, lstatSync(at(name)).uid]));
  const give = (name: string) => new SudoUser(OWNER, 0).give(at(name));
  const expectOwners = (owners: Record<string, number>) => expect(ownersOf(...Object.keys(owners))).toEqual(owners);
  function write(name: string, text = ''): void {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'gameday-sudo-'));
    write('outside/file');
    write('home/data/run/processes.json');
    chownSync(at('home'), USER, USER);
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test("the files of root and of nodes become the user's, and another user's run does not", () => {
    write('home/data/run/nodes/log');
    write('home/data/other/run.json');
    for (const name of ['run/nodes', 'run/nodes/log']) chownSync(at(`home/data/${name}`), NODE, NODE);
    chownSync(at('home/data'), USER, USER);
    chownSync(at('home/data/other'), OTHER, OTHER);
    give('home/data');
    expectOwners({
      'home/data/run': USER,
      'home/data/run/nodes/log': USER,
      'home/data/other': OTHER,
      'home/data/other/run.json': ROOT,
    });
  });

  test('nothing is given away through a link, a hard link or a pipe', () => {
    write('outside/linked');
    symlinkSync(at('outside'), at('home/data/to-folder'));
    symlinkSync(at('outside/file'), at('home/data/to-file'));
    symlinkSync(at('outside'), at('home/top'));
    linkSync(at('outside/linked'), at('home/data/hard'));
    execFileSync('mkfifo', [at('home/data/processes.json')]);
    for (const name of ['home/data', 'home/top', 'home/top/file']) give(name);
    expectOwners({ outside: ROOT, 'outside/file': ROOT, 'outside/linked': ROOT, 'home/data/to-file': USER });
  });

  test('a folder that is swapped for a link meanwhile leads nowhere else', () => {
    write('home/data/swapped/file');
    giveTree(at('home/data/swapped'), OWNER, ({ depth }) => {
      if (depth > 0) return 'give';
      renameSync(at('home/data/swapped'), at('home/data/moved'));
      symlinkSync(at('outside'), at('home/data/swapped'));
      return 'give';
    });
    expectOwners({ outside: ROOT, 'outside/file': ROOT, 'home/data/moved/file': USER });
  });

  test('a hard link that is removed after it was opened is not taken for the only name', () => {
    linkSync(at('outside/file'), at('home/hard'));
    giveTree(at('home/hard'), OWNER, () => {
      rmSync(at('home/hard'));
      return 'give';
    });
    expectOwners({ 'outside/file': ROOT });
  });

  test('in a folder that all share, only what the command has created is given', () => {
    chmodSync(at('outside'), 0o1777);
    new SudoUser(OWNER, Date.now() + 1000).give(at('outside/file'));
    expectOwners({ 'outside/file': ROOT });
    give('outside/file');
    expectOwners({ 'outside/file': USER });
  });

  test("a running cluster keeps its files, and the image of a disk stays root's", () => {
    const processes = [{ name: 'node 0', ...identify(process.pid) }];
    write('home/data/up/processes.json', JSON.stringify({ version: 1, runId: 'up', processes }));
    write('home/data/run/nodes/node_0.ext4');
    give('home/data');
    expectOwners({ 'home/data/run': USER, 'home/data/up': ROOT, 'home/data/run/nodes/node_0.ext4': ROOT });
  });

  test('the tool cache and the caches of its clients are given where the home is kept', () => {
    for (const name of ['.cache/gameday/tools/k6', '.cache/other/file', 'go/pkg/mod/file']) write(`home/${name}`);
    new SudoUser(OWNER, 0).giveCaches({ HOME: at('home') });
    expectOwners({
      'home/.cache': USER,
      'home/.cache/gameday/tools/k6': USER,
      'home/go/pkg/mod/file': USER,
      'home/.cache/other': ROOT,
    });
  });

  test("what root had in the folder of a package manager before the command stays root's", async () => {
    write('home/.conda/envs/private');
    const since = lstatSync(at('home/.conda/envs/private')).birthtimeMs + 50;
    await until(() => Date.now() > since);
    write('home/.cache/gameday/tools/k6');
    write('home/.conda/pkgs/new');
    new SudoUser(OWNER, since).giveCaches({ HOME: at('home') });
    expectOwners({ 'home/.conda/envs/private': ROOT, 'home/.conda/pkgs/new': USER });
  });

  test("root's own cache stays root's", () => {
    write('outside/.cache/gameday/tools/k6');
    new SudoUser(OWNER, 0).giveCaches({ HOME: at('outside') });
    expectOwners({ 'outside/.cache': ROOT, 'outside/.cache/gameday/tools/k6': ROOT });
  });
});
