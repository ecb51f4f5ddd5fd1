/** A command line in this process, as `main.ts` runs it. */

import { resolve } from 'node:path';
import { RunDirectories } from '../../context/directory.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import type { Context } from '../cli/context.ts';
import { exitCodeOfError } from '../cli/exit_code.ts';
import type { Cli } from '../cli/flags.ts';
import type { SignalWatch } from '../cli/signals.ts';
import { createTerminal } from '../cli/terminal.ts';
import { createProgram } from '../program.ts';

export const root = resolve(import.meta.dirname, '../../..');

export interface Place {
  /** The project's root unless given. */
  readonly workingDirectory?: string;
  /** The data directory instead of `.gameday`. The default does not exist. */
  readonly base?: string;
  readonly signal?: AbortSignal;
}

/** Runs every command in the given context. */
export function cliOf(context: Context, done: Cli['done']): Cli {
  return { ...context, version: '1.2.3', environment: {}, done, run: (command) => command(context).then(done) };
}

/** @returns exit code −1 when the command ended without one */
export async function commandLine(
  words: readonly string[],
  {
    workingDirectory = root,
    base = resolve(root, '.gameday/nowhere'),
    signal = new AbortController().signal,
  }: Place = {},
) {
  const out = { code: -1, stdout: '', stderr: '' };
  const write = (name: 'stdout' | 'stderr') => ({ write: (text: string) => (out[name] += text) });
  const context = {
    root,
    workingDirectory,
    terminal: createTerminal(write('stdout'), write('stderr'), {}),
    systems: await Systems.project(root),
    catalogue: new ScenarioCatalogue(root),
    directories: new RunDirectories(base),
    signals: { signal, watch: () => undefined, takeCtrlC: () => undefined } as unknown as SignalWatch,
  };
  const program = await createProgram(
    cliOf(context, (code) => Object.assign(out, { code })),
    words,
  );
  await program.parseAsync(['node', 'gameday', ...words]).catch((error: unknown) => {
    out.code = exitCodeOfError(error);
    out.stderr += (error as Error).message;
  });
  return out;
}
