import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@jest/globals';
import { errorsOf, plan, setUp } from '../../faults/testing/scheduler.ts';

/** Kills the leader, node 1, which is ready again at 9900. Until `until` it gives this role; null is no answer. */
async function failOver(role: string | null, until: number) {
  const { clock, cluster, scheduler, run } = setUp([plan()]);
  const server = createServer(({ url }, response) => {
    if (url!.endsWith('/shards')) return void response.end('null');
    const roles = ['follower', clock.now() < until ? role : 'follower', 'leader'];
    const answer = roles[Number(url!.split('/')[1])];
    response.writeHead(answer === null ? 504 : 200).end(answer ?? '{"error":"no answer"}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  for (const node of cluster.nodes) Object.assign(node, { bridgeUrl: `http://127.0.0.1:${port}/${node.index}` });
  await clock.drive(run()).finally(() => server.close());
  return { ...scheduler.outcomes[0]!, errors: errorsOf(scheduler) };
}

test('a fault has not recovered while the old leader still says that it leads', async () => {
  expect(await failOver('leader', 10_200)).toMatchObject({ recoveredAt: 10_200, rivalLeaders: [1, 2], errors: [] });
});

test('nor while its role is not known', async () => {
  const { recoveredAt, rivalLeaders } = await failOver(null, 10_200);
  expect([recoveredAt, rivalLeaders]).toEqual([10_200, undefined]);
});
