import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Account, type AvalancheClient } from './client/client.ts';
import { SEQUENCE_WINDOW } from './core/types.ts';
import { TestCluster } from './testing/cluster.ts';

let cluster: TestCluster;
let clients: readonly AvalancheClient[];
const text = (words: string) => Buffer.from(words);

beforeAll(async () => {
  cluster = await TestCluster.create(3, 2);
  await cluster.start();
  clients = cluster.processes.map(({ client }) => client);
});
afterAll(() => cluster?.close());

/** Whether it is final at all processes. */
async function finalEverywhere(id: string, among: readonly AvalancheClient[] = clients): Promise<void> {
  await Promise.all(among.map((client) => client.reached(id, ['final'])));
}

test('a transaction that is submitted at one process becomes final at all; the channels between them are quantum-resistant', async () => {
  const transaction = await new Account().transaction([0], text('first'));
  const { id, status } = await clients[0]!.submit(transaction);
  expect(status).toBe('processing');
  await finalEverywhere(id);
  const view = (await clients[0]!.transaction(id))!;
  expect(view.submittedAt! <= view.processingAt! && view.processingAt! <= view.decidedAt!).toBe(true);
  const vertex = await (await fetch(`${clients[2]!.url}/vertices/${view.vertex}`)).json();
  expect(vertex).toMatchObject({ id: view.vertex, transactions: [id] });
  const { peers, validators, parameters } = await clients[1]!.status();
  expect(validators).toBe(6);
  expect(parameters).toMatchObject({ sampleSize: 6, alphaConfidence: 5 });
  expect(peers.map(({ process }) => process)).toEqual([0, 2]);
  for (const peer of peers)
    expect(peer).toMatchObject({ connected: true, group: 'X25519MLKEM768', protocol: 'TLSv1.3' });
});

test('a client can wait for "confirmed", and its wait counts from when it says that it has sent the request', async () => {
  const waited = () => cluster.processes[1]!.metric('avalanche_confirmation_seconds_sum');
  const before = await waited();
  const response = await fetch(`${clients[1]!.url}/transactions?wait=confirmed`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      'request-timeout': '30',
      'x-request-start': `t=${Date.now() - 60_000}`,
    },
    body: JSON.stringify(await new Account().transaction([0], text('confirm me'))),
  });
  const { confirmedAt, decidedAt } = (await response.json()) as { confirmedAt?: string; decidedAt?: string };
  // On a busy machine the checkpoint may come first.
  expect(confirmedAt ?? decidedAt).toBeDefined();
  expect((await waited()) - before).toBeGreaterThanOrEqual(60);
});

test('of two transactions that spend the same input one becomes final, the same everywhere, and the other is rejected', async () => {
  const account = new Account();
  const rivals = [await account.transaction([0, 1], text('left')), await account.transaction([1, 2], text('right'))];
  const [left, right] = await Promise.all(rivals.map((rival, i) => clients[i]!.submit(rival)));
  const ends = await Promise.all(
    clients.map(async (client) => {
      const views = [left!, right!].map(({ id }) => client.reached(id, ['final', 'rejected']));
      return (await Promise.all(views)).map(({ status }) => status).join();
    }),
  );
  expect(['final,rejected', 'rejected,final']).toContain(ends[0]);
  expect(new Set(ends).size).toBe(1);
});

test('what is not signed, spent already or too early is refused and counted; a repeated request is not', async () => {
  const [client] = clients as [AvalancheClient];
  const account = new Account();
  const first = await account.transaction([0], text('paid'));
  const { id } = await client.submit(first);
  await client.reached(id, ['final']);
  expect(await client.submit(first)).toMatchObject({ id, status: 'final' });
  const forged = { ...first, payload: text('paid to me').toString('base64') };
  await expect(client.submit(forged)).rejects.toMatchObject({ status: 400, reason: 'signature' });
  const again = await account.transaction([0], text('paid again'));
  await expect(client.submit(again)).rejects.toMatchObject({ status: 409, reason: 'spent' });
  const early = await account.transaction([1 + SEQUENCE_WINDOW], text('much later'));
  await expect(client.submit(early)).rejects.toMatchObject({ status: 409, reason: 'premature' });
  const refused = (reason: string) => cluster.processes[0]!.metric('avalanche_refused_total', reason);
  expect(await Promise.all(['signature', 'spent', 'premature'].map(refused))).toEqual([1, 1, 1]);
});

test('a process that is killed comes back with what it knew, and gets what it has missed', async () => {
  const account = new Account();
  const send = async (sequence: number, client: AvalancheClient) =>
    (await client.submit(await account.transaction([sequence], text(`number ${sequence}`)))).id;
  const before = await send(0, clients[2]!);
  await finalEverywhere(before);
  const victim = cluster.processes[2]!;
  await victim.kill();
  // Four of six nodes are not more than two thirds: nothing becomes final until the others are back.
  const meanwhile = await send(1, clients[0]!);
  await clients[0]!.reached(meanwhile, ['processing', 'accepted']);
  await victim.start().ready();
  expect(await victim.client.transaction(before)).toMatchObject({ status: 'final' });
  await finalEverywhere(meanwhile);
  await finalEverywhere(await send(2, victim.client));
  const heights = async () => Promise.all(clients.map(async (client) => (await client.status()).height));
  await until(async () => new Set(await heights()).size === 1, { what: 'one height at all processes' });
});

test('a process accepts the transaction of another one when a client asks it to', async () => {
  // With a third withholding, nothing becomes final in its place.
  await cluster.processes[2]!.fault({ misbehaviour: ['checkpoints_withhold'] });
  const { id } = await clients[0]!.submit(await new Account().transaction([0], text('asked for elsewhere')));
  await clients[1]!.reached(id, ['accepted']);
  expect(await clients[1]!.status()).toMatchObject({ unfinalTransactions: 0, undecidedTransactions: 1 });
  await cluster.processes[2]!.fault({});
  await finalEverywhere(id);
});

test('a node that shows two faces is found out, and the others go on', async () => {
  const [first] = cluster.processes;
  await first!.fault({ misbehaviour: ['votes_reject', 'checkpoints_equivocate'], hosting: { misbehaving_share: 0.5 } });
  expect((await clients[0]!.status()).nodes.byzantine).toEqual([1]);
  const { id } = await clients[1]!.submit(await new Account().transaction([0], text('in spite of it')));
  await finalEverywhere(id);
  const evidence = await cluster.processes[1]!.metric('avalanche_evidence_total');
  expect(evidence).toBeGreaterThan(0);
  expect(await cluster.processes[1]!.metric('avalanche_evidence_total', 'certificates')).toBe(0);
  await first!.fault({});
  expect((await clients[0]!.status()).nodes.byzantine).toEqual([]);
});
