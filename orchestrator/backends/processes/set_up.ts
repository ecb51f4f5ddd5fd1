/** Runs the commands of a set-up: the manifest's `setUp` for one node, or its `setUpCluster`. */

import { appendFileSync } from 'node:fs';
import type { NodeCommand } from '../../../api/system.ts';
import type { ShellOrder } from '../../members/member.ts';
import { exitText, LOG_LINES } from '../../members/readiness.ts';
import type { GamedayError } from '../../model/error.ts';
import { shellWord } from '../../model/shell_word.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import type { Child } from '../../programs/process/child.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import type { Launch } from './launcher.ts';
import type { NodeData } from './node_data.ts';

export interface SetUpOptions extends ShellOrder {
  readonly data: NodeData;
  readonly launch: Launch;
  readonly registry: ProcessRegistry;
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
  const how = status === undefined ? `did not end within ${withinSeconds} s` : exitText(status);
  const cause = causeIn(child.logTail(LOG_LINES));
  const why = `${command} ${how}${cause ? `: ${cause}` : ''}`;
  return options.failure(why, status === undefined);
}
