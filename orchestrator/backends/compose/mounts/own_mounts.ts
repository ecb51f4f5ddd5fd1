/**
 * Keeps the containers of a run from writing to the user's files: a bind mount that may be written gets a copy as its source. The
 * copies repeat the paths of the host below one folder, so mounts that overlap on the host overlap in the same way.
 */

import { existsSync, readdirSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve } from 'node:path';
import { orUndefined } from '../../../files/index.ts';
import {
  type ComposeProject,
  hasBackingName,
  isBacking,
  isBelow,
  isJob,
  type Layout,
  type Mount,
  programOf,
  SECOND_FILE,
  SHAREABLE_DEVICE,
} from '../../../inputs/index.ts';
import { GamedayError } from '../../../model/index.ts';
import { escaped, unescaped } from '../dollars.ts';

/** Where the images of databases and brokers keep their data. */
const DATA_TARGET = /^\/(var\/lib|bitnami)\/|^\/data\/(config)?db\/?$|(\/|\/pg)data\/?$|^\/prometheus\/?$/;
const MONITORING = /^(prometheus|grafana|alertmanager)/;
const KERNEL_FILES = /^\/(proc|sys|dev(?!\/shm))(\/|$)/;
const ENGINE_SOCKET = /\/(docker|podman|containerd|crio)[\w.-]*\.sock$/;

export interface Bind {
  readonly service: string;
  /** The source on the host, without symbolic links. It may not exist. */
  readonly path: string;
  /** Whether the mount can change the source. */
  readonly isWritable: boolean;
  /** Whether the mount is where images usually keep their data. */
  readonly looksLikeData: boolean;
  /** Whether it is the data folder of a database. A copy of those files would be torn while the original runs. */
  readonly isDatabase: boolean;
  /** The paths below the source that the service does not see, because its other mounts cover them. */
  readonly covered: readonly string[];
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
  /** The sockets of the host that services can use. `:ro` does not prevent that. */
  readonly sockets: readonly { readonly service: string; readonly path: string }[];
  readonly #project: ComposeProject;
  readonly #root: string;

  /**
   * @param folder the folder of the project's copy
   * @throws COMPOSE for a mount that cannot be kept apart from the original
   */
  constructor(layout: Layout, folder: string) {
    const { project, started } = layout;
    this.#project = project;
    this.#root = copiesIn(folder);
    const all = Object.keys(project.services).flatMap((service) => bindsOf(layout, service));
    const used = all.filter(({ service }) => started.includes(service));
    const written = used.filter(({ isWritable }) => isWritable);
    this.copied = used.filter((bind) => needsCopy(bind, written));
    this.emptied = all.filter(({ isDatabase }) => isDatabase).map(({ path }) => path);
    for (const bind of this.copied) assertCopyable(bind);
    this.sockets = used
      .filter((bind) => !this.copied.includes(bind))
      .flatMap(({ service, path }) => socketsAt(path).map((socket) => ({ service, path: socket })));
    for (const socket of this.sockets) {
      if (ENGINE_SOCKET.test(socket.path))
        throw mountRefusal(socket, 'which gives control of your other containers: remove the mount');
      if (all.some(({ path, isWritable }) => isWritable && isBelow(path, socket.path)))
        throw mountRefusal(socket, 'which may be a socket of your running stack: share it through a volume');
    }
  }

  /** Returns the mounts of a service for the copy. A service that only reads a source sees what others write to its copy. */
  replace(mounts: readonly Mount[]): Mount[] {
    return mounts.flatMap((written) => {
      const mount = asBind(this.#project, written);
      if (mount.type !== 'bind') return mount;
      const path = sourceOf(mount);
      if (this.copied.some((bind) => bind.path === path)) return { ...mount, source: this.#copyOf(path) };
      const covered = coveredPaths(mount, mounts);
      const inner = new Set(this.copied.map((bind) => bind.path).filter((other) => isBelow(path, other)));
      const visible = [...inner].filter((other) => !covered.some((each) => isBelow(each, other)));
      const overlays = visible.map((other) => ({
        ...mount,
        source: this.#copyOf(other),
        target: posix.join(mount.target, escaped(relative(path, other))),
      }));
      return [mount, ...overlays];
    });
  }

  #copyOf(path: string): string {
    return escaped(join(this.#root, path));
  }
}

export function mountRefusal({ service, path }: Pick<Bind, 'service' | 'path'>, reason: string): GamedayError {
  return new GamedayError('COMPOSE', `the service ${service} mounts ${path}, ${reason}. ${SECOND_FILE}`);
}

function bindsOf(layout: Layout, name: string): Bind[] {
  const { project } = layout;
  const service = project.services[name]!;
  const mounts = (service.volumes ?? []).map((mount) => asBind(project, mount));
  const isStore = isBacking(service) || hasBackingName(name) || MONITORING.test(programOf(service));
  const binds = mounts.filter((mount) => mount.type === 'bind' && !SHAREABLE_DEVICE.test(mount.source!));
  return binds.map((mount) => {
    const path = sourceOf(mount);
    const { read_only: isReadOnly, bind = {}, target } = mount;
    const looksLikeData = !isReadOnly && service.build === undefined && DATA_TARGET.test(target);
    return {
      service: name,
      path,
      // Docker changes the SELinux labels of a source with `:z` or `:Z`, and creates one that is missing.
      isWritable: !isReadOnly || bind.selinux !== undefined || bind.recursive === 'writable' || isMissing(path),
      looksLikeData,
      isDatabase: looksLikeData && (isStore || hasBackingName(target)) && !isJob(name, layout),
      covered: coveredPaths(mount, mounts),
    };
  });
}

function needsCopy({ path }: Bind, written: readonly Bind[]): boolean {
  // A folder that is only read is copied for a missing folder in it, since nothing can be mounted there.
  return written.some((other) => isBelow(other.path, path) || (isBelow(path, other.path) && isMissing(other.path)));
}

function assertCopyable(bind: Bind): void {
  const entry = orUndefined(() => statSync(bind.path));
  if (entry !== undefined && !entry.isFile() && !entry.isDirectory())
    throw mountRefusal(bind, 'which is a socket or a device, and cannot be copied: use a volume, or remove the mount');
  if (KERNEL_FILES.test(bind.path))
    throw mountRefusal(bind, 'through which it could change this machine: mount it with `:ro`');
}

/** A volume with the option `bind` is a folder of the host. */
function asBind({ volumes }: ComposeProject, mount: Mount): Mount {
  const { o = '', device } = (mount.type === 'volume' && volumes?.[mount.source ?? '']?.driver_opts) || {};
  if (device === undefined || !/\br?bind\b/.test(o)) return mount;
  const source = join(device, mount.volume?.subpath ?? '');
  // Docker fills an empty volume from the image, and a new volume does the same.
  const isEmpty = orUndefined(() => readdirSync(unescaped(source)))?.length === 0;
  if (isEmpty && mount.volume?.subpath === undefined) return mount;
  return { type: 'bind', source, target: mount.target, read_only: mount.read_only };
}

function coveredPaths(mount: Mount, all: readonly Mount[]): string[] {
  return all
    .map(({ target }) => posix.relative(mount.target, target))
    .filter((path) => !/^(\.\.(\/|$)|$)/.test(path))
    .map((path) => join(sourceOf(mount), unescaped(path)));
}

/** Lists the sockets and pipes at a path, or directly in it. */
function socketsAt(path: string): string[] {
  const entry = orUndefined(() => statSync(path));
  if (entry?.isSocket() || entry?.isFIFO()) return [path];
  const entries = orUndefined(() => readdirSync(path, { withFileTypes: true })) ?? [];
  return entries.filter((each) => each.isSocket() || each.isFIFO()).map(({ name }) => join(path, name));
}

/** A path that this user may not look at does not count as missing, and neither does one of the kernel in Docker's VM. */
function isMissing(path: string): boolean {
  const isAbsent = orUndefined(() => statSync(path, { throwIfNoEntry: false }) === undefined);
  return isAbsent === true && !KERNEL_FILES.test(path);
}

function sourceOf({ source }: Mount): string {
  return withoutLinks(resolve(unescaped(source!)));
}

/** Resolves symbolic links, also those that lead nowhere. Docker would follow a copied link back to the user's files. */
function withoutLinks(path: string): string {
  if (existsSync(path)) return realpathSync.native(path);
  const parent = withoutLinks(dirname(path));
  const target = isMissing(path) ? orUndefined(() => readlinkSync(path)) : undefined;
  return target === undefined ? join(parent, basename(path)) : withoutLinks(resolve(parent, target));
}
