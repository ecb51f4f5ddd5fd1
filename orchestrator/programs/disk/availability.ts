/** Says whether this machine can give each node a disk of its own. It starts no program. */
import { accessSync, constants, readFileSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { type Capability, hasCapability } from '../capabilities.ts';
import { findProgram } from './system_programs.ts';

export interface DiskMachine {
  readonly platform: string;
  readonly isRoot: boolean;
  hasCapability(name: Capability): boolean;
  /** Root of a user namespace may not mount disks, whatever its capabilities. */
  isInUserNamespace(): boolean;
  hasLoopDevices(): boolean;
  hasProgram(name: string): boolean;
}

/** The programs that disks need, with their packages in Debian. */
const PACKAGES = {
  'mkfs.ext4': 'e2fsprogs',
  mount: 'mount',
  umount: 'mount',
  losetup: 'mount',
  fallocate: 'util-linux',
  unshare: 'util-linux',
};

/** Returns why nodes cannot have disks of their own here, with the next step, or undefined if they can. */
export function whyNoOwnDisks(machine: DiskMachine = thisMachine()): string | undefined {
  if (machine.platform !== 'linux') {
    const name = machine.platform === 'darwin' ? 'macOS' : machine.platform;
    return `needs Linux, and this is ${name}: run it in a virtual machine, or in a container with --privileged`;
  }
  if (!machine.isRoot)
    return 'needs root, to mount a disk for each node: put `sudo env "PATH=$PATH"` before the command, or give the GitHub action `root: true`';
  if (machine.isInUserNamespace())
    return 'needs real root, because root in a user namespace cannot mount disks: run it on the host, or in a container with --privileged that is not rootless';
  if (!machine.hasCapability('SYS_ADMIN'))
    return 'needs the capability SYS_ADMIN, without which root may not mount disks: start the container with --privileged, which also gives it loop devices';
  if (!machine.hasLoopDevices())
    return 'needs loop devices, and /dev/loop-control cannot be used: run `modprobe loop`, or start the container with --privileged';
  for (const [program, name] of Object.entries(PACKAGES))
    if (!machine.hasProgram(program)) return `needs ${program}: install the package ${name}`;
  if (!machine.hasProgram('perl') && !machine.hasProgram('python3'))
    return 'needs perl or python3, to call the kernel: install one of them';
  return undefined;
}

function thisMachine(): DiskMachine {
  return {
    platform: process.platform,
    isRoot: process.geteuid?.() === 0,
    hasCapability,
    isInUserNamespace,
    hasLoopDevices,
    hasProgram: (name) => findProgram(name) !== undefined,
  };
}

function isInUserNamespace(): boolean {
  // A kernel without user namespaces lacks the file.
  return orUndefined(() => !/^\s*0\s+0\s+4294967295\s*$/.test(readFileSync('/proc/self/uid_map', 'utf8'))) ?? false;
}

function hasLoopDevices(): boolean {
  try {
    accessSync('/dev/loop-control', constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
