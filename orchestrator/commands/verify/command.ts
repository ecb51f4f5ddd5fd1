/** `verify`: checks that all nodes of a standing cluster have the same state. It reads them through the manifest only. */

import type { SystemManifest } from '../../../api/system.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';
import type { Context } from '../cli/context.ts';
import { runningCluster } from '../cluster/running.ts';
import { printVerification } from './output.ts';
import { compareStates, type ReadState } from './verification.ts';

const ANSWER_MS_MAX = 1000;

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

/** Reads `checkers.state`. If the answer names no role, `roles.leader` supplies it. */
function stateReader(manifest: SystemManifest): ReadState {
  return async (url) => {
    const signal = withTimeLimit(undefined, ANSWER_MS_MAX);
    const state = await manifest.checkers?.state?.(url, signal).catch(() => undefined);
    if (state === undefined || state.role !== undefined || manifest.roles?.leader === undefined) return state;
    const isLeader = await new NodeClient(manifest, url).hasRole('leader');
    return { ...state, role: isLeader ? 'leader' : 'follower' };
  };
}
