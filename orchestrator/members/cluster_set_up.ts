/** Runs the `setUpCluster` of a manifest and of its groups, once for a new cluster. */

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan, SystemManifest } from '../../api/system.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { groupsOf } from '../model/groups.ts';
import { callHook } from './bridge/hook.ts';
import type { ShellOrder } from './member.ts';
import { assertRunning } from './readiness.ts';
import type { ClusterNode, ClusterOptions } from './types.ts';

/** The `reason` of the error for a step that ended with a failure. */
export const STEP_FAILED = 'set-up failed';
/** The pauses between the tries of a set-up. */
export const PAUSES_MS = [250, 500, 1000, 2000, 4000];
/** A set-up waits for the members before it for this share of the readiness timeout. */
export const WAIT_SHARE = 0.1;
const WITHIN_SECONDS = 120;
const HOOK = 'setUpCluster';

export function hasClusterSetUp(manifest: SystemManifest): boolean {
  return [manifest, ...groupsOf(manifest)].some((owner) => owner.setUpCluster !== undefined);
}

/** Adds the time and the errors of a set-up. @param field the manifest's field that has the commands */
export function setUpOrder(
  field: string,
  { setUpWithinSeconds = WITHIN_SECONDS }: SystemManifest,
  given: Pick<ShellOrder, 'name' | 'logFile' | 'signal'>,
): ShellOrder {
  const hint = `a command of \`${field}\` must exit by itself; if it needs more time, raise \`setUpWithinSeconds\``;
  const failure = (why: string, isLate: boolean) => {
    const message = `the set-up of ${given.name} failed: ${why}\n  log: ${given.logFile}`;
    return new GamedayError('CLUSTER_START', message, isLate ? { hint } : { reason: STEP_FAILED });
  };
  return { ...given, withinSeconds: setUpWithinSeconds, failure };
}

/**
 * @param members those that have started; the commands run beside the first of the group
 * @param group the group whose hook it is
 * @throws CLUSTER_START, PROCESS_START, MANIFEST_ANSWER
 */
export async function setUpCluster(
  members: readonly ClusterNode[],
  plan: ClusterPlan,
  options: ClusterOptions,
  group?: string,
): Promise<void> {
  const { manifest, registry, home, signal } = options;
  const logFile = join(options.logDirectory, 'set-up.log');
  const dataDirectory = join(options.dataDirectory, 'set-up');
  const order = setUpOrder(HOOK, manifest, { name: group ?? 'the cluster', logFile, signal });
  const call = { manifest, registry, home, signal, logFile, group, plan, dataDirectory };
  const commands = await withRetries(members, signal, async () => {
    appendFileSync(logFile, `[gameday] set-up of ${order.name}\n`, { mode: 0o600 });
    const answer = await callHook({ ...call, name: HOOK, withinMs: order.withinSeconds * 1000 });
    if (answer === undefined) throw order.failure(`it did not finish within ${order.withinSeconds} s`, true);
    if ('commands' in answer) return answer.commands;
    const error = order.failure(answer.failure, false);
    throw answer.isMistake ? new GamedayError('MANIFEST_ANSWER', error.message) : error;
  });
  if (commands.length === 0) return;
  const first = members.find((each) => each.group === group) ?? members[0]!;
  const shell = first.member.openShell!(commands, dataDirectory, plan);
  for (const command of commands) await withRetries(members, signal, () => shell([command], order));
}

/**
 * Nodes that listen may not serve yet, as before their first election, so a step that fails is tried again. Later tries may
 * fail only because of what the first has left, so the error is that of the first.
 */
async function withRetries<T>(
  members: readonly ClusterNode[],
  signal: AbortSignal,
  step: () => Promise<T>,
): Promise<T> {
  let first: unknown;
  for (let tries = 0; ; tries += 1) {
    try {
      return await step();
    } catch (error) {
      if (!hasCode(error, 'CLUSTER_START') || error.details.reason !== STEP_FAILED) throw error;
      assertRunning(members.filter(({ exitStatus }) => exitStatus !== undefined));
      first ??= error;
      if (tries === PAUSES_MS.length) throw first;
    }
    await delay(PAUSES_MS[tries], undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}
