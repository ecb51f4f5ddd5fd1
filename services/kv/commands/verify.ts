/** `bombarder verify`: compares the states of key-value nodes, which it reads from their `/status`. */

import type { ReportedState } from '../../../api/system.ts';
import { compareStates, type ExitCode, printVerification, type Verification } from '../../../orchestrator/index.ts';
import { toReportedState } from '../checked.ts';
import { chooseNodes } from './cluster_commands.ts';
import type { BombarderContext } from './context.ts';
import { NodeClient } from './node_client.ts';

export async function verifyCommand(
  context: BombarderContext,
  flags: { readonly nodes?: readonly string[]; readonly json: boolean },
): Promise<ExitCode> {
  const verification = await verify(await chooseNodes(context, flags.nodes), context.signals.signal);
  return printVerification(context, verification, flags);
}

export function verify(urls: readonly string[], signal: AbortSignal, withinMs?: number): Promise<Verification> {
  return compareStates(urls, readState, signal, withinMs);
}

async function readState(url: string): Promise<ReportedState | undefined> {
  const status = await new NodeClient(url).status();
  // `--nodes` may name another system, whose `/status` has other fields.
  return status?.checkpoint === undefined ? undefined : toReportedState(status);
}
