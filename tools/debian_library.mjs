/**
 * Gives a fetched program a shared library that a Debian or Ubuntu lacks, without root and without installing anything. apt
 * downloads and verifies the package with the machine's own sources, proxy and keys. This is plain JavaScript, because the Node
 * that runs TypeScript needs libatomic.
 */
import { execFile } from 'node:child_process';
import { copyFile, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { debianPackageOf } from './start_failure.mjs';

const COMMAND_MS_MAX = 180_000;

/** @type {typeof import('./debian_library.d.mts').addLibrary} */
export async function addLibrary(program, library, { environment, signal }) {
  const scratch = await mkdtemp(join(dirname(program), 'apt-'));
  const options = { cwd: scratch, env: environment, signal, timeout: COMMAND_MS_MAX };
  const run = (command, ...words) =>
    promisify(execFile)(command, words, options).catch((error) => {
      signal.throwIfAborted();
      const cause = error.code === 'ENOENT' ? 'it is not on the PATH' : error.stderr?.trim().split('\n').at(-1);
      throw new Error(`${basename(command)} failed: ${cause || error.signal || error.code}`);
    });
  try {
    await downloadPackages([debianPackageOf(library), 'patchelf'], scratch, run);
    const unpacked = join(scratch, 'unpacked');
    for (const file of await readdir(scratch)) {
      if (file.endsWith('.deb')) await run('dpkg-deb', '--extract', file, unpacked);
    }
    const found = (await readdir(unpacked, { recursive: true })).find((file) => basename(file) === library);
    if (found === undefined) throw new Error(`the package has no ${library}`);
    await copyFile(join(unpacked, found), join(dirname(program), library));
    // LD_LIBRARY_PATH would reach the systems under test, and be lost wherever the environment is cleared. Native modules need no
    // path of their own, since the loader reuses a library that the program has loaded.
    await run(join(unpacked, 'usr/bin/patchelf'), '--set-rpath', '$ORIGIN', program);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Only root can update the machine's package lists. If they are absent or stale, as in container images, private ones are used. */
async function downloadPackages(packages, scratch, run) {
  const download = (...flags) => run('apt-get', ...flags, '-o', `Dir::Cache=${scratch}`, 'download', ...packages);
  try {
    await download();
  } catch {
    await mkdir(join(scratch, 'lists/partial'), { recursive: true });
    // The machine's hooks would act on the machine's own lists and caches.
    const hooks = ['Pre-Invoke', 'Post-Invoke', 'Post-Invoke-Success', 'Post-Invoke-Stats'];
    await writeFile(join(scratch, 'apt.conf'), hooks.map((hook) => `#clear APT::Update::${hook};\n`).join(''));
    const flags = ['-c', 'apt.conf', '-o', `Dir::State::Lists=${scratch}/lists`, '-o', 'Acquire::Languages=none'];
    // One broken source fails the update, although another may have the packages.
    await run('apt-get', ...flags, '-o', `Dir::Cache=${scratch}`, 'update').catch(() => undefined);
    await download(...flags);
  }
}
