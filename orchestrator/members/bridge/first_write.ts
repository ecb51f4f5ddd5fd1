/** Waits until a cluster behind the bridge is ready for load: a write succeeds, it can be read, and there is at most one leader. */
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../basics/message_of.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { rivalsText } from '../../model/bridge.ts';
import { GamedayError } from '../../model/error.ts';
import { askBridge, entriesAtBridge } from '../../programs/bridge_api.ts';
import type { ClusterNode, ReadyOptions } from '../types.ts';
import type { Bridge } from './bridge.ts';
import { leadershipOf } from './leaders.ts';

const CALL_MS = 2000;
const READ_ALL_MS = 30_000;
const POLL_MS = 100;
/** The time limit for the other methods is short, because the cluster already takes writes. */
const METHODS_MS = 15_000;

/** The methods that `untilWritable` has seen work. */
export const TRIED_AT_START = ['write', 'read', 'readAll'];

/**
 * Waits until one of the running nodes takes a write and answers the reads. A method that never works then ends the run before
 * its load, where it would look like an outage.
 * @throws CLUSTER_START, or what `Bridge.assertWorking` throws
 */
export async function untilWritable(
  bridge: Bridge | undefined,
  nodes: readonly ClusterNode[],
  options: Pick<ReadyOptions, 'readyTimeoutMs' | 'signal'>,
): Promise<void> {
  if (bridge === undefined) return;
  const { readyTimeoutMs, signal } = bridge.guard(options);
  const deadline = performance.now() + readyTimeoutMs;
  const running = nodes.filter(({ state }) => state === 'running');
  for (;;) {
    const failures = await tryEachNode(running, ({ index }) => tryMethods(bridge.urlOf(index), signal));
    signal.throwIfAborted();
    await bridge.verify();
    const { isSettled, rivals, shard } = await leadershipOf(running);
    if (failures === undefined && isSettled) return;
    if (performance.now() > deadline && rivals !== undefined)
      throw new GamedayError('CLUSTER_START', `after ${readyTimeoutMs / 1000} s, ${rivalsText(rivals, shard)}`, {
        hint: 'start the others as followers; if all nodes take writes by design, leave `role` out of the connection; if each leads a shard, the manifest needs `shardOf` or `routes`: see docs/reference/clusters.md',
      });
    if (performance.now() > deadline) {
      const what = `the nodes answer, but none has served a client after ${readyTimeoutMs / 1000} s`;
      throw new GamedayError('CLUSTER_START', [what, ...(failures ?? ['a node does not report its role'])].join('\n'), {
        hint: 'check `connect` in the manifest, or raise `readyWithinSeconds`',
      });
    }
    await delay(POLL_MS);
  }
}

/**
 * Waits until one of the running nodes answers a call of each of these methods. Otherwise one that always throws would
 * fill the history with unknown outcomes, which no checker objects to.
 * @throws LOAD_FAILED, or what `Bridge.assertWorking` throws
 */
export async function untilMethodsWork(
  bridge: Bridge,
  nodes: readonly ClusterNode[],
  names: readonly string[],
  withinMs = METHODS_MS,
): Promise<void> {
  const deadline = performance.now() + withinMs;
  const running = nodes.filter(({ state }) => state === 'running');
  const request = { method: 'POST', body: JSON.stringify(names), timeoutMs: CALL_MS * (names.length + 1) } as const;
  for (;;) {
    const failures = await tryEachNode(running, ({ index }) => askBridge(`${bridge.urlOf(index)}/trial`, request));
    await bridge.verify();
    if (failures === undefined) return;
    if (performance.now() > deadline) {
      const what = `no node has answered all methods that the workload calls after ${withinMs / 1000} s`;
      throw new GamedayError('LOAD_FAILED', [what, ...failures].join('\n'), {
        hint: 'check `connect` in the manifest',
      });
    }
    await delay(POLL_MS);
  }
}

/** Tries `attempt` on the nodes. Returns undefined as soon as it succeeds on one, and otherwise a line for each node. */
function tryEachNode(
  nodes: readonly ClusterNode[],
  attempt: (node: ClusterNode) => Promise<unknown>,
): Promise<string[] | undefined> {
  return Promise.any(nodes.map(attempt)).then(
    () => undefined,
    ({ errors }: AggregateError) => errors.map((error, at) => `${nodes[at]!.name}: ${messageOf(error)}`),
  );
}

async function tryMethods(url: string, signal: AbortSignal): Promise<void> {
  await askBridge(`${url}/trial`, { method: 'POST', timeoutMs: CALL_MS, signal });
  const limited = withTimeLimit(signal, READ_ALL_MS);
  try {
    // The first entry is enough: a system that runs elsewhere may have many.
    for await (const _ of entriesAtBridge(url, limited)) break;
  } catch (error) {
    const isLate = limited.aborted && !signal.aborted;
    throw isLate ? new Error(`\`readAll\` has not answered after ${READ_ALL_MS / 1000} s`) : error;
  }
}
