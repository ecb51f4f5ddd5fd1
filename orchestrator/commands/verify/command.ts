/** `verify`: checks that all nodes of a standing cluster have the same state. It reads them through the manifest only. */

import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { compareStates, stateReader } from '../../standing/index.ts';
import type { Context } from '../cli/context.ts';
import { runningCluster } from '../cluster/running.ts';
import { printVerification } from './output.ts';

export async function verifyCommand(
  context: Context,
  system: string | undefined,
  flags: { readonly json: boolean },
): Promise<ExitCode> {
  const { name, urls, manifest } = await runningCluster(context, system);
  if (manifest.checkers?.state === undefined)
    throw new GamedayError('USAGE', `the states of ${name} cannot be compared: its manifest has no \`checkers.state\``);
  return printVerification(context, await compareStates(urls, stateReader(manifest), context.signals.signal), flags);
}
