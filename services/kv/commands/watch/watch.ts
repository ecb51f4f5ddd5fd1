/** Polls a key-value cluster for `bombarder watch` and `gameday watch kv`. */

import type { WatchPoll } from '../../../../api/watch.ts';
import { type ExitCode, keepWatching } from '../../../../orchestrator/index.ts';
import { chooseNodes } from '../cluster_commands.ts';
import type { BombarderContext } from '../context.ts';
import { EventLog } from './events.ts';
import { ClusterPoller } from './poll.ts';
import { describeCluster, type NextCommands } from './view.ts';

/** @param urls at least one node; the others are found through it */
function watchNodes(urls: readonly string[], next: NextCommands): WatchPoll {
  const poller = new ClusterPoller(urls);
  const log = new EventLog();
  return async () => describeCluster(await poller.poll(), log, next);
}

/** Polls the cluster of `gameday up kv`. */
export function watchStandingCluster(urls: readonly string[]): WatchPoll {
  return watchNodes(urls, {
    verify: 'gameday verify kv',
    resync: `bombarder cluster resync --leader ${urls[0]} --target ADDR`,
  });
}

/** `bombarder watch`. */
export async function watchCommand(
  context: BombarderContext,
  flags: { readonly leader?: string; readonly interval: number },
): Promise<ExitCode> {
  const urls = await chooseNodes(context, flags.leader === undefined ? undefined : [flags.leader]);
  const poll = watchNodes(urls, { verify: 'bombarder verify', resync: 'bombarder cluster resync --target ADDR' });
  return keepWatching(context, { title: 'bombarder watch', intervalSeconds: flags.interval }, poll);
}
