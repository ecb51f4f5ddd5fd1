/** The fault `io_error`: calls of a node fail with EIO. */
import { setTimeout as delay } from 'node:timers/promises';
import { counted } from '../../../basics/counted.ts';
import { READY_POLL_MS } from '../../members/node_calls.ts';
import type { ClusterNode } from '../../members/types.ts';
import { injectIntoEach, type RestartListener } from '../process.ts';
import type { Fault, Heal, Strike } from '../types.ts';
import { arm, describeHit, describeMiss, describeSpared, hitOf } from './points.ts';

/** A node that is still ready this long after its last error has decided to go on. */
const DECISION_MS = 500;
/** A node that neither exits nor gets ready in this time after the errors is started again, as its operator would. */
const PATIENCE_MS = 2000;

export function ioError(nodeState: RestartListener): Fault {
  return { kind: 'io_error', available: () => true, inject: (strike) => inject(strike, nodeState) };
}

async function inject(strike: Strike, nodeState: RestartListener): Promise<Heal> {
  const { nodes, parameters, note } = strike;
  const waiting = strike.waiting!;
  const began = performance.now();
  const effects = new Map<ClusterNode, string>();
  const misses = new Map<ClusterNode, string>();
  const restarted: number[] = [];
  const onRestart = async (node: ClusterNode) => {
    restarted.push(node.index);
    note({ restarted: [...restarted] });
    await nodeState.restarted(node);
  };
  const report = () => {
    const spared = describeSpared(nodes.filter((node) => misses.has(node)));
    note({ effect: [...nodes.flatMap((node) => effects.get(node) ?? []), ...spared].join('. ') });
  };
  const heal = await injectIntoEach(strike, async (node) => {
    const point = await arm(node, parameters);
    // A call may fail between the end of the wait and the watcher's hearing of it. Its hit comes before the reply.
    const hit = (await hitOf(point, waiting.until)) ?? (await Promise.race([point.hit, point.disarm()]));
    if ('matched' in hit) {
      misses.set(node, describeMiss(node, parameters, hit, performance.now() - began));
      return async () => {};
    }
    const failed = `${node.name}: ${describeHit(parameters, hit)} failed with EIO`;
    effects.set(node, failed);
    waiting.narrow(nodes.filter((each) => effects.has(each)));
    strike.struck();
    return async () => {
      const { matched, sinceMs } = await point.disarm();
      const more = matched - (parameters.nth ?? 1);
      const sequel = strike.signal.aborted ? '' : await bringBack(node, sinceMs, onRestart);
      effects.set(node, `${failed}${more > 0 ? `, as did ${counted(more, 'later call')}` : ''}${sequel}`);
      report();
    };
  });
  if (effects.size === 0) note({ noEffect: nodes.map((node) => misses.get(node)).join('. ') });
  else report();
  return heal;
}

/** A sound program may answer EIO by exiting, or by refusing all work. Returns the words for what it took to bring it back. */
async function bringBack(
  node: ClusterNode,
  sinceErrorMs: number,
  onRestart: RestartListener['restarted'],
): Promise<string> {
  const began = performance.now();
  const waitedMs = () => performance.now() - began;
  await delay(node.state === 'running' ? Math.max(0, DECISION_MS - sinceErrorMs) : 0);
  while (node.state === 'running' && waitedMs() < PATIENCE_MS) {
    if (await node.isReady()) return '; the node went on';
    await delay(READY_POLL_MS);
  }
  const hasExited = node.exitStatus !== undefined;
  // Another fault has paused or ended it, and brings it back.
  if (!hasExited && node.state !== 'running') return '';
  if (!hasExited) await node.kill();
  await node.start();
  await onRestart(node);
  return `; the node ${hasExited ? 'exited' : 'was not ready'}, and was started again`;
}
