/** The faults `rollout` and `evict`. The supervisor replaces the replicas, and the fault notes the phases for `model/rollout.ts`. */

import { counted } from '../../basics/counted.ts';
import type { ClusterNode } from '../members/types.ts';
import type { Progress, Replacement, Workloads } from '../members/workloads.ts';
import { formatDuration } from '../model/duration.ts';
import type { Phase, Rollout, Supervised } from '../model/rollout.ts';
import { POLL_MS } from './recovery.ts';
import { BEFORE_MS, type RolloutOptions } from './rollout.ts';
import type { Fault, Strike } from './types.ts';

/** Requests may be sent to a replica for this long after it is gone. */
const LINGER_MS = 2000;
/** It is stuck once it has made no progress for this long, and three times the first start of a replica. */
const STUCK_MS_MIN = 60_000;

type Options = Pick<RolloutOptions, 'clock' | 'schedule'>;

/** @param options undefined outside a run */
export function supervised(
  way: Supervised['way'],
  workloads: Workloads | undefined,
  options: Options | undefined,
): Fault {
  return {
    kind: way,
    isGradual: true,
    available: () => (workloads !== undefined && options !== undefined) || 'no supervisor replaces these members',
    async inject(strike) {
      const services = new Set(strike.nodes.map(({ member, group }) => member.container?.service ?? group));
      if (services.size > 1) throw new Error('it takes one workload at a time: name that as the target');
      const positions = strike.nodes.map(({ index }) => index);
      const replacement = workloads!.replace(way, positions);
      if (typeof replacement === 'string') strike.note({ noEffect: replacement });
      else await follow(strike, replacement, way, options!);
      return async () => {};
    },
  };
}

async function follow(
  strike: Strike,
  replacement: Replacement,
  way: Supervised['way'],
  { clock, schedule }: Options,
): Promise<void> {
  using _ = replacement;
  const { service, flaws, isOnlyReplica } = replacement;
  const isDependency = strike.nodes.every((node) => node.service !== undefined);
  const phases: Phase[] = [{ kind: 'before', from: clock.now() - BEFORE_MS }];
  const supervised: Supervised = { way, service, flaws, ...(isDependency && { isDependency }) };
  const enter = (kind: Phase['kind'], from: number, stopped?: Rollout['stopped']) => {
    if (kind === phases.at(-1)!.kind) return;
    phases.push({ kind, from, member: service, ...(isOnlyReplica && { isOnlyReplica }) });
    strike.note({ rollout: { supervised, phases: [...phases], stopped } });
  };
  strike.struck();
  const last = { lookAt: clock.now(), stopAt: 0, moveAt: clock.now(), replaced: 0 };
  for (;;) {
    const progress = await replacement.advance();
    const { isAnyStopping, isAnyReady, isDone, obstacle, replaced } = progress;
    const now = clock.now();
    if (isAnyStopping) last.stopAt = now;
    if (isAnyStopping || obstacle === undefined || replaced > last.replaced) last.moveAt = now;
    const isLingering = now - last.stopAt < LINGER_MS;
    const isOver = now >= schedule.loadEndsAt || schedule.cutShort?.aborted === true;
    const stopped = isDone ? undefined : whyStopped(supervised, progress, now - last.moveAt, strike.nodes, isOver);
    if (stopped !== undefined || (isDone && !isLingering)) {
      enter('after', now, stopped);
      const verb = way === 'evict' ? 'evicted' : 'replaced';
      return strike.note({ effect: `Kubernetes ${verb} ${counted(replaced, 'pod')} of ${service}` });
    }
    // What has changed may have done so just after the last look.
    enter(isAnyReady ? (isLingering ? 'stop' : 'mixed') : 'gap', last.lookAt);
    Object.assign(last, { lookAt: now, replaced });
    await clock.until(now + POLL_MS, strike.signal);
  }
}

function whyStopped(
  { way, service }: Supervised,
  { obstacle }: Progress,
  waitedMs: number,
  nodes: readonly ClusterNode[],
  isOver: boolean,
): Rollout['stopped'] {
  const subject = `the ${way === 'evict' ? 'eviction' : 'rollout'} of ${service}`;
  if (obstacle?.isFinal)
    return { result: 'fail', text: `no node that runs ${service} can be drained`, cause: obstacle.text };
  if (obstacle !== undefined && waitedMs >= Math.max(STUCK_MS_MIN, ...nodes.map(({ startMs = 0 }) => 3 * startMs))) {
    const text = `${subject} is stuck after ${formatDuration(waitedMs)}`;
    return obstacle.isOfCluster
      ? { result: 'inconclusive', text: `${text}: ${obstacle.text}` }
      : { result: 'fail', text, cause: obstacle.text };
  }
  return isOver ? { result: 'inconclusive', text: `the load ended before ${subject} was complete` } : undefined;
}
