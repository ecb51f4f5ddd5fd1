/**
 * Keeps the containers of a run from writing to the user's files: a bind mount that may be written gets a copy as its source. The
 * copies repeat the paths of the host below one folder, so mounts that overlap on the host overlap in the same way.
 */

import { realpathSync, statSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { orUndefined } from '../../../../basics/or_undefined.ts';
import { escaped } from '../../../inputs/compose/dollars.ts';
import { SECOND_FILE } from '../../../inputs/compose/keys.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import type { ComposeProject, Mount } from '../../../inputs/compose/project.ts';
import { isBelow } from '../../../inputs/system_files.ts';
import { GamedayError } from '../../../model/error.ts';
import { type Bind, bindsOf, coveredPaths, hasDatabaseFiles, hostPathOf, isMissing, socketsAt } from './binds.ts';

const NOTHING = '/dev/null';
const KERNEL_FILES = /^\/(proc|sys|dev(?!\/shm))(\/|$)/;
const ENGINE_SOCKET = /\/(docker|podman|containerd|crio)[\w.-]*\.sock$/;

/** Whether a service of the project mounts the folder, or one above it. */
export function isMounted(layout: Layout, folder: string): boolean {
  const real = realpathSync.native(folder);
  return layout.started.some((service) => bindsOf(layout, service).some(({ path }) => isBelow(path, real)));
}

/** Returns the folder with the copies, within the folder of a project's copy. */
export function copiesIn(folder: string): string {
  return join(folder, 'files');
}

export class OwnMounts {
  /** The mounts whose sources are copied. */
  readonly copied: readonly Bind[];
  /** The folders that are empty in the copy, also where they lie within another source. */
  readonly emptied: readonly string[];
  /** The sockets of the host that the copy must not see. `:ro` would not keep it from using them. */
  readonly hidden: readonly { readonly service: string; readonly path: string }[];
  readonly #project: ComposeProject;
  readonly #root: string;

  /**
   * @param folder the folder of the project's copy
   * @param allow the manifest's `allow`
   * @throws COMPOSE for a mount that cannot be kept apart from the original
   */
  constructor(layout: Layout, folder: string, allow: readonly string[] = []) {
    const { project, started } = layout;
    this.#project = project;
    this.#root = copiesIn(folder);
    const all = Object.keys(project.services).flatMap((service) => bindsOf(layout, service));
    const used = all.filter(({ service }) => started.includes(service));
    const written = used.filter(({ isWritable }) => isWritable);
    this.copied = used.filter((bind) => needsCopy(bind, written));
    this.emptied = all.filter((bind) => startsEmpty(bind, used)).map(({ path }) => path);
    for (const bind of this.copied) assertCopyable(bind);
    const sockets = used
      .filter((bind) => !this.copied.includes(bind))
      .flatMap(({ service, path }) => socketsAt(path).map((socket) => ({ service, path: socket })))
      .filter((socket) => !this.copied.some(({ path }) => isBelow(path, socket.path)));
    for (const socket of sockets) {
      if (ENGINE_SOCKET.test(socket.path))
        throw mountRefusal(socket, 'which gives control of your other containers: remove the mount');
      if (all.some(({ path, isWritable }) => isWritable && isBelow(path, socket.path)))
        throw mountRefusal(socket, 'which may be a socket of your running stack: share it through a volume');
    }
    this.hidden = sockets.filter(({ path }) => !allow.includes(path));
  }

  /** Returns the mounts of a service for the copy. A service that only reads a source sees what others write to its copy. */
  replace(mounts: readonly Mount[]): Mount[] {
    const hidden = this.hidden.map(({ path }) => path);
    return mounts.flatMap((mount) => {
      if (mount.type !== 'bind') return mount;
      const path = hostPathOf(this.#project, mount)!;
      if (this.copied.some((bind) => bind.path === path)) return { ...mount, source: this.#copyOf(path) };
      if (hidden.includes(path)) return { ...mount, source: NOTHING };
      const covered = coveredPaths(path, mount, mounts);
      const inner = new Set(
        this.copied
          .map((bind) => bind.path)
          .concat(hidden)
          .filter((other) => isBelow(path, other)),
      );
      const visible = [...inner].filter((other) => !isMissing(other) && !covered.some((each) => isBelow(each, other)));
      const overlays = visible.map((other) => ({
        ...mount,
        source: hidden.includes(other) ? NOTHING : this.#copyOf(other),
        target: posix.join(mount.target, escaped(relative(path, other))),
      }));
      return [mount, ...overlays];
    });
  }

  /** Returns the copy of the folder that a volume is bound to, if it is. */
  deviceOf(volume: string): string | undefined {
    const path = hostPathOf(this.#project, { type: 'volume', source: volume });
    return path && this.#copyOf(path);
  }

  #copyOf(path: string): string {
    return escaped(join(this.#root, path));
  }
}

export function mountRefusal({ service, path }: Pick<Bind, 'service' | 'path'>, reason: string): GamedayError {
  return new GamedayError('COMPOSE', `the service ${service} mounts ${path}, ${reason}. ${SECOND_FILE}`);
}

/** A database's folder keeps its files if other services mount them, too, unless they are clearly the database's own. */
function startsEmpty({ path, isDatabase }: Bind, used: readonly Bind[]): boolean {
  const isShared = used.some((other) => !other.isDatabase && isBelow(path, other.path));
  return isDatabase && (!isShared || hasDatabaseFiles(path));
}

function needsCopy({ path }: Bind, written: readonly Bind[]): boolean {
  // A folder that is only read is copied for a missing folder in it, since nothing can be mounted there.
  const isAwaited = (other: Bind) => isBelow(path, other.path) && !other.isDatabase && isMissing(other.path);
  return written.some((other) => isBelow(other.path, path) || isAwaited(other));
}

function assertCopyable(bind: Bind): void {
  const entry = orUndefined(() => statSync(bind.path));
  if (entry !== undefined && !entry.isFile() && !entry.isDirectory())
    throw mountRefusal(bind, 'which is a socket or a device, and cannot be copied: use a volume, or remove the mount');
  if (KERNEL_FILES.test(bind.path))
    throw mountRefusal(bind, 'through which it could change this machine: mount it with `:ro`');
}
