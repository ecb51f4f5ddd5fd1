/** Runs the command `docker`, and explains its known errors. */

import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { GamedayError } from '../model/error.ts';

export interface DockerOptions {
  readonly workingDirectory?: string;
  readonly signal?: AbortSignal;
  readonly input?: Readable;
  /** Default values of variables. The shell's own values override them. */
  readonly defaults?: Readonly<Record<string, string>>;
  /** Whether the result has stderr after stdout, as a container's log needs. */
  readonly withStderr?: boolean;
}

/** The `reason` of an error that says that Docker or its Compose plugin is not installed. */
export const NOT_INSTALLED = 'NOT_INSTALLED';

/** The exit code of a container that SIGKILL has ended. */
const KILLED = '137';

/** Advice for known error messages of Docker. */
const REMEDIES: readonly (readonly [pattern: RegExp, remedy: string, reason?: typeof NOT_INSTALLED])[] = [
  [
    /permission denied while trying to connect/i,
    'this user has no permission to use Docker: add it to the group docker, and log in again',
  ],
  [/Cannot connect to the Docker daemon|failed to connect to the docker API/, 'Docker is not running: start it'],
  [
    /unknown (flag: --file|command: docker compose)|'compose' is not a docker command/,
    'Docker Compose is missing: install the plugin, version 2.24 or later',
    NOT_INSTALLED,
  ],
  [
    /port is already allocated|address already in use|already in use by container/,
    'a port or container name is already in use: stop whatever uses it (`gameday down --all`, `docker compose down`)',
  ],
  [
    /Pool overlaps with other one/,
    'the services use fixed IP addresses, so the copy needs a subnet that is in use: free it with `docker compose down`, or use the names of the services',
  ],
];

/** Resolves with the output of `docker`. Throws COMPOSE. */
export async function docker(words: readonly string[], options: DockerOptions = {}): Promise<string> {
  const { workingDirectory, signal, input, defaults, withStderr } = options;
  // The terminal's Ctrl-C must reach neither a clean-up nor a run that goes on to its verdict. Builds and pulls keep the
  // terminal, where they may ask for a password.
  const detached = signal === undefined || !words.some((word) => ['build', 'pull', 'create'].includes(word));
  const child = spawn('docker', words, {
    cwd: workingDirectory,
    env: { ...defaults, ...process.env },
    signal,
    detached,
  });
  // A command that ends before it has read its input is noticed by its exit code.
  child.stdin.on('error', () => undefined);
  if (input === undefined) child.stdin.end();
  else input.pipe(child.stdin);
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', ({ message }) => {
      const missing = `cannot run docker (${message}): install Docker with Compose`;
      reject(signal?.aborted ? signal.reason : new GamedayError('COMPOSE', missing, { reason: NOT_INSTALLED }));
    });
    input?.once('error', (error) => {
      child.kill();
      reject(error);
    });
    child.once('close', resolve);
  });
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  if (code !== 0) throw dockerError(`\`docker ${words.join(' ')}\``, stderr);
  return withStderr ? stdout + stderr : stdout;
}

/** Returns the error for a command that has failed with this output. */
export function dockerError(what: string, output: string): GamedayError {
  const lines = output.trim().split('\n');
  for (const [pattern, remedy, reason] of REMEDIES)
    if (pattern.test(output))
      return new GamedayError('COMPOSE', `${remedy}\n${lines.find((line) => pattern.test(line))}`, { reason });
  return new GamedayError('COMPOSE', `${what} failed: ${lines.slice(-5).join('\n')}`);
}

/** Stops a container gracefully. Resolves with `killed` if that took longer than `timeoutMs`. */
export async function stopContainer(container: string, timeoutMs: number): Promise<'killed' | undefined> {
  await docker(['stop', '-t', String(timeoutMs / 1000), container]);
  const code = await docker(['inspect', '--format', '{{.State.ExitCode}}', container]);
  return code.trim() === KILLED ? 'killed' : undefined;
}
