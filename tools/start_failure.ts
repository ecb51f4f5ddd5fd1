/** Explains why the machine cannot start a program, or load a native module. */
import { accessSync, closeSync, constants, existsSync, openSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

interface Installer {
  readonly program: string;
  readonly command: string;
  readonly packages: Readonly<Record<string, string>>;
}

/** The package managers, each with its packages of the libraries that a minimal installation may lack. */
const APT: Installer = {
  program: 'usr/bin/apt-get',
  // The image of a container has no lists of packages.
  command: 'apt-get update && apt-get install',
  packages: { 'libatomic.so.1': 'libatomic1', 'libstdc++.so.6': 'libstdc++6', 'libgcc_s.so.1': 'libgcc-s1' },
};
const RPM_PACKAGES = { 'libatomic.so.1': 'libatomic', 'libstdc++.so.6': 'libstdc++', 'libgcc_s.so.1': 'libgcc' };
const INSTALLERS: readonly Installer[] = [
  APT,
  { program: 'usr/bin/dnf', command: 'dnf install', packages: RPM_PACKAGES },
  { program: 'usr/bin/microdnf', command: 'microdnf install', packages: RPM_PACKAGES },
  { program: 'usr/bin/zypper', command: 'zypper install', packages: { ...APT.packages, 'libgcc_s.so.1': 'libgcc_s1' } },
];

const MUSL_LOADERS = ['lib/ld-musl-x86_64.so.1', 'lib/ld-musl-aarch64.so.1'];
const NEWER_SYSTEM = 'such as Debian 12 or Ubuntu 22.04, or a container of one';
/** The name of a program's loader follows its ELF headers. */
const HEAD_BYTES = 4096;

/** The message has the cause. */
export class StartFailure extends Error {
  /** The step that helps, without a full stop. */
  readonly remedy: string;

  constructor(reason: string, remedy: string) {
    super(reason);
    this.remedy = remedy;
  }
}

/** The fields of an error of `execFile` or of an import that tell why it failed. */
export interface Symptoms {
  readonly code?: string | number | null | undefined;
  readonly signal?: string | null | undefined;
  readonly stderr?: string | undefined;
  readonly message?: string | undefined;
}

/**
 * Returns why the program at `path` did not start, or undefined if the machine is not to blame.
 * @param root the root of the file system, where the distribution and its C library are looked up
 */
export function explainStartFailure(
  path: string,
  { code, signal, stderr, message }: Symptoms,
  root = '/',
): StartFailure | undefined {
  const text = stderr || message || '';
  if (code === 'EACCES' && isOnNoexecMount(path)) return noexecFailure(path);
  if (text.includes('failed to map segment from shared object')) return noexecFailure(path);

  // The kernel reports a missing loader as if the program itself were missing.
  const loader = code === 'ENOENT' ? loaderOf(path) : undefined;
  const hasMusl = MUSL_LOADERS.some((file) => existsSync(join(root, file)));
  if (/Error (relocating|loading shared library) /.test(text) || (hasMusl && (loader || code === 'ADDON_NOT_FOUND')))
    return new StartFailure(
      `${path} needs glibc, and this system has musl`,
      `use a system with glibc, ${NEWER_SYSTEM}`,
    );
  if (loader)
    return new StartFailure(
      `${path} needs the loader ${loader}, which this system does not have`,
      `use a system with glibc in its usual place, ${NEWER_SYSTEM}`,
    );

  const library = /([\w+.-]+\.so[\d.]*): cannot open shared object file/.exec(text)?.[1];
  if (library)
    return new StartFailure(
      `${path} needs the library ${library}, which is not installed`,
      howToInstall(library, root),
    );
  if (signal === 'SIGILL')
    return new StartFailure(
      `${path} uses an instruction that this CPU does not support`,
      "use a newer machine, or give the virtual machine its host's CPU model",
    );
  return explainOldSystem(path, text);
}

function explainOldSystem(path: string, text: string): StartFailure | undefined {
  const versions = [...text.matchAll(/version `((?:GLIBC|GLIBCXX|CXXABI)_[\d.]+)' not found/g)].map(
    ([, name]) => name!,
  );
  versions.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  if (versions.length > 0) {
    const glibc = versions.findLast((name) => name.startsWith('GLIBC_'));
    const needed = glibc?.replace('GLIBC_', 'glibc ') ?? `a libstdc++ with ${versions.at(-1)}`;
    return new StartFailure(
      `${path} needs ${needed}, but this system has an older version`,
      'use a newer release of your Linux distribution, or a container of one',
    );
  }
  const macOS = /dyld.*built for (?:macOS|Mac OS X) (\d+\.\d+)/s.exec(text)?.[1];
  return macOS === undefined ? undefined : new StartFailure(`${path} needs macOS ${macOS} or later`, 'update macOS');
}

function howToInstall(library: string, root: string): string {
  const installer = INSTALLERS.find(({ program }) => existsSync(join(root, program)));
  const name = installer?.packages[library];
  if (installer && name) {
    const sudo = process.getuid?.() === 0 ? '' : 'sudo ';
    return `run "${sudo}${installer.command.replace('&& ', `&& ${sudo}`)} ${name}"`;
  }
  const inDebian = APT.packages[library];
  return `install the package that has ${library}${inDebian ? ` (${inDebian} in Debian and Ubuntu)` : ''}`;
}

/** Whether the file's mode lets this user execute it, and its file system does not. */
export function isOnNoexecMount(path: string): boolean {
  try {
    const stats = statSync(path);
    const bits = stats.uid === process.getuid?.() ? 0o100 : 0o011;
    if (stats.isFile() && (stats.mode & bits) === bits) accessSync(path, constants.X_OK);
    return false;
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    return syscall === 'access' && code === 'EACCES';
  }
}

/** The failure of every program at or below `path`. */
export function noexecFailure(path: string): StartFailure {
  const step = path.includes('/gameday/tools/') ? 'set XDG_CACHE_HOME' : 'move it';
  return new StartFailure(
    `${path} is on a file system that is mounted with noexec`,
    `${step} to a folder where programs may run`,
  );
}

/** Returns the loader that a program names, such as `/lib64/ld-linux-x86-64.so.2`. */
function loaderOf(path: string): string | undefined {
  if (!existsSync(path)) return undefined;
  const head = Buffer.alloc(HEAD_BYTES);
  const file = openSync(path, 'r');
  try {
    readSync(file, head);
  } finally {
    closeSync(file);
  }
  return /\/lib\w*\/ld-linux[\w.-]+/.exec(head.toString('latin1'))?.[0];
}
