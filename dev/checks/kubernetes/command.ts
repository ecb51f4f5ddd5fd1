import { spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { obtain, type ToolName } from '../../../tools/obtain.ts';
import { createProgressRenderer } from '../../../tools/progress.ts';

/** A failure whose message is all that a person needs. */
export class ClusterError extends Error {
  override name = 'ClusterError';
}

export interface CommandOptions {
  readonly input?: string;
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** Runs a program to its end and resolves with its output. Throws a ClusterError with what it complained about. */
export async function run(command: readonly string[], { input, ...options }: CommandOptions = {}): Promise<string> {
  const [program = '', ...parameters] = command;
  // Ctrl-C must not reach it: a stop has to come to its end.
  const child = spawn(program, parameters, { ...options, detached: true });
  // A program that fails early does not read its input; its exit code says so.
  child.stdin.on('error', () => {}).end(input);
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', (error) => reject(new ClusterError(`cannot run ${program}: ${error.message}`)));
    child.once('close', resolve);
  });
  const [code, output, complaint] = await Promise.all([ended, text(child.stdout), text(child.stderr)]);
  if (code !== 0) throw new ClusterError(`${command.join(' ')} failed: ${(complaint || output).trim()}`);
  return output;
}

/** The path of each tool, by its name. Shows on stderr what has to be downloaded or built. */
export async function pathsOf<Name extends ToolName>(
  names: readonly Name[],
  signal: AbortSignal,
): Promise<Record<Name, string>> {
  const renderer = createProgressRenderer(process.stderr);
  try {
    const tools = await obtain(names, { onProgress: renderer.onProgress, signal });
    return Object.fromEntries([...tools].map(([name, { path }]) => [name, path])) as Record<Name, string>;
  } finally {
    renderer.end();
  }
}
