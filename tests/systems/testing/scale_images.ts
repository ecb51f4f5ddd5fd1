/** Stand-ins for the published images that QR-Avalanche needs in `docker-compose.scale-test.yml`, made of this machine's programs. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { obtain } from '../../../tools/obtain.ts';
import type { StandIn } from '../../examples/testing/stand_in_images.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** A build cannot count on npm's registry, so `npm ci` copies the packages that are installed here. */
const NPM = '#!/bin/sh\nexec cp -R "/installed$PWD/node_modules" .\n';

/** Returns the stand-ins by name. @param version takes the place of each version of `.env` */
export async function scaleStandIns(version: string): Promise<Record<string, StandIn>> {
  const tools = await obtain(['k6', 'prometheus', 'rocksdb']);
  const rocksdb = tools.get('rocksdb')!.path;
  const addon = join(rocksdb, `prebuilds/linux-${process.arch}/rocksdb-native.node`);
  const crc32 = createRequire(import.meta.url).resolve(`@node-rs/crc32-linux-${process.arch}-gnu`);
  return {
    [`node:${version}-bookworm-slim`]: {
      // The addons are listed for the libraries that they need.
      programs: {
        [process.execPath]: '/usr/bin/node',
        [addon]: '/installed/rocksdb.node',
        [crc32]: '/installed/crc32.node',
        ...commands('cp', 'mkdir', 'chown'),
      },
      folders: { ...productionPackages(), [dirname(rocksdb)]: '/installed/gameday/tools/rocksdb/node_modules' },
      files: {
        '/usr/bin/npm': NPM,
        '/etc/passwd': 'root:x:0:0::/root:\nnode:x:1000:1000::/home/node:\n',
        '/etc/group': 'root:x:0:\nnode:x:1000:\n',
      },
      changes: [],
    },
    [`grafana/k6:${version}`]: {
      programs: { [tools.get('k6')!.path]: '/usr/bin/k6', ...commands('sed', 'date') },
      changes: ['USER 12345'],
    },
    [`prom/prometheus:v${version}`]: {
      programs: {
        [tools.get('prometheus')!.path]: '/usr/bin/prometheus',
        ...commands('mkdir', 'timeout', 'wget', 'find', 'ln'),
      },
      writable: ['prometheus'],
      changes: ['USER nobody'],
    },
  };
}

function commands(...names: string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [`/usr/bin/${name}`, `/usr/bin/${name}`]));
}

/** The folders that `npm ci --omit=dev` would install, each with its path in the stand-in. */
function productionPackages(): Record<string, string> {
  const lock = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'));
  const paths = Object.entries<{ dev?: boolean }>(lock.packages)
    .filter(([path, { dev }]) => path.startsWith('node_modules/') && !dev && existsSync(join(ROOT, path)))
    .map(([path]) => path);
  return Object.fromEntries(paths.map((path) => [join(ROOT, path), `/installed/gameday/${path}`]));
}
