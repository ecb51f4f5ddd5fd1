/** Members join and leave as https://etcd.io/docs/v3.6/op-guide/runtime-configuration/ says: a new one is a learner at first. */
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan, NodePlace, SystemManifest } from '../../api/system.ts';
import { ask, Refusal } from './gateway.ts';

interface EtcdMember {
  readonly ID: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

/** etcd refuses a change until its members have been connected for 5 s, and a promotion until the learner has caught up. */
const NOT_YET = /unhealthy cluster|in sync with leader/;

/**
 * A member's peer URL, which is the same for all members because they share one list. With links, each member's forward
 * proxy finds the way by the port. Go uses no proxy for loopback, and etcd 3.5 would look a name up: hence 0.0.0.0.
 */
export function peerUrl({ host, ports }: NodePlace, { links }: ClusterPlan): string {
  return `http://${links === undefined ? host : '0.0.0.0'}:${ports.peer}`;
}

async function askAt<Answer>({ host, ports }: NodePlace, call: string, body: object): Promise<Answer> {
  for (;;) {
    try {
      return await ask<Answer>(
        `http://${host}:${ports.client}`,
        `cluster/member/${call}`,
        body,
        AbortSignal.timeout(10_000),
      );
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      // A list changes nothing, so it is asked for again while the members elect a leader.
      if (!NOT_YET.test(error.message) && !(call === 'list' && error.status === 503)) throw error;
      await delay(200);
    }
  }
}

async function memberOf(node: NodePlace, plan: ClusterPlan, asked: NodePlace): Promise<EtcdMember | undefined> {
  const { members } = await askAt<{ members: readonly EtcdMember[] }>(asked, 'list', { linearizable: true });
  return members.find(({ peerURLs }) => peerURLs.includes(peerUrl(node, plan)));
}

export const membership = {
  async isMember(node, plan, [other]) {
    const member = await memberOf(node, plan, other);
    return member !== undefined && !member.isLearner;
  },
  async beforeJoin(node, plan, [other]) {
    // An earlier call may have added the learner without getting an answer.
    if ((await memberOf(node, plan, other)) !== undefined) return;
    await askAt(other, 'add', { peerURLs: [peerUrl(node, plan)], isLearner: true });
  },
  async join(node, plan, [other]) {
    await askAt(other, 'promote', { ID: (await memberOf(node, plan, other))?.ID });
  },
  async leave(node, plan, [other]) {
    await askAt(other, 'remove', { ID: (await memberOf(node, plan, other))?.ID });
  },
} satisfies SystemManifest['membership'];
