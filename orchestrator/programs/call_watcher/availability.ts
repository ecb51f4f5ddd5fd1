/** Says whether the call watcher works on this machine. `tools/call_watcher/main.go` is its source. */
import { spawnSync } from 'node:child_process';
import { release } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { CALL_WATCHER, obtainOwnProgram } from '../../../tools/programs/obtain.ts';
import { GamedayError } from '../../model/error.ts';

export interface WatcherMachine {
  readonly platform: string;
  readonly architecture: string;
  /** The version of the kernel, as `uname -r` prints it. */
  readonly release: string;
}

/** Before this version, a signal can take a call away from the watcher. */
const LINUX_MIN = { major: 5, minor: 19 };
const PROBE_MS = 30_000;

/** Returns what this machine lacks, with the next step, or undefined if nothing. It starts no program. */
export function whyNoCallWatcher(
  machine: WatcherMachine = { platform: process.platform, architecture: process.arch, release: release() },
): string | undefined {
  const { platform, architecture } = machine;
  if (platform !== 'linux')
    return `needs Linux, and this is ${platform === 'darwin' ? 'macOS' : platform}: run it in a virtual machine or a container`;
  if (architecture !== 'x64' && architecture !== 'arm64')
    return `needs x86-64 or arm64, and this is ${architecture}: run it on another machine`;
  const [major = 0, minor = 0] = machine.release.split('.').map((part) => Number.parseInt(part, 10));
  if (major < LINUX_MIN.major || (major === LINUX_MIN.major && minor < LINUX_MIN.minor))
    return `needs Linux ${LINUX_MIN.major}.${LINUX_MIN.minor} or later, and this is ${machine.release}: run it on a newer kernel`;
  return undefined;
}

/**
 * Builds the watcher unless it is in the cache, tries it, and returns its path.
 * @throws TOOL_UNAVAILABLE, or FAULT_UNAVAILABLE if the kernel does not let it work
 */
export async function obtainCallWatcher(options: ObtainOptions): Promise<string> {
  const lack = whyNoCallWatcher();
  if (lack !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', `a fault that waits for a call ${lack}`);
  const program = join((await obtainOwnProgram(CALL_WATCHER, undefined, options)).folder, CALL_WATCHER.name);
  const { status, stderr, error, signal } = spawnSync(program, ['probe'], { encoding: 'utf8', timeout: PROBE_MS });
  if (status === 0) return program;
  const why = error ? messageOf(error) : stderr.trim() || `the call watcher was ended by ${signal}`;
  throw new GamedayError('FAULT_UNAVAILABLE', `the calls of nodes cannot be watched here: ${why}`, {
    hint: 'run Gameday outside the sandbox, or start its container with --security-opt seccomp=unconfined',
  });
}
