/** Faults that kill, pause, restart or upgrade the process of a node. */

import type { ProcessFaultKind } from '../../api/system.ts';
import { forAll } from '../../basics/for_all.ts';
import { listText } from '../../basics/list_text.ts';
import type { ClusterNode } from '../members/types.ts';
import type { Fault, Heal, Strike } from './types.ts';

/** The part of `NodeFaultState` that process faults need. */
export interface RestartListener {
  restarted(node: ClusterNode): Promise<void>;
}

/**
 * A node's own faults outlive its process: `nodeState` applies them again after a start or a resume.
 * @param stopTimeoutMs the time after SIGTERM at which a node without a time of its own is killed, so that a restart always finishes
 */
export function processFaults(
  nodeState: RestartListener,
  stopTimeoutMs: number,
): Readonly<Record<ProcessFaultKind, Fault>> {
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
      return () => startAgain(node, nodeState);
    });
    strike.note({ effect: effectOn(strike, 'received SIGKILL') });
    return heal;
  };
  /** The last pause of each node. */
  const pauses = new WeakMap<ClusterNode, Strike>();
  const pause = async (strike: Strike) => {
    const heal = await takeOutOfService(strike, async (node) => {
      await node.pause();
      pauses.set(node, strike);
      return async () => {
        // A fault that ends the node has ended the pause, too. Only a node that died otherwise has an exit status.
        const isOver = pauses.get(node) !== strike || (node.state !== 'paused' && node.exitStatus === undefined);
        if (!isOver) await resume(node);
      };
    });
    const effect = effectOn(strike, 'stayed stopped');
    return async () => {
      await heal();
      const deviation = strike.nodes.find(({ member }) => member.endOfPause)?.member.endOfPause;
      strike.note(deviation === undefined ? { effect } : { effect: effectOn(strike, 'stopped'), deviation });
    };
  };
  const restart = async (strike: Strike, whileDown?: (node: ClusterNode) => unknown) => {
    const killed: ClusterNode[] = [];
    const heal = await takeOutOfService(strike, async (node) => {
      if (
        (await node.terminate(node.member.supervisor?.stopTimeout?.ms ?? stopTimeoutMs, strike.signal)) === 'killed'
      ) {
        killed.push(node);
        strike.note({ deviation: describeKills(killed, strike.signal.aborted ? undefined : stopTimeoutMs) });
      }
      await whileDown?.(node);
      return () => startAgain(node, nodeState);
    });
    strike.note({ effect: effectOn(strike, killed.length === 0 ? 'exited after SIGTERM' : 'stopped') });
    return heal;
  };
  const upgrade = (strike: Strike) => restart(strike, (node) => node.upgrades!.moveTo(strike.parameters.to));
  const available = () => true as const;
  return {
    kill: { kind: 'kill', available, inject: kill },
    pause: {
      kind: 'pause',
      available: () => (process.platform === 'win32' ? 'Windows has no SIGSTOP' : true),
      inject: pause,
    },
    upgrade: { kind: 'upgrade', available, inject: upgrade },
    restart: { kind: 'restart', available, inject: (strike) => restart(strike) },
  };
}

/**
 * Describes the effect: `its 7 processes stayed stopped`. If the processes are not visible, says only that the nodes
 * stopped answering.
 */
function effectOn({ nodes }: Strike, what: string): string {
  const noun = nodes[0]!.member.supervisor?.noun;
  if (noun !== undefined) return `${nodes.length === 1 ? `its ${noun}` : `the ${nodes.length} ${noun}s`} ${what}`;
  const count = nodes.reduce((sum, { member }) => sum + (member.processes?.affected ?? 0), 0);
  if (count === 0) return `${nodes.length === 1 ? 'the node' : `the ${nodes.length} nodes`} stopped answering`;
  if (count === 1) return `its process ${what}`;
  return `${nodes.length === 1 ? 'its' : 'their'} ${count} processes ${what}`;
}

/** Describes the nodes that had to be killed. `waitedMs` is undefined if an interruption cut the wait short. */
function describeKills(nodes: readonly ClusterNode[], waitedMs: number | undefined): string {
  const names = listText(nodes.map(({ label }) => label));
  const killed = nodes.length === 1 ? 'was killed' : 'were killed';
  if (waitedMs === undefined)
    return `${names} had not exited after SIGTERM when Gameday was interrupted, and ${killed}`;
  const own = nodes.map(({ member }) => member.supervisor?.stopTimeout);
  const times = new Set(own.map((timeout) => `${(timeout?.ms ?? waitedMs) / 1000} s`));
  const setting = own[0]?.setting ?? '`stopWithinSeconds` in the manifest';
  return `${names} did not exit within ${listText([...times])} of SIGTERM and ${killed}: ${setting} sets this timeout`;
}

/** Applies the fault to each node, and verifies that each stops answering. */
async function takeOutOfService(strike: Strike, injectInto: (node: ClusterNode) => Promise<Heal>): Promise<Heal> {
  const heal = await injectIntoEach(strike, injectInto);
  strike.struck();
  const verified = await Promise.allSettled(strike.nodes.map((node) => node.outOfService?.(strike.signal)));
  const failed = verified.find((result) => result.status === 'rejected');
  if (failed === undefined) return heal;
  // Heal anyway: the fault may still take effect later, and nothing else would undo it.
  await heal().catch(() => undefined);
  throw failed.reason;
}

/** As `injectIntoEach`, for a fault whose effect is known once it is in force. */
export async function injectWithEffect(
  strike: Strike,
  effect: string,
  injectInto: (node: ClusterNode) => Promise<Heal>,
): Promise<Heal> {
  const heal = await injectIntoEach(strike, injectInto);
  strike.note({ effect });
  return heal;
}

/** Applies the fault to all targets concurrently. If it fails on one, the others are healed. */
export async function injectIntoEach(
  { nodes }: Strike,
  injectInto: (node: ClusterNode) => Promise<Heal>,
): Promise<Heal> {
  const struck = await Promise.allSettled(nodes.map(injectInto));
  const heals = struck.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failed = struck.find((result) => result.status === 'rejected');
  const healAll = async () => void (await forAll(heals, (heal) => heal()));
  if (failed === undefined) return healAll;
  await healAll();
  throw failed.reason;
}

/** Starts a member that has ended by itself, unless its supervisor does. Resolves with whether it had to. */
export async function startIfLeftDown(node: ClusterNode, nodeState: RestartListener): Promise<boolean> {
  const isDown = (await node.member.supervisor?.hasLeftDown?.()) ?? node.exitStatus !== undefined;
  if (isDown) await startAgain(node, nodeState);
  return isDown;
}

export async function startAgain(node: ClusterNode, nodeState: RestartListener): Promise<void> {
  await node.start();
  await nodeState.restarted(node);
}
