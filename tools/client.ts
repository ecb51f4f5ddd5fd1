/** Runs a package manager, a compiler or a tool's self-test, and ends it with all its children when the run is interrupted. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Environment } from './distribution.ts';

export interface ClientOptions {
  readonly environment: Environment;
  readonly workingDirectory?: string;
  readonly signal: AbortSignal;
  /** Its standard input; by default empty. */
  readonly input?: string | Uint8Array | undefined;
  /** Gets each line of the standard error as it comes. */
  readonly onErrorLine?: (line: string) => void;
}

/** What a client wrote, as trimmed lines without the empty ones. */
export interface ClientResult {
  /** The exit code, or null if a signal ended the client. */
  readonly code: number | null;
  readonly output: readonly string[];
  readonly errors: readonly string[];
}

/** How long a client may take to end after SIGTERM. */
const GRACE_MS = 2000;

/**
 * Runs a client to its end. After an abort it rejects with the signal's reason, but only once the client has ended, so that its
 * files can be removed.
 */
export async function runClient(
  program: string,
  words: readonly string[],
  { environment, workingDirectory, signal, input, onErrorLine }: ClientOptions,
): Promise<ClientResult> {
  signal.throwIfAborted();
  // The client's own children share its process group, so that an abort ends them all.
  const child = spawn(program, words, {
    cwd: workingDirectory,
    env: environment,
    detached: true,
  });
  // A client that ends before it has read its input is noticed by its exit.
  child.stdin.on('error', () => undefined).end(input);
  let killer: NodeJS.Timeout | undefined;
  const kill = () => {
    signalGroup(child.pid, 'SIGKILL');
    // A descendant that has left the group may keep the pipes open.
    child.stdout.destroy();
    child.stderr.destroy();
  };
  const end = () => {
    signalGroup(child.pid, 'SIGTERM');
    killer = setTimeout(kill, GRACE_MS);
  };
  signal.addEventListener('abort', end, { once: true });
  // A second Ctrl-C ends this process at once.
  process.once('exit', kill);
  const output = collectLines(child.stdout);
  const errors = collectLines(child.stderr, onErrorLine);
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', resolve);
    });
    signal.throwIfAborted();
    return { code, output, errors };
  } finally {
    clearTimeout(killer);
    signal.removeEventListener('abort', end);
    process.off('exit', kill);
  }
}

/** Returns an array to which the stream's lines are added as they arrive. */
function collectLines(input: NodeJS.ReadableStream, onLine?: (line: string) => void): string[] {
  const lines: string[] = [];
  createInterface({ input }).on('line', (text) => {
    const line = text.trim();
    if (line === '') return;
    lines.push(line);
    onLine?.(line);
  });
  return lines;
}

function signalGroup(leader: number | undefined, signal: NodeJS.Signals): void {
  try {
    if (leader !== undefined) process.kill(-leader, signal);
  } catch {
    // The group has ended by itself.
  }
}
