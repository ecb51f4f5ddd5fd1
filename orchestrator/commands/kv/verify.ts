/** `bombarder verify`: compares the states of key-value nodes, which it reads from their `/status`. */

import type { Command } from 'commander';
import type { ReportedState } from '../../../kit/system.ts';
import type { NodeStatus } from '../../../services/kv/api.ts';
import type { Done } from '../cli/flags.ts';
import { section } from '../cli/help.ts';
import { printVerification } from '../verify/output.ts';
import { compareStates, type Verification } from '../verify/verification.ts';
import { nodesOf } from './cluster_commands.ts';
import type { BombarderContext } from './context.ts';
import { withJson, withNodes } from './flags.ts';
import { NodeClient } from './node_client.ts';

export function addVerifyCommand(program: Command, context: BombarderContext, done: Done): void {
  withJson(withNodes(program.command('verify')))
    .description('Check that all nodes have the same state')
    .addHelpText(
      'after',
      section('Exit codes', [
        '0 equal, 1 different, 2 wrong usage,',
        '3 inconclusive: a node does not answer, or the nodes could not be compared',
      ]),
    )
    .action(async (flags: { nodes?: readonly string[]; json: boolean }) => {
      const verification = await verify(await nodesOf(context, flags.nodes), context.signals.signal);
      done(printVerification(context, verification, flags));
    });
}

export function verify(urls: readonly string[], signal: AbortSignal, withinMs?: number): Promise<Verification> {
  return compareStates(urls, readState, signal, withinMs);
}

async function readState(url: string): Promise<ReportedState | undefined> {
  const status = await new NodeClient(url).status();
  // `--nodes` may name another system, whose `/status` has other fields.
  return status?.checkpoint === undefined ? undefined : stateOf(status);
}

export function stateOf({ applied_index, state_hash, checkpoint, node_id, role, entries }: NodeStatus): ReportedState {
  return { appliedIndex: applied_index, hash: state_hash, checkpoint, nodeId: node_id, role, entries };
}
