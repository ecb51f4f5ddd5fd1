/** The layers of the images, made of this machine's programs. */
import { statSync } from 'node:fs';
import { chmod, chown, copyFile, cp, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { findOnPath } from '../../../tools/locate.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { ClusterError, run } from './command.ts';
import type { Layer } from './image_import.ts';

/** Debian's slim image has these, too. It has no `kill` but that of the shell, and no `ps`. */
const DEBIAN_PROGRAMS =
  `sh bash env tar gzip sha256sum sleep cat mkdir mv rm ls ln grep sed date getent head tail touch test true cp
  chmod wc id uname`.split(/\s+/);

const USERS = { root: 0, node: 1000, k6: 12345, nonroot: 65532, nobody: 65534 };

async function pathOf(name: string): Promise<string> {
  const path = await findOnPath(name, thisMachine());
  if (!path) throw new ClusterError(`the images take ${name} from this machine, and it is not on the PATH`);
  return path;
}

/** What even an image without a shell has. */
export const BASE_LAYER: Layer = {
  inputs: JSON.stringify(USERS),
  async fill(root) {
    const users = Object.entries(USERS);
    for (const folder of ['etc', 'tmp']) await mkdir(`${root}/${folder}`);
    await chmod(`${root}/tmp`, 0o1777);
    for (const [name, id] of users) {
      await mkdir(`${root}/home/${name}`, { recursive: true });
      await chown(`${root}/home/${name}`, id, id);
    }
    const passwd = users.map(([name, id]) => `${name}:x:${id}:${id}::/home/${name}:/bin/sh\n`);
    await writeFile(`${root}/etc/passwd`, passwd.join(''));
    await writeFile(`${root}/etc/group`, users.map(([name, id]) => `${name}:x:${id}:\n`).join(''));
    await writeFile(`${root}/etc/nsswitch.conf`, 'hosts: files dns\n');
  },
};

export async function debianLayer(): Promise<Layer> {
  const paths: Record<string, string> = {};
  for (const name of DEBIAN_PROGRAMS) paths[`/usr/bin/${name}`] = await pathOf(name);
  const programs = fileLayer(paths);
  return {
    inputs: programs.inputs,
    async fill(root) {
      await programs.fill(root);
      await symlink('usr/bin', `${root}/bin`);
    },
  };
}

export async function busyboxLayer(): Promise<Layer> {
  const busybox = await pathOf('busybox');
  const program = fileLayer({ '/bin/busybox': busybox });
  return {
    inputs: program.inputs,
    async fill(root) {
      await program.fill(root);
      const applets = (await run([busybox, '--list'])).split('\n').filter((name) => name && name !== 'busybox');
      for (const name of applets) await symlink('busybox', `${root}/bin/${name}`);
    },
  };
}

/** Files and folders of this machine, by their paths in the image. A program comes with the libraries that it loads. */
export function fileLayer(files: Readonly<Record<string, string>>): Layer {
  const entries = Object.entries(files).map(([target, source]) => ({ target, source, stats: statSync(source) }));
  const hasFolder = entries.some(({ stats }) => stats.isDirectory());
  return {
    inputs: hasFolder ? undefined : JSON.stringify([files, entries.map(({ stats }) => stats.mtimeMs)]),
    async fill(root) {
      for (const { target, source, stats } of entries) {
        if (stats.isDirectory()) await cp(source, join(root, target), { recursive: true, verbatimSymlinks: true });
        else await Promise.all([copy(source, join(root, target)), copyLibraries(source, root)]);
      }
    },
  };
}

export async function copyLibraries(binary: string, root: string): Promise<void> {
  // ldd fails for a static program.
  const listed = await run(['ldd', binary]).catch(() => '');
  // This is what ldd says of a program that needs only the loader, as k6 does.
  if (listed.includes('statically linked')) return copyLibraries('/bin/true', root);
  for (const [library] of listed.matchAll(/\/\S+(?= \(0x)/g)) await copy(library, join(root, library));
  // The loader needs its cache for libraries outside the usual folders.
  await copy('/etc/ld.so.cache', join(root, 'etc/ld.so.cache'));
}

export async function copy(source: string, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  await copyFile(source, target);
}
