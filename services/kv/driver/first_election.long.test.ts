import { afterEach, expect, jest, test } from '@jest/globals';
import type { Transport } from '../transport/transport.ts';
import { UNDECORATED } from './decorators.ts';
import { Member } from './member.ts';
import { LocalCluster } from './testing/nodes.ts';
import { until } from './testing/processes.ts';

/** No timeout passes during a test. */
const NO_ELECTION_TIMEOUT = { electionTicks: 1_000_000 };
let cluster: LocalCluster;

async function found(count: number) {
  cluster = await LocalCluster.create(count);
  const transports = new Map<number, Transport>();
  const start = (id: number) => {
    const transport = (real: Transport) => transports.set(id, real).get(id)!;
    return cluster.start(id, { decorators: { ...UNDECORATED, transport } }, NO_ELECTION_TIMEOUT);
  };
  await Promise.all(Array.from({ length: count }, (_, id) => start(id)));
  const leader = await cluster.leader();
  for (const { node } of cluster.nodes) await until('ready', () => node.ready().ready);
  const followers = cluster.nodes.filter((each) => each !== leader).map(({ node }) => node);
  return { leader: leader.node, followers, transport: transports.get(leader.node.status().node_id)! };
}

afterEach(async () => {
  jest.restoreAllMocks();
  await cluster.close();
});

test.each([1, 3])('a new cluster of %d elects its leader in the first term, without a timeout', async (count) => {
  expect((await found(count)).leader.status().term).toBe(1);
});

test.each([1, 2])('a leader that stops after %d of 2 followers hands over only to one that runs', async (stopped) => {
  const { leader, followers, transport } = await found(3);
  for (const follower of followers.slice(0, stopped)) await follower.close();
  const connected = () => followers.filter((node) => transport.connected(node.status().node_id)).length;
  await until('closed connections', () => connected() === 2 - stopped);
  const handOver = jest.spyOn(Member.prototype, 'handOver');
  await leader.close();
  expect(handOver.mock.calls).toEqual(followers.slice(stopped).map((node) => [node.status().node_id]));
});
