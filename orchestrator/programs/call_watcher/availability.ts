/** Says whether the call watcher works on this machine. `tools/call_watcher/main.go` is its source. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { release, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { messageOf } from '../../../basics/message_of.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { CALL_WATCHER, obtainOwnProgram } from '../../../tools/programs/obtain.ts';
import { GamedayError } from '../../model/error.ts';
import { howToSeeCalls } from './permissions.ts';
import { CallWatcher } from './watcher.ts';

export interface WatcherMachine {
  readonly platform: string;
  readonly architecture: string;
  /** The version of the kernel, as `uname -r` prints it. */
  readonly release: string;
}

/** Before this version, a signal can take a call away from the watcher. */
const LINUX_MIN = { major: 5, minor: 19 };
const PROBE_MS = 30_000;

const WITHIN_MS = 30_000;
const NOBODY = 65534;

/**
 * The watcher reads the names of a rename from the program's memory, which takes the most rights. The rename itself need not succeed.
 * A root that cannot change its user stays root, as its nodes do.
 */
const PROGRAM = `
const [, folder, uid] = process.argv;
try {
  if (uid) process.setuid(Number(uid));
} catch {}
require('node:fs').rename(folder + '/old', folder + '/new', () => {});`;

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
  if (lack !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', `a fault that waits for a system call ${lack}`);
  const program = join((await obtainOwnProgram(CALL_WATCHER, undefined, options)).folder, CALL_WATCHER.name);
  const { status, stderr, error, signal } = spawnSync(program, ['probe'], { encoding: 'utf8', timeout: PROBE_MS });
  if (status === 0) return program;
  const why = error ? messageOf(error) : stderr.trim() || `the call watcher was killed by ${signal}`;
  throw new GamedayError('FAULT_UNAVAILABLE', `the system calls of nodes cannot be watched here: ${why}`, {
    hint: 'run Gameday outside the sandbox, or start its container with --security-opt seccomp=unconfined',
  });
}

/**
 * Returns why a crash point is not reached here, with the next step, or undefined if it is.
 * @param program the call watcher
 */
export async function tryCrashPoint(program: string): Promise<string | undefined> {
  const flaw = await tryAs(program, undefined);
  if (flaw !== undefined || process.geteuid?.() !== 0) return flaw;
  const ofOthers = await tryAs(program, NOBODY);
  return ofOthers && `only for nodes that run as root. With another \`user\`, ${ofOthers}`;
}

async function tryAs(program: string, uid: number | undefined): Promise<string | undefined> {
  const folder = await mkdtemp(join(tmpdir(), 'gameday-point-'));
  const watcher = new CallWatcher(program, 'the self-test', folder);
  try {
    await writeFile(join(folder, 'old'), '');
    const point = await watcher.arm({ call: 'rename', action: 'before', file: 'new' });
    const [command, ...prefix] = await watcher.prefix();
    const words = [...prefix, process.execPath, '--eval', PROGRAM, folder, String(uid ?? '')];
    const options = { env: { ...process.env, NODE_OPTIONS: '', UV_USE_IO_URING: '0' }, timeout: WITHIN_MS };
    const running = promisify(execFile)(command!, words, { ...options, killSignal: 'SIGKILL' });
    const complaint = running.catch((error: { stderr?: string }) => error).then(({ stderr }) => stderr?.trim());
    const { isStopped, hidden } = await Promise.race([point.hit, complaint])
      .then(() => point.disarm())
      .finally(() => running.child.kill('SIGKILL'));
    const said = await complaint;
    if (isStopped) return undefined;
    if (hidden > 0) return `Gameday has no permission to see which file a system call uses: ${howToSeeCalls()}`;
    return `a test program was not stopped at its rename${said ? ` (${said})` : ''}: run Gameday outside the sandbox`;
  } finally {
    await watcher.stop();
    await rm(folder, { recursive: true });
  }
}
