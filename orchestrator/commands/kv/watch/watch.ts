/** `watch` of a Raft cluster. */

import type { ExitCode } from '../../../model/exit_code.ts';
import { type Context, withProgramNames } from '../../cli/context.ts';
import { type Keyboard, keepWatching, type Sight } from '../../watch/loop.ts';
import { EventLog } from './events.ts';
import { ClusterObserver } from './poll.ts';
import { type NextCommands, renderLine, renderScreen } from './screen.ts';

export interface WatchOptions {
  readonly title: string;
  readonly urls: readonly string[];
  readonly intervalSeconds: number;
  readonly next: NextCommands;
}

export function watchCommand(context: Context, options: WatchOptions, keyboard?: Keyboard): Promise<ExitCode> {
  const { title, urls, intervalSeconds, next: commands } = options;
  const observer = new ClusterObserver(urls);
  const log = new EventLog();
  const next = () => ({
    verify: withProgramNames(context, commands.verify),
    resync: withProgramNames(context, commands.resync),
  });
  const look = async (): Promise<Sight> => {
    const view = await observer.look();
    const events = log.add(view).map(({ at, text }) => `${new Date(at).toISOString()}  * ${text}`);
    return {
      lines: () => [...events, renderLine(view, log)],
      screen: (screen) => renderScreen(view, log, { ...screen, title, next: next() }),
    };
  };
  return keepWatching(context, intervalSeconds, look, keyboard);
}
