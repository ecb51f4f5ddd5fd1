/** A new member is added as a learner, and promoted when it has caught up. */
import { setTimeout as delay } from 'node:timers/promises';
import type { NodePlace, System } from '../../../api/system.ts';
import { open } from './connection.ts';

const ATTEMPT_MS = 1500;

/** A node that replaces another has a new id. */
export const idOf = ({ index, generation = 0 }: NodePlace) => generation * 16 + index + 1;

export const peerAddress = ({ host, ports }: NodePlace) => `${host}:${ports.peer}`;

/** Asks the nodes in turn until one answers, since a change may be repeated. Gameday limits the time. */
async function askAny<Result>(nodes: readonly NodePlace[], operation: string, fields?: object): Promise<Result> {
  for (let attempt = 0; ; attempt++) {
    const client = await open(nodes[attempt % nodes.length]!, AbortSignal.timeout(ATTEMPT_MS)).catch(() => undefined);
    const result = await client?.ask<Result>(operation, fields).catch(() => undefined);
    client?.close();
    if (result !== undefined) return result;
    await delay(100);
  }
}

async function change(operation: string, node: NodePlace, others: readonly NodePlace[]): Promise<void> {
  const isDone = await askAny<boolean>(others, operation, { member: idOf(node), address: peerAddress(node) });
  if (!isDone) throw new Error(`the cluster refuses to ${operation} member ${idOf(node)}`);
}

export const membership = {
  isMember: async (node, _, others) => (await askAny<number[]>(others, 'voters')).includes(idOf(node)),
  beforeJoin: (node, _, others) => change('add', node, others),
  async join(node, _, others) {
    // The learner answers a linearizable read when it has caught up.
    await askAny([node], 'voters');
    await change('promote', node, others);
  },
  leave: (node, _, others) => change('remove', node, others),
} satisfies System['membership'];
