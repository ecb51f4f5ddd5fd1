/** The images of the four systems. Gameday's mirrors `deploy/Dockerfile`, with this machine's programs in place of Debian's. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { pathsOf, run } from './command.ts';
import type { Layer } from './image_import.ts';
import { copy, copyLibraries, debianLayer, fileLayer } from './layers.ts';
import { IMAGE, ROOT } from './layout.ts';
import { entrypointOf, importStandIn, nodeLayer, PATH } from './stand_ins.ts';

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

/** Gameday from the working tree, and a stand-in for the official image of NATS. */
export async function importImages(signal: AbortSignal): Promise<void> {
  const tools = await pathsOf(['k6', 'prometheus', 'rocksdb', 'nats-server'], signal);
  const debian = await debianLayer();
  const programs = fileLayer({
    '/usr/local/bin/k6': tools.k6,
    '/usr/local/bin/prometheus': tools.prometheus,
    '/usr/bin/kill': '/bin/kill',
  });
  await importStandIn(IMAGE, [debian, nodeLayer(), programs, packageLayer(tools.rocksdb), { fill: copySource }], {
    User: '1000:1000',
    WorkingDir: '/gameday',
    Env: [PATH, ...ENVIRONMENT],
  });
  signal.throwIfAborted();
  const nats = `nats:${parseEnv(readFileSync(join(ROOT, '.env'), 'utf8')).NATS_VERSION}-alpine`;
  await importStandIn(nats, [debian, fileLayer({ '/usr/local/bin/nats-server': tools['nats-server'] })], {
    Entrypoint: entrypointOf('nats-server'),
    Cmd: ['nats-server'],
  });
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
