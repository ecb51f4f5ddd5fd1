/** `verify` of the nodes that `up` left running. */

import type { SystemManifest } from '../../../kit/system.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { type Context, commandFor, standingClusters } from '../cli/context.ts';
import { standingSystem } from '../cli/system_choice.ts';
import { type AskState, askStatus, verifyCommand } from '../kv/verify.ts';

const ANSWER_MS_MAX = 1000;

export async function verifyStandingCommand(
  context: Context,
  system: string | undefined,
  flags: { readonly json: boolean },
): Promise<ExitCode> {
  const { name, urls, manifest } = await standing(context, system);
  if (manifest.checkers?.state === undefined)
    throw new GamedayError('USAGE', `the states of ${name} cannot be compared: its manifest has no \`checkers.state\``);
  return verifyCommand(context, urls, flags, askBy(manifest));
}

/** By the node's `/status`, which tells of checkpoints, too; where there is none, by the manifest. */
function askBy({ checkers, roles }: SystemManifest): AskState {
  return async (url, node) => {
    const status = await askStatus(url, node);
    if (status !== undefined) return status;
    const state = await checkers?.state?.(url, AbortSignal.timeout(ANSWER_MS_MAX)).catch(() => undefined);
    if (state === undefined) return undefined;
    const role = roles?.leader === undefined ? '–' : (await roles.leader(url)) ? 'leader' : 'follower';
    const { appliedIndex, hash } = state;
    const none = { index: 0, hash: '' };
    return { node_id: node, role, entries: null, applied_index: appliedIndex, state_hash: hash, checkpoint: none };
  };
}

export async function standing(context: Context, word: string | undefined) {
  const { context: chosen, name } = await standingSystem(context, word);
  const clusters = standingClusters(chosen);
  if (clusters.running(name).length === 0)
    throw new GamedayError('USAGE', `${name} is not running: start it with \`${commandFor(chosen, 'up', name)}\``);
  const urls = clusters.read(name)!.nodes.map(({ url }) => url);
  return { name, urls, chosen, manifest: await chosen.systems.manifest(name) };
}
