/** Prepares and runs the commands that a hook of the manifest returns, such as `setUp` and `setUpCluster`. */

import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import type { ShellOrder } from '../../members/member.ts';
import { LOG_LINES } from '../../members/readiness.ts';
import type { ClusterNode, ClusterOptions } from '../../members/types.ts';
import type { GamedayError } from '../../model/error.ts';
import { shellWord } from '../../model/shell_word.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import type { Child } from '../../programs/process/child.ts';
import { type ExitStatus, exitText } from '../../programs/process/exit_status.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { type Launch, launcher } from './launcher.ts';
import { NodeData } from './node_data.ts';

export interface CommandPlace extends Pick<ClusterOptions, 'registry' | 'network' | 'home'> {
  /** The folder, which lies beside the data directories. */
  readonly directory: string;
  /** The member in whose network namespace the commands run. */
  readonly host: Pick<ClusterNode, 'index' | 'place'>;
  readonly plan: ClusterPlan;
}

export interface SetUpOptions extends ShellOrder {
  readonly data: NodeData;
  readonly launch: Launch;
  readonly registry: ProcessRegistry;
}

export function prepareCommands(
  [first]: readonly NodeCommand[],
  { directory, host, plan, registry, network, home }: CommandPlace,
): Pick<SetUpOptions, 'data' | 'launch'> {
  // The nodes run by now, and may have put a link or a folder of their own there.
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
  const places = [...plan.nodes, ...(plan.backing ?? []), ...(plan.outside ?? [])];
  const data = new NodeData(
    directory,
    places.map(({ dataDirectory }) => dataDirectory),
  );
  data.begin(first?.user);
  data.finish();
  const wrap = network && ((words: readonly string[]) => network.wrap(host.index, words));
  const place = { ...host.place, dataDirectory: directory };
  return { data, launch: launcher({ place, plan, registry, workingDirectory: home, wrap }) };
}

/**
 * Runs the commands one after another. What a command leaves running, as `pg_ctl start` does, is ended after the last one.
 * @throws CLUSTER_START, PROCESS_START
 */
export async function runSetUp(steps: readonly NodeCommand[], options: SetUpOptions): Promise<void> {
  const { name, data, launch, registry, logFile, signal, withinSeconds } = options;
  const started: Incarnation[] = [];
  try {
    for (const step of steps) {
      signal.throwIfAborted();
      data.writeFiles(step);
      appendFileSync(logFile, `[gameday] set-up: ${shellWord(step.command)}\n`, { mode: 0o600 });
      const child = await launch(`the set-up of ${name}`, step, logFile);
      const incarnation = new Incarnation(child, registry);
      started.push(incarnation);
      const status = await incarnation.exitWithin(withinSeconds * 1000, signal);
      signal.throwIfAborted();
      if (status !== undefined) incarnation.commandEnded();
      if (status?.code !== 0) throw stepError(step, child, status, options);
    }
  } finally {
    await Promise.all(started.map((incarnation) => incarnation.terminate(REMAINS_GRACE_MS, signal)));
  }
}

function stepError(
  { command }: NodeCommand,
  child: Child,
  status: ExitStatus | undefined,
  options: SetUpOptions,
): GamedayError {
  const { withinSeconds } = options;
  const how = status === undefined ? `did not finish within ${withinSeconds} s` : exitText(status);
  const cause = causeIn(child.logTail(LOG_LINES));
  const why = `${command} ${how}${cause ? `: ${cause}` : ''}`;
  return options.failure(why, status === undefined);
}
