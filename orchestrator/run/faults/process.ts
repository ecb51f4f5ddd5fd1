/** Faults of processes: they work wherever the nodes are processes of this machine. */
import { listText } from '../../../kit/list_text.ts';
import type { ProcessFaultKind } from '../../../kit/system.ts';
import type { ClusterNode } from '../cluster/types.ts';
import type { NodeFaultState } from './node_faults.ts';
import type { Fault, Heal, Strike } from './types.ts';

/**
 * A node's own faults outlive its process: `nodeState` applies them again after a start or a resume.
 * @param stopTimeoutMs a node that has not ended so long after SIGTERM is killed: a restart must end
 */
export function processFaults(
  nodeState: NodeFaultState,
  stopTimeoutMs: number,
): Readonly<Record<ProcessFaultKind, Fault>> {
  const start = async (node: ClusterNode) => {
    await node.start();
    await nodeState.restarted(node);
  };
  const resume = async (node: ClusterNode) => {
    try {
      await node.resume();
    } finally {
      if (node.state === 'running') await nodeState.restarted(node);
    }
  };
  const kill = async (strike: Strike) => {
    const heal = await takeOutOfService(strike, async (node) => {
      await node.kill();
      return () => start(node);
    });
    strike.note({ effect: effectOn(strike, 'ended by SIGKILL') });
    return heal;
  };
  const pause = async (strike: Strike) => {
    const heal = await takeOutOfService(strike, async (node) => {
      await node.pause();
      return () => resume(node);
    });
    const effect = effectOn(strike, 'stayed stopped');
    return async () => {
      await heal();
      strike.note({ effect });
    };
  };
  const restart = async (strike: Strike, whileDown?: (node: ClusterNode) => void) => {
    const killed: ClusterNode[] = [];
    const heal = await takeOutOfService(strike, async (node) => {
      if ((await node.terminate(stopTimeoutMs, strike.signal)) === 'killed') {
        killed.push(node);
        strike.note({ deviation: describeKills(killed, strike.signal.aborted ? undefined : stopTimeoutMs) });
      }
      whileDown?.(node);
      return () => start(node);
    });
    strike.note({ effect: effectOn(strike, killed.length === 0 ? 'ended after SIGTERM' : 'ended') });
    return heal;
  };
  const available = () => true as const;
  return {
    kill: { kind: 'kill', available, inject: kill },
    pause: {
      kind: 'pause',
      available: () => (process.platform === 'win32' ? 'Windows has no SIGSTOP' : true),
      inject: pause,
    },
    upgrade: { kind: 'upgrade', available, inject: (strike) => restart(strike, (node) => node.upgrade()) },
    restart: { kind: 'restart', available, inject: (strike) => restart(strike) },
  };
}

/** `its 7 processes stayed stopped`. Of nodes whose processes cannot be seen, only that they answered no more. */
function effectOn({ nodes }: Strike, what: string): string {
  const count = nodes.reduce((sum, { processCount = 0 }) => sum + processCount, 0);
  if (count === 0) return `${nodes.length === 1 ? 'the node' : `the ${nodes.length} nodes`} answered no more`;
  if (count === 1) return `its process ${what}`;
  return `${nodes.length === 1 ? 'its' : 'their'} ${count} processes ${what}`;
}

/** @param waitedMs undefined when an interruption has cut the wait short */
function describeKills(nodes: readonly ClusterNode[], waitedMs: number | undefined): string {
  const names = listText(nodes.map(({ name }) => name));
  const killed = nodes.length === 1 ? 'was killed' : 'were killed';
  if (waitedMs === undefined) return `${names} had not ended after SIGTERM when Gameday was interrupted, and ${killed}`;
  return `${names} did not end within ${waitedMs / 1000} s of SIGTERM and ${killed}: \`stopWithinSeconds\` in the manifest sets that time`;
}

/** Strikes each node, and verifies that it answers no more. */
async function takeOutOfService(strike: Strike, strikeOne: (node: ClusterNode) => Promise<Heal>): Promise<Heal> {
  const heal = await injectIntoEach(strike, strikeOne);
  strike.struck();
  const verified = await Promise.allSettled(strike.nodes.map((node) => node.outOfService?.(strike.signal)));
  const failed = verified.find((result) => result.status === 'rejected');
  if (failed === undefined) return heal;
  // It may yet take effect, and nobody would undo it then.
  await heal().catch(() => undefined);
  throw failed.reason;
}

/** As `injectIntoEach`, for a fault whose effect is known once it is in force. */
export async function injectWithEffect(
  strike: Strike,
  effect: string,
  strikeOne: (node: ClusterNode) => Promise<Heal>,
): Promise<Heal> {
  const heal = await injectIntoEach(strike, strikeOne);
  strike.note({ effect });
  return heal;
}

/** All targets at once. When one cannot be struck, those that were are healed again. */
async function injectIntoEach({ nodes }: Strike, strikeOne: (node: ClusterNode) => Promise<Heal>): Promise<Heal> {
  const struck = await Promise.allSettled(nodes.map(strikeOne));
  const heals = struck.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failed = struck.find((result) => result.status === 'rejected');
  if (failed === undefined) return () => healEach(heals);
  await healEach(heals);
  throw failed.reason;
}

/** Each in any case; rejects with the first reason. */
async function healEach(heals: readonly Heal[]): Promise<void> {
  const healed = await Promise.allSettled(heals.map((heal) => heal()));
  const failed = healed.find((result) => result.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}
