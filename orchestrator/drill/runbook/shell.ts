/** Runs one command of a runbook in bash, for a limited time, and ends whatever it has started. */
import { createReadStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { assignments, type Variables } from '../../model/runbook_variables.ts';
import { Child } from '../../programs/process/child.ts';
import { newMark } from '../../programs/process/mark.ts';
import { ProcessTree } from '../../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

export interface ShellOptions {
  readonly variables: Variables;
  readonly workingDirectory: string;
  /** The file that holds the output while the command runs. */
  readonly outputFile: string;
  readonly timeoutMs: number;
  readonly registry: ProcessRegistry;
  readonly signal: AbortSignal;
}

export interface ShellResult {
  /** The beginning of standard output and standard error. */
  readonly output: string;
  /** How it failed, such as `exited with 7`; absent after exit code 0. */
  readonly failure?: string;
}

const OUTPUT_BYTES_MAX = 2 ** 20;
/** Keeps a command that never stops writing from filling the disk. `ulimit` counts blocks of 1,024 bytes. */
const FILE_BLOCKS_MAX = 64 * 1024;
/** These variables of the user's shell are removed, because they may hold the address of a production node. */
const INHERITED = ['NODE', 'NODE_URL', 'NODE_PID', 'NODE_LOG', 'NODE_DATA'];

/**
 * The shell has neither `errexit` nor `pipefail`, like the one into which a person pastes the command. But an unset
 * variable is an error, so that no command runs with a part of its address or path missing.
 */
export async function runInShell(command: string, options: ShellOptions): Promise<ShellResult> {
  const { variables, workingDirectory, outputFile, timeoutMs, registry, signal } = options;
  const script = [`ulimit -c 0 -f ${FILE_BLOCKS_MAX} 2>/dev/null`, ...assignments(variables), command].join('; ');
  const mark = newMark();
  const child = await Child.start(
    {
      name: 'runbook command',
      command: 'bash',
      arguments: ['-u', '-c', script],
      environment: Object.fromEntries(INHERITED.map((name) => [name, undefined])),
      workingDirectory,
      logFile: outputFile,
      mark,
    },
    registry,
  );
  const ended = new AbortController();
  const waiting = { signal: AbortSignal.any([signal, ended.signal]), ref: false };
  const status = await Promise.race([child.exited, delay(timeoutMs, undefined, waiting).catch(() => undefined)]);
  ended.abort();
  const tree = new ProcessTree([child.root]);
  tree.noteOrphans();
  await tree.kill();
  registry.remove(child.pid, mark);
  const output = await text(createReadStream(outputFile, { end: OUTPUT_BYTES_MAX - 1 }));
  await rm(outputFile);
  if (status === undefined)
    return { output, failure: signal.aborted ? 'was interrupted' : `timed out after ${timeoutMs / 1000} s` };
  if (status.code === 0) return { output };
  return { output, failure: status.signal ? `was ended by ${status.signal}` : `exited with ${status.code}` };
}
