/**
 * Keeps the containers of a run from writing to the user's files. A bind mount that may be written is replaced: a file by
 * a copy, a folder by a volume with a copy of it, and the data folder of a database by an empty volume.
 */

import { spawn } from 'node:child_process';
import { chmodSync, copyFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { text } from 'node:stream/consumers';
import { messageOf } from '../../../basics/message_of.ts';
import { DATA_FOLDER } from '../../files/index.ts';
import type { Layout, Mount, Service } from '../../inputs/index.ts';
import { GamedayError } from '../../model/index.ts';
import { docker } from '../../programs/index.ts';

/** Where the images of databases and brokers keep their data. */
const DATA_TARGET = /^\/(var\/lib|bitnami)\/|^\/data\/(config)?db\/?$|(\/|\/pg)data\/?$/;
const COPY_BYTES_MAX = 2 * 2 ** 30;

interface Replacement {
  readonly kind: 'file' | 'folder' | 'empty';
  /** The path of the copy of a file, or the key of a volume. */
  readonly source: string;
  /** The first service that may write to the mount, and the path in its container. */
  readonly service: string;
  readonly target: string;
}

export class OwnMounts {
  readonly #layout: Layout;
  /** The replacements, by the `source` of the original mount. */
  readonly #replacements = new Map<string, Replacement>();

  /**
   * @param folder where the copies of files are kept
   * @throws COMPOSE for a mount that cannot be copied, such as a socket
   */
  constructor(layout: Layout, folder: string) {
    this.#layout = layout;
    for (const name of layout.started) {
      const service = layout.project.services[name]!;
      for (const { type, source = '', target, read_only: isReadOnly } of service.volumes ?? []) {
        if (type !== 'bind' || isReadOnly || this.#replacements.has(source)) continue;
        const kind = kindOf(name, service, source, target);
        const key = `gameday-bind-${this.#replacements.size}`;
        this.#replacements.set(source, {
          kind,
          source: kind === 'file' ? join(folder, key) : key,
          service: name,
          target,
        });
      }
    }
  }

  /** Returns the mount for the run's copy of the project. Services that only read a replaced source see the replacement, too. */
  replace(mount: Mount): Mount & { readonly volume?: object } {
    const found = mount.type === 'bind' ? this.#replacements.get(mount.source!) : undefined;
    if (found === undefined) return mount;
    if (found.kind === 'file') return { ...mount, source: found.source };
    const { target, read_only } = mount;
    return { type: 'volume', source: found.source, target, read_only, volume: { nocopy: found.kind === 'folder' } };
  }

  get hasFolders(): boolean {
    return [...this.#replacements.values()].some(({ kind }) => kind === 'folder');
  }

  /** Call before the containers are made. */
  copyFiles(): void {
    for (const [source, { kind, source: copy }] of this.#replacements) {
      if (kind !== 'file') continue;
      copyFileSync(pathOf(source), copy);
      chmodSync(copy, statSync(pathOf(source)).mode);
    }
  }

  /** Fills the volumes. Call when the containers exist, and before they start. Throws COMPOSE. */
  async copyFolders(containerOf: (service: string) => string, signal: AbortSignal): Promise<void> {
    for (const [source, { kind, service, target }] of this.#replacements) {
      if (kind !== 'folder') continue;
      const mounts = this.#layout.project.services[service]!.volumes!;
      // Paths below another mount are skipped, since copying them would write into that mount.
      const hidden = mounts
        .map((other) => posix.relative(target, other.target))
        .filter((path) => !/^(\.\.|$)/.test(path));
      try {
        await copyFolder(pathOf(source), hidden, `${containerOf(service)}:${pathOf(target)}`, signal);
      } catch (error) {
        signal.throwIfAborted();
        throw refusal(service, source, `could not be copied (${messageOf(error).trim()})`);
      }
    }
  }
}

/** Compose doubles each `$` in what it writes. */
function pathOf(written: string): string {
  return written.replaceAll('$$', '$');
}

function kindOf(name: string, { build }: Service, source: string, target: string): Replacement['kind'] {
  const entry = statSync(pathOf(source), { throwIfNoEntry: false });
  if (entry?.isFile()) return 'file';
  if (entry === undefined || (entry.isDirectory() && build === undefined && DATA_TARGET.test(target))) return 'empty';
  if (entry.isDirectory()) return 'folder';
  throw refusal(name, source, 'is neither a file nor a folder');
}

function refusal(service: string, source: string, why: string): GamedayError {
  return new GamedayError(
    'COMPOSE',
    `the service ${service} may write to ${pathOf(source)}, so a run needs a copy of it, but it ${why}: ` +
      'mount it with `:ro`, or use a volume',
  );
}

async function copyFolder(
  source: string,
  hidden: readonly string[],
  place: string,
  signal: AbortSignal,
): Promise<void> {
  const excluded = [DATA_FOLDER, './.git', ...hidden.map((path) => `./${path}`)].map((path) => `--exclude=${path}`);
  // The variable keeps the tar of macOS from adding a file of attributes for each file.
  const env = { ...process.env, COPYFILE_DISABLE: '1' };
  const tar = spawn('tar', ['-c', '-f', '-', ...excluded, '-C', source, '.'], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const complaints = text(tar.stderr);
  const packed = new Promise<void>((resolve, reject) => {
    let bytes = 0;
    tar.stdout.on('data', ({ length }: Buffer) => {
      bytes += length;
      if (bytes > COPY_BYTES_MAX) reject(new Error(`it has more than ${COPY_BYTES_MAX / 2 ** 30} GB`));
    });
    tar.once('error', reject);
    tar.once('close', async (code) => (code === 0 ? resolve() : reject(new Error((await complaints).split('\n')[0]))));
  });
  try {
    await Promise.all([packed, docker(['cp', '-', place], { input: tar.stdout, signal })]);
  } finally {
    tar.kill();
  }
}
