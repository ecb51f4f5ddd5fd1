// @needs time

/** Builds a tiny module with the real Go, from a module proxy in a folder. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@jest/globals';
import { configure, TextReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';
import { thisMachine } from '../surroundings.ts';
import { folderForAllTests } from '../testing/folders.ts';
import { obtainPrograms } from './obtain.ts';

const MODULE = 'example.com/tiny/v2';
/** `go install` refuses this module, as it does etcd's server. */
const FILES = {
  'go.mod': `module ${MODULE}\n\ngo 1.21\n\nreplace example.com/other => ../other\n`,
  'main.go': 'package main\n\nfunc main() { println("tiny") }\n',
  'store/store.go': 'package store\n',
};

const folder = folderForAllTests();

async function publish(version: string): Promise<void> {
  const versions = join(folder, 'proxy', MODULE, '@v');
  mkdirSync(versions, { recursive: true });
  configure({ useWebWorkers: false });
  const zip = new ZipWriter(new Uint8ArrayWriter());
  for (const [name, text] of Object.entries(FILES)) await zip.add(`${MODULE}@${version}/${name}`, new TextReader(text));
  writeFileSync(join(versions, `${version}.zip`), await zip.close());
  writeFileSync(join(versions, `${version}.mod`), FILES['go.mod']);
  writeFileSync(join(versions, `${version}.info`), JSON.stringify({ Version: version }));
  writeFileSync(join(versions, 'list'), `${version}\n`);
}

function obtain(name: string) {
  const environment = {
    ...process.env,
    XDG_CACHE_HOME: folder,
    // Packages that this machine has compiled before are not compiled again.
    GOCACHE: execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim(),
    GOMODCACHE: join(folder, 'modules'),
    GOFLAGS: '-modcacherw',
    GOPROXY: pathToFileURL(join(folder, 'proxy')).href,
    GOSUMDB: 'off',
  };
  return obtainPrograms([name], { surroundings: { ...thisMachine(), environment } });
}

test('a module with a replace directive is built, and what cannot be built is told', async () => {
  await publish('v2.1.3');
  const [program] = await obtain(`go:${MODULE}@v2.1`);
  expect(program).toMatchObject({ name: 'tiny', version: '2.1.3' });
  expect(spawnSync(join(program!.folder, 'tiny'), { encoding: 'utf8' }).stderr).toBe('tiny\n');
  await expect(obtain(`go:${MODULE}@v2.9.9`)).rejects.toThrow(/v2\.9\.9.*\nWhat to do: check the package/);
  await expect(obtain(`go:${MODULE}/store@v2.1.3`)).rejects.toThrow('is a library');
}, 600_000);
