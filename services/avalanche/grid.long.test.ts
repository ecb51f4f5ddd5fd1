// @needs time

import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Account } from './client/account.ts';
import { TestCluster } from './testing/cluster.ts';

const WITHIN_MS = 60_000;
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await (await TestCluster.create(9, 1, { 'mesh-max': 8 })).start();
}, 120_000);
afterAll(() => cluster?.close());

/** The forwarders of the first process, once it reaches so many peers and four of them through tunnels. */
function forwarders(peers: number): Promise<number[]> {
  const look = async () => {
    const reached = (await cluster.processes[0]!.client.status()).peers.filter(({ connected }) => connected);
    const found = reached.flatMap(({ forwarder }) => forwarder ?? []);
    return reached.length === peers && found.length === 4 ? found : null;
  };
  return until(look, { withinMs: WITHIN_MS, what: 'tunnels to all far peers' });
}

test('processes in a grid make a transaction final, before and after a forwarder is killed', async () => {
  const { client } = cluster.processes[0]!;
  const last = cluster.processes[8]!.client;
  const account = new Account();
  const spend = async (sequence: number) => {
    const { id } = await client.submit(await account.transaction([sequence], new Uint8Array(1)));
    return (await last.reached(id, ['final', 'rejected'], WITHIN_MS)).status;
  };
  const [killed] = await forwarders(8);
  expect(await spend(0)).toBe('final');
  await cluster.processes[killed!]!.kill();
  await until(async () => !(await forwarders(7)).includes(killed!), { withinMs: WITHIN_MS });
  expect(await spend(1)).toBe('final');
}, 300_000);
