/** `script`: runs a user's TypeScript test against a standing cluster. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { NODES_VARIABLE } from '../../api/script.ts';
import { userProgram } from '../inputs/manifest/user_module.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { type Context, note, pathWord } from './cli/context.ts';
import { runningCluster } from './cluster/running.ts';

/** The time between SIGTERM and SIGKILL when the command is interrupted. */
const GRACE_MS = 3000;

export interface ScriptFlags {
  readonly system?: string;
  readonly targets?: readonly string[];
}

/** @param words the script's own arguments */
export async function scriptCommand(
  context: Context,
  file: string,
  words: readonly string[],
  flags: ScriptFlags,
): Promise<ExitCode> {
  const path = resolve(context.workingDirectory, file);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    throw new GamedayError('USAGE', `${pathWord(context, path)} does not exist`);
  // Scripts add paths to an address.
  const given = flags.targets?.map((url) => url.replace(/\/+$/, ''));
  const urls = given ?? (await runningCluster(context, flags.system)).urls;
  const { signal } = context.signals;
  const { flags: nodeFlags, environment } = userProgram(path);
  const child = spawn(process.execPath, ['--no-warnings', ...nodeFlags, path, ...words], {
    cwd: context.workingDirectory,
    env: { ...process.env, ...environment, [NODES_VARIABLE]: urls.join(' ') },
    stdio: 'inherit',
  });
  signal.addEventListener('abort', () => {
    child.kill('SIGTERM');
    setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref();
  });
  const [code, endedBy] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null];
  signal.throwIfAborted();
  if (code === 0) return EXIT.pass;
  note(context, `${pathWord(context, path)} failed: ${code === null ? `killed by ${endedBy}` : `exit code ${code}`}`);
  return EXIT.fail;
}
