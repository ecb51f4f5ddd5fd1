/** Tries a crash point on a short program, in the way in which a run uses one. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { howToSeeCalls } from './permissions.ts';
import { CallWatcher } from './watcher.ts';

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
    if (hidden > 0) return `Gameday may not see the files of a call: ${howToSeeCalls()}`;
    return `a test program was not stopped at its rename${said ? ` (${said})` : ''}: run Gameday outside the sandbox`;
  } finally {
    await watcher.stop();
    await rm(folder, { recursive: true });
  }
}
