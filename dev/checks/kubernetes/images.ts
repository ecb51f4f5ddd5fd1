/** The contents of the images. Gameday's image mirrors `deploy/Dockerfile`, with this machine's programs in place of Debian's. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { chmod, chown, copyFile, cp, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { findOnPath } from '../../../tools/locate.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { ClusterError, pathsOf, run } from './command.ts';
import { type Image, importImage, type Layer } from './image_import.ts';
import { IMAGE, ROOT, SANDBOX_IMAGE } from './layout.ts';

const SHELL_PROGRAMS = [
  'sh',
  'env',
  'kill',
  'tar',
  'gzip',
  'sleep',
  'cat',
  'mkdir',
  'mv',
  'rm',
  'ls',
  'grep',
  'date',
  'getent',
  'head',
  'tail',
  'touch',
  'test',
  'true',
  'cp',
  'wc',
  'id',
];
const PATH = 'PATH=/usr/local/bin:/usr/bin:/bin';

export const SOURCE_FOLDERS = [
  'tools',
  'api',
  'basics',
  'checkers',
  'services',
  'orchestrator',
  'simulator',
  'loadtests',
  'alerts',
  'prometheus',
  'scenarios',
];
export const SOURCE_FILES = ['package.json'];
const LEFT_OUT = /\.test\.\w+$|(^|\/)(testing|testdata|tests|node_modules)(\/|$)/;

export const ENVIRONMENT = [
  'NODE_ENV=production',
  'NODE_OPTIONS=--no-warnings',
  'GAMEDAY_ROCKSDB=/gameday/tools/rocksdb/node_modules/rocksdb-native',
];

/** Imports the sandbox image, whose process holds a pod's namespaces. It ignores SIGCHLD, so the kernel reaps its orphans. */
export async function importSandboxImage(): Promise<void> {
  const config = { User: '65535:65535', Env: [PATH], Entrypoint: ['env', '--ignore-signal=CHLD', 'sleep', 'infinity'] };
  await importImage({ name: SANDBOX_IMAGE, layers: [await shellLayer()], config });
}

/** Gameday from the working tree, and a stand-in for the official image of NATS. */
export async function importImages(signal: AbortSignal): Promise<void> {
  const tools = await pathsOf(['k6', 'prometheus', 'kubectl', 'rocksdb', 'nats-server'], signal);
  const { rocksdb, 'nats-server': natsServer, ...programs } = tools;
  const shell = await shellLayer();
  const gameday: Image = {
    name: IMAGE,
    layers: [
      shell,
      programLayer('usr/local/bin', { ...programs, node: process.execPath }),
      packageLayer(rocksdb),
      { fill: copySource },
    ],
    config: { User: '1000:1000', WorkingDir: '/gameday', Env: [PATH, ...ENVIRONMENT] },
  };
  const nats: Image = {
    name: `docker.io/library/nats:${parseEnv(readFileSync(join(ROOT, '.env'), 'utf8')).NATS_VERSION}-alpine`,
    layers: [shell, programLayer('usr/local/bin', { 'nats-server': natsServer })],
    // As the official one: arguments that begin with a dash are the server's.
    config: {
      Env: [PATH],
      Entrypoint: ['sh', '-c', 'case $1 in -*) set -- nats-server "$@";; esac; exec "$@"', 'sh'],
      Cmd: ['nats-server'],
    },
  };
  for (const image of [gameday, nats]) {
    signal.throwIfAborted();
    await importImage(image);
  }
}

async function shellLayer(): Promise<Layer> {
  const paths: Record<string, string> = {};
  for (const name of SHELL_PROGRAMS) {
    const path = await findOnPath(name, thisMachine());
    if (!path) throw new ClusterError(`the images take ${name} from this machine, and it is not on the PATH`);
    paths[name] = path;
  }
  const programs = programLayer('usr/bin', paths);
  return {
    inputs: programs.inputs,
    async fill(root) {
      await programs.fill(root);
      await symlink('usr/bin', `${root}/bin`);
      for (const folder of ['etc', 'tmp', 'home/node']) await mkdir(`${root}/${folder}`, { recursive: true });
      await chmod(`${root}/tmp`, 0o1777);
      await chown(`${root}/home/node`, 1000, 1000);
      await writeFile(`${root}/etc/passwd`, 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n');
      await writeFile(`${root}/etc/group`, 'root:x:0:\nnode:x:1000:\n');
      await writeFile(`${root}/etc/nsswitch.conf`, 'hosts: files dns\n');
    },
  };
}

/** Programs by their names, with the libraries that they load. */
function programLayer(folder: string, programs: Readonly<Record<string, string>>): Layer {
  return {
    inputs: JSON.stringify(
      Object.entries(programs)
        .map(([name, path]) => [name, path, statSync(path).mtimeMs])
        .sort(),
    ),
    async fill(root) {
      for (const [name, path] of Object.entries(programs)) {
        await copy(path, join(root, folder, name));
        await copyLibraries(path, root);
      }
    },
  };
}

async function copyLibraries(binary: string, root: string): Promise<void> {
  // ldd fails for a static program.
  const listed = await run(['ldd', binary]).catch(() => '');
  for (const [library] of listed.matchAll(/\/\S+(?= \(0x)/g)) await copy(library, join(root, library));
  // The loader needs its cache for libraries outside the usual folders.
  await copy('/etc/ld.so.cache', join(root, 'etc/ld.so.cache'));
}

/** The production dependencies, and RocksDB. */
function packageLayer(rocksdb: string): Layer {
  const files = ['package.json', 'package-lock.json', '.npmrc', 'bin/package.json'];
  return {
    inputs: rocksdb + readFileSync(join(ROOT, 'package-lock.json'), 'utf8'),
    async fill(root) {
      const home = `${root}/gameday`;
      for (const file of files) await copy(join(ROOT, file), join(home, file));
      await run(['npm', 'ci', '--omit=dev', '--ignore-scripts', '--prefer-offline'], { cwd: home });
      await cp(dirname(rocksdb), `${home}/tools/rocksdb/node_modules`, { recursive: true, verbatimSymlinks: true });
      for (const addon of globSync(`${home}/**/*linux-${process.arch}*/*.node`)) await copyLibraries(addon, root);
    },
  };
}

async function copySource(root: string): Promise<void> {
  const patterns = [...SOURCE_FOLDERS.map((folder) => `${folder}/**`), ...SOURCE_FILES];
  for (const path of globSync(patterns, { cwd: ROOT })) {
    if (LEFT_OUT.test(path) || !statSync(join(ROOT, path)).isFile()) continue;
    await copy(join(ROOT, path), join(root, 'gameday', path));
  }
}

async function copy(source: string, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  await copyFile(source, target);
}
