/**
 * Images for `examples/shop` on a machine without a registry. They hold this machine's nginx, PostgreSQL, Redis and Node, and
 * start them as the official images do. Their names have a prefix, so that no official image is touched.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const NGINX = '/usr/sbin/nginx';
/** Debian's `redis-server` is a link to this file, which acts by the name under which it is called. */
const REDIS = '/usr/bin/redis-check-rdb';
const [POSTGRES = ''] = globSync('/usr/lib/postgresql/*/bin/postgres').map((file) => dirname(dirname(file)));
const MODULES = join(import.meta.dirname, '../../../node_modules');

export interface StandIn {
  /** The programs, each with its path in the image. They come with their libraries. */
  readonly programs: Readonly<Record<string, string>>;
  /** Folders of this machine, each with its path in the image. */
  readonly folders?: Readonly<Record<string, string>>;
  readonly files?: Readonly<Record<string, string>>;
  /** Empty folders in which every user may write. */
  readonly writable?: readonly string[];
  /** Instructions of a Dockerfile. */
  readonly changes: readonly string[];
}

const NGINX_CONFIGURATION = `pid /tmp/nginx.pid;
events {}
http {
  access_log /dev/stdout;
  include /etc/nginx/conf.d/*.conf;
}
`;

const POSTGRES_START = `#!/bin/sh
set -e
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  echo "$POSTGRES_PASSWORD" > /tmp/password
  initdb --no-sync --pwfile /tmp/password --auth trust
  echo 'host all all all scram-sha-256' >> "$PGDATA/pg_hba.conf"
fi
exec postgres -c 'listen_addresses=*' -c unix_socket_directories=/tmp -c jit=off
`;

function standIns(): Record<string, StandIn> {
  const inPlace = (paths: readonly string[]) => Object.fromEntries(paths.map((path) => [path, path]));
  return {
    'nginx:1.27-alpine': {
      programs: inPlace([NGINX]),
      files: { '/etc/nginx/nginx.conf': NGINX_CONFIGURATION, '/var/lib/nginx/empty': '' },
      changes: ['EXPOSE 80', 'CMD ["nginx", "-g", "daemon off;"]'],
    },
    'redis:7-alpine': {
      programs: { [REDIS]: '/usr/bin/redis-server' },
      changes: ['EXPOSE 6379', 'WORKDIR /tmp', 'CMD ["redis-server", "--protected-mode", "no"]'],
    },
    'postgres:16-alpine': {
      programs: inPlace([
        ...['postgres', 'initdb', 'pg_isready'].map((name) => join(POSTGRES, 'bin', name)),
        ...['dict_snowball.so', 'plpgsql.so'].map((name) => join(POSTGRES, 'lib', name)),
      ]),
      folders: inPlace([POSTGRES.replace('/lib/', '/share/'), '/usr/share/zoneinfo/Etc']),
      files: { '/start': POSTGRES_START },
      changes: ['EXPOSE 5432', 'USER postgres', 'ENV PGDATA=/var/lib/postgresql/data/own', 'CMD ["/start"]'],
    },
    // A build cannot reach npm's registry either. So the image has the drivers of this checkout, and its npm does nothing.
    'node:26-alpine': {
      programs: { [process.execPath]: '/usr/bin/node' },
      folders: Object.fromEntries(
        [...withDependencies(['pg', 'prom-client', 'redis'])].map((name) => [
          join(MODULES, name),
          `/node_modules/${name}`,
        ]),
      ),
      files: { '/usr/bin/npm': '#!/bin/sh\n' },
      changes: [],
    },
  };
}

function withDependencies(names: readonly string[]): Set<string> {
  const all = new Set(names);
  for (const name of all) {
    const { dependencies = {} } = JSON.parse(readFileSync(join(MODULES, name, 'package.json'), 'utf8'));
    for (const needed of Object.keys(dependencies)) if (existsSync(join(MODULES, needed))) all.add(needed);
  }
  return all;
}

const docker = (...words: string[]) => spawnSync('docker', words, { env: process.env }).status === 0;

export function canMakeStandIns(): boolean {
  return [NGINX, REDIS, POSTGRES].every((path) => existsSync(path)) && docker('compose', 'version') && docker('ps');
}

export class StandInImages {
  readonly #prefix: string;

  constructor(prefix = `stand-in-${randomBytes(4).toString('hex')}`) {
    this.#prefix = prefix;
  }

  make(): void {
    for (const [name, standIn] of Object.entries(standIns())) importStandIn(`${this.#prefix}/${name}`, standIn);
  }

  /** Makes a copy of the shop name these images in place of the official ones. */
  useIn(shop: string): void {
    for (const file of ['compose.yaml', 'api/Dockerfile'].map((path) => join(shop, path))) {
      let text = readFileSync(file, 'utf8');
      for (const name of Object.keys(standIns())) text = text.replace(name, `${this.#prefix}/${name}`);
      writeFileSync(file, text);
    }
  }

  remove(): void {
    docker('rmi', ...Object.keys(standIns()).map((name) => `${this.#prefix}/${name}`));
  }
}

export function importStandIn(name: string, standIn: StandIn): void {
  const root = mkdtempSync(join(tmpdir(), 'gameday-image-'));
  try {
    fill(root, standIn);
    const changes = [`ENV PATH=/usr/sbin:/usr/bin:/bin:${POSTGRES}/bin`, ...standIn.changes];
    const words = [...changes.flatMap((change) => ['--change', change]), '-', name];
    execFileSync('sh', ['-c', 'tar -c . | docker import "$@"', 'sh', ...words], { cwd: root, env: process.env });
  } finally {
    rmSync(root, { recursive: true });
  }
}

function fill(root: string, { programs, folders, files, writable = [] }: StandIn): void {
  const withShell = { ...programs, '/bin/sh': '/bin/sh' };
  // For a static program, ldd fails and lists nothing.
  const libraries = Object.keys(withShell).flatMap(
    (program) => spawnSync('ldd', [program], { encoding: 'utf8' }).stdout.match(/(?<=\s)\/\S+(?= \(0x)/g) ?? [],
  );
  // The loader needs its cache for libraries outside the usual folders.
  const loaded = [...libraries, '/etc/ld.so.cache'];
  const copied = { ...Object.fromEntries(loaded.map((path) => [path, path])), ...withShell, ...folders };
  for (const [from, to] of Object.entries(copied)) cpSync(from, join(root, to), { recursive: true, dereference: true });
  const accounts = {
    '/etc/passwd': 'root:x:0:0::/:\npostgres:x:70:70::/tmp:\nnobody:x:65534:65534::/:\n',
    '/etc/group': 'root:x:0:\npostgres:x:70:\nnogroup:x:65534:\n',
  };
  for (const [path, text] of Object.entries({ ...accounts, ...files })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
  for (const path of ['.', 'tmp', 'var/lib/postgresql/data', ...writable]) {
    mkdirSync(join(root, path), { recursive: true });
    chmodSync(join(root, path), 0o777);
  }
}
