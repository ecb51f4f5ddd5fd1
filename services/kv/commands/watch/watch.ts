/** `bombarder watch`: a live screen for the key-value store, with terms and log positions. `gameday watch kv` shows it, too. */

import { type Context, commandFor, withProgramNames } from '../../../../orchestrator/commands/cli/context.ts';
import type { SystemScreen } from '../../../../orchestrator/commands/watch/command.ts';
import { type Frame, type Keyboard, keepWatching } from '../../../../orchestrator/commands/watch/loop.ts';
import type { ExitCode } from '../../../../orchestrator/model/exit_code.ts';
import { nodesOf } from '../cluster_commands.ts';
import type { BombarderContext } from '../context.ts';
import { EventLog } from './events.ts';
import { ClusterPoller } from './poll.ts';
import { type NextCommands, renderLine, renderScreen } from './screen.ts';

/** The commands that the screen suggests for the cluster of `bombarder cluster start`. */
const NEXT = { verify: 'bombarder verify', resync: 'bombarder cluster resync --target ADDR' };

export interface WatchOptions {
  readonly title: string;
  readonly urls: readonly string[];
  readonly intervalSeconds: number;
  readonly next: NextCommands;
}

/** The screen for the cluster of `gameday up kv`. */
export const kvScreen: SystemScreen = ({ context, name, urls }, title, intervalSeconds) => {
  const next = {
    verify: commandFor(context, 'verify', name),
    resync: `bombarder cluster resync --leader ${urls[0]} --target ADDR`,
  };
  return watchCommand(context, { title, urls, intervalSeconds, next });
};

export function watchCommand(context: Context, options: WatchOptions, keyboard?: Keyboard): Promise<ExitCode> {
  const { title, urls, intervalSeconds, next: commands } = options;
  const poller = new ClusterPoller(urls);
  const log = new EventLog();
  const next = () => ({
    verify: withProgramNames(context, commands.verify),
    resync: withProgramNames(context, commands.resync),
  });
  const poll = async (): Promise<Frame> => {
    const view = await poller.poll();
    const events = log.add(view).map(({ at, text }) => `${new Date(at).toISOString()}  * ${text}`);
    return {
      lines: () => [...events, renderLine(view, log)],
      screen: (screen) => renderScreen(view, log, { ...screen, title, next: next() }),
    };
  };
  return keepWatching(context, intervalSeconds, poll, keyboard);
}

/** `bombarder watch`. */
export async function watchClusterCommand(
  context: BombarderContext,
  flags: { readonly leader?: string; readonly interval: number },
): Promise<ExitCode> {
  const urls = await nodesOf(context, flags.leader === undefined ? undefined : [flags.leader]);
  return watchCommand(context, { title: 'bombarder watch', urls, intervalSeconds: flags.interval, next: NEXT });
}
