/** `script`: a test of somebody's own, in TypeScript, against the nodes that `up` left running. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { NODES_VARIABLE } from '../../kit/script.ts';
import { userProgram } from '../home/manifest/user_module.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { type Context, commandFor, note, pathWord, standingClusters } from './cli/context.ts';
import { standingSystem } from './cli/system_choice.ts';

/** For a script that is interrupted. */
const GRACE_MS = 3000;

export interface ScriptFlags {
  readonly system?: string;
  readonly targets?: readonly string[];
}

/** @param words what the script gets as its own arguments */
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
  const urls = given ?? (await standingUrls(context, flags.system));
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
  note(context, `${pathWord(context, path)} failed: ${code === null ? `ended by ${endedBy}` : `exit code ${code}`}`);
  return EXIT.fail;
}

async function standingUrls(context: Context, word: string | undefined): Promise<readonly string[]> {
  const { context: chosen, name } = await standingSystem(context, word);
  const clusters = standingClusters(chosen);
  if (clusters.running(name).length === 0)
    throw new GamedayError('USAGE', `${name} is not running: start it with \`${commandFor(chosen, 'up', name)}\``);
  return clusters.read(name)!.nodes.map(({ url }) => url);
}
