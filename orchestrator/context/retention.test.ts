import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../tools/testing/folders.ts';
import { comparisonFile } from '../model/record.ts';
import { identify } from '../programs/process/process_tree.ts';
import { lockDirectory, RunDirectories, runId } from './directory.ts';
import { claimRun, commandEnvironment } from './retention.ts';

const folder = folderForEachTest();
afterEach(() => {
  delete process.env.GAMEDAY_COMMAND;
});

let seconds = 0;

/** Stores the runs of a command, each later than all before. Without a command, they are those of an older release. */
function stored(count: number, command?: object): string[] {
  return Array.from({ length: count }, () => {
    const id = runId('x', new Date(Date.UTC(2020, 0, 1, 0, 0, ++seconds)), '0000');
    const path = join(folder, 'runs', id);
    mkdirSync(path, { recursive: true });
    if (command) writeFileSync(join(path, 'command.json'), JSON.stringify({ ...command, at: id.slice(0, 16) }));
    return path;
  });
}

const ended = (count: number) => stored(count, { pid: 1, started: `at second ${seconds}` });
const singleCommands = (count: number) => Array.from({ length: count }, () => ended(1)).flat();

/** Prunes, and counts what is left of each list. */
function left(...lists: string[][]): number[] {
  new RunDirectories(folder).prune();
  return lists.map((paths) => paths.filter(existsSync).length);
}

test('a command keeps all its runs while one of them is among the last 30, and then loses all', () => {
  const suite = ended(40);
  singleCommands(29);
  expect(left(suite)).toEqual([40]);
  singleCommands(1);
  expect(left(suite)).toEqual([0]);
});

test('the last five commands stay, however large they are', () => {
  expect(left(...Array.from({ length: 6 }, () => ended(31)))).toEqual([0, 31, 31, 31, 31, 31]);
});

test('a command that is still running keeps its runs, whatever others make', () => {
  const running = stored(2, identify(process.ppid));
  expect(left(running, singleCommands(35))).toEqual([2, 30]);
});

test('the age of a long run counts from its end', () => {
  const soak = stored(1);
  singleCommands(35);
  process.env.GAMEDAY_COMMAND = JSON.stringify({ pid: 1, started: 'long ago' });
  claimRun(soak[0]!);
  expect(left(soak)).toEqual([1]);
});

test('each run of an older release, or with a damaged file, counts as a command', () => {
  const [oldest, newest] = [stored(5), stored(30)];
  for (const [index, text] of ['{"pid": 1', '7', '{}'].entries())
    writeFileSync(join(oldest[index]!, 'command.json'), text);
  writeFileSync(join(newest[0]!, 'command.json'), '{}');
  expect(left(oldest, newest)).toEqual([0, 30]);
});

test('a run stays if it is kept, is in use, or names a Compose project', () => {
  const old = ended(4);
  new RunDirectories(folder).keep(basename(old[0]!));
  lockDirectory(old[1]!);
  mkdirSync(join(old[2]!, 'compose'));
  singleCommands(30);
  expect(left(old.slice(0, 3), old.slice(3))).toEqual([3, 0]);
});

test('a run stays for as long as one that was compared with it', () => {
  const compared = singleCommands(3);
  for (const index of [1, 2]) writeFileSync(join(compared[index]!, comparisonFile(basename(compared[index - 1]!))), '');
  singleCommands(29);
  expect(left(compared)).toEqual([3]);
  singleCommands(1);
  expect(left(compared)).toEqual([0]);
});

test("a command's runs are its own and those of its child processes", () => {
  const directories = new RunDirectories(folder);
  ended(1);
  const ofChild = stored(1, JSON.parse(commandEnvironment().GAMEDAY_COMMAND!));
  const { path } = directories.create('x', new Date(), false);
  expect(directories.ofCommand()).toEqual([...ofChild, path]);
});
