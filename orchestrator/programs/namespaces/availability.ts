/**
 * Says whether this machine can give a run namespaces, and if not, what to do. It finds out by creating namespaces that end at
 * once.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { type Capability, hasCapability, whatRootLacks } from '../capabilities.ts';
import { type Namespace, unshareWords } from './own.ts';
import { findSystemProgram, PACKAGES, type SystemProgram, systemProgram } from './system_programs.ts';

export interface Machine {
  readonly platform: string;
  readonly isRoot: boolean;
  hasCapability(name: Capability): boolean;
  has(program: SystemProgram): boolean;
  /** Returns the value of a setting below `/proc/sys`, or undefined if the kernel lacks it. */
  setting(path: string): string | undefined;
  /** Runs a command. Returns undefined if it succeeds, otherwise its error message. */
  attempt(words: readonly string[]): string | undefined;
}

export const THIS_MACHINE: Machine = {
  platform: process.platform,
  isRoot: process.getuid?.() === 0,
  hasCapability,
  has: (program) => findSystemProgram(program) !== undefined,
  setting: (path) => orUndefined(() => readFileSync(`/proc/sys/${path}`, 'utf8').trim()),
  attempt([command, ...words]) {
    const { error, status, stderr } = spawnSync(command!, words, { encoding: 'utf8', timeout: 30_000 });
    if (error !== undefined) return error.message;
    return status === 0 ? undefined : stderr.trim().split('\n')[0] || `exit code ${status}`;
  },
};

/** The settings that forbid user namespaces: the value that does so, and one that allows them. */
const RESTRICTIONS = [
  { path: 'kernel/apparmor_restrict_unprivileged_userns', forbids: '1', allows: '0', by: "Ubuntu's AppArmor" },
  { path: 'kernel/unprivileged_userns_clone', forbids: '0', allows: '1', by: 'this machine' },
  { path: 'user/max_user_namespaces', forbids: '0', allows: '10000', by: 'this machine' },
] as const;

/** sudo has a `PATH` of its own, which lacks a Node from nvm. */
const AS_ROOT = 'run Gameday as root: put `sudo env "PATH=$PATH"` before the command';

/** Returns true, or the reason why a run cannot have a namespace of this kind. */
export function namespaceAvailable(kind: Namespace, machine = THIS_MACHINE): true | string {
  const { platform, isRoot } = machine;
  if (platform !== 'linux')
    return `${kind} namespaces need Linux, and this is ${platform === 'darwin' ? 'macOS' : platform}: run Gameday in a Linux virtual machine or a privileged container`;
  const programs: readonly SystemProgram[] =
    kind === 'network' ? ['unshare', 'nsenter', 'ip', 'bridge', 'nft'] : ['unshare'];
  const missing = programs.find((program) => !machine.has(program));
  if (missing !== undefined) return `\`${missing}\` was not found: install the package ${PACKAGES[missing]}`;
  const inside = (...words: string[]) => machine.attempt([...unshareWords([kind], isRoot), ...words]);
  // Ubuntu grants the namespace, and then refuses every use of it.
  const refused = kind === 'network' ? inside(systemProgram('ip'), 'link', 'set', 'lo', 'up') : inside('true');
  if (refused !== undefined) return whyRefused(kind, refused, machine);
  if (kind === 'mount') return true;
  const devices = '"$0" link add name t0 type bridge && "$0" link add name t1 type veth peer name t2';
  const noDevices = inside('/bin/sh', '-c', devices, systemProgram('ip'));
  if (noDevices !== undefined) return `the kernel needs the modules bridge and veth (${noDevices})`;
  const table = 'table inet t { chain c { type filter hook prerouting priority 0; counter drop; }; }';
  const noRules = inside(systemProgram('nft'), table);
  return noRules === undefined ? true : `the kernel needs nftables with counters and the family inet (${noRules})`;
}

function whyRefused(kind: Namespace, complaint: string, machine: Machine): string {
  const { isRoot, setting } = machine;
  if (isRoot)
    return (
      whatRootLacks(kind === 'network' ? ['SYS_ADMIN', 'NET_ADMIN'] : ['SYS_ADMIN'], machine.hasCapability) ??
      `root has the capabilities, but may not create namespaces here (${complaint}): a container needs \`--privileged\``
    );
  const restriction = RESTRICTIONS.find(({ path, forbids }) => setting(path) === forbids);
  if (restriction === undefined)
    return `without root it needs a user namespace, which was refused (${complaint}): ${AS_ROOT}`;
  const { path, allows, by } = restriction;
  return `without root it needs a user namespace, which ${by} forbids: allow it until the next boot with \`sudo sysctl ${path.replace('/', '.')}=${allows}\`, or ${AS_ROOT}`;
}
