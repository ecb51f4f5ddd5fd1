import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals';
import { DataDirectory } from './data_directory.ts';

let top: string;
beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), 'data-')));
  for (const folder of ['gameday', 'project/tests/store', 'project/tests/other'])
    mkdirSync(join(top, folder), { recursive: true });
});
afterEach(() => rmSync(top, { recursive: true }));

const near = (folder: string) => DataDirectory.near(join(top, folder), join(top, 'gameday'));
const manifest = (home: string) => join(top, 'project/tests', home, 'system.ts');

describe("data of Gameday's own systems", () => {
  test.each(['.git', 'package.json', '.gameday'])('are in the nearest folder above that has a %s', (mark) => {
    mkdirSync(join(top, 'project', mark));
    expect(near('project/tests/store').base).toBe(join(top, 'project/.gameday'));
  });

  test('are not in a folder above that another user has made', () => {
    mkdirSync(join(top, 'project/.gameday'));
    expect(near('project/tests').base).toBe(join(top, 'project/.gameday'));
    const getuid = jest.spyOn(process, 'getuid').mockReturnValue(4711);
    expect(near('project/tests').base).toBe(join(top, 'project/tests/.gameday'));
    getuid.mockRestore();
  });

  test('are in the working directory when it is in no project', () => {
    expect(near('project/tests').base).toBe(join(top, 'project/tests/.gameday'));
  });

  test('are not in the home directory, though that is a project', () => {
    mkdirSync(join(top, 'project/.git'));
    const inHome = (folder: string) =>
      DataDirectory.near(join(top, folder), join(top, 'gameday'), join(top, 'project'));
    expect(inHome('project/tests').base).toBe(join(top, 'project/tests/.gameday'));
  });
});

test('a drill of `lines` that is repeated with --system writes nothing into the installation', () => {
  const lines = join(import.meta.dirname, '../../services/lines/system.ts');
  expect(near('project').ofManifest(lines).base).toBe(near('project').base);
});

describe('data of a system of your own', () => {
  test('are beside its manifest, wherever the command is typed', () => {
    expect(near('gameday').ofManifest(manifest('store')).base).toBe(join(top, 'project/tests/store/.gameday'));
  });

  test('are known where it was used from, also after the project was moved', () => {
    mkdirSync(join(top, 'project/.git'));
    near('project').ofManifest(manifest('store')).make();
    expect(
      near('project')
        .others()
        .map(({ manifestFile }) => manifestFile),
    ).toEqual([manifest('store')]);
    renameSync(join(top, 'project'), join(top, 'moved'));
    const [other] = near('moved').others();
    expect(other?.data.own).toBe(join(top, 'moved/tests/store/.gameday'));
  });

  test('are not noted in their own folder', () => {
    mkdirSync(join(top, 'project/tests/store/.gameday'));
    near('project/tests/store').ofManifest(manifest('store')).make();
    expect(near('project/tests/store').others()).toEqual([]);
  });
});

describe('with GAMEDAY_DIRECTORY', () => {
  const named = (here?: string) => DataDirectory.named(join(top, 'data'), here);

  test('all runs are in one place; clusters and drills of two systems with one name are not', () => {
    const [store, other] = ['store', 'other'].map((home) => named().ofManifest(manifest(home)));
    expect([store!.base, other!.base]).toEqual([join(top, 'data'), join(top, 'data')]);
    expect(store!.own).toMatch(/\/data\/homes\/store-[0-9a-f]{8}$/);
    expect(store!.own).not.toBe(other!.own);
  });

  test('a run of another system of your own is not the last one here', () => {
    expect(named(manifest('store')).isForeign(manifest('other'))).toBe(true);
    expect(named(manifest('store')).isForeign(manifest('store'))).toBe(false);
    expect(named(manifest('store')).isForeign(undefined)).toBe(false);
    expect(named().isForeign(manifest('other'))).toBe(false);
  });
});

describe('making it', () => {
  test('keeps it out of Git, and leaves a folder alone that the user has named', () => {
    near('project').make();
    expect(readFileSync(join(top, 'project/.gameday/.gitignore'), 'utf8')).toBe('*\n');
    DataDirectory.named(join(top, 'data')).make();
    expect(existsSync(join(top, 'data/.gitignore'))).toBe(false);
  });

  test('says what to do when it cannot be made', () => {
    writeFileSync(join(top, 'project/.gameday'), '');
    expect(() => near('project').make()).toThrow(/cannot write to .*project\/\.gameday \(EEXIST\).*GAMEDAY_DIRECTORY/);
  });
});
