import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Account } from './client/account.ts';
import { type Member, startMember } from './testing/in_process.ts';
import { inProcessNetwork } from './transport/in_process.ts';
import type { OpenTransport } from './transport/transport.ts';

const base = mkdtempSync(`${tmpdir()}/avalanche-in-process-`);
const network = { directory: base, processes: 2, hostNodes: 4, openTransport: inProcessNetwork() };
const account = new Account();
let members: Member[];

async function spend(sequence: number, wait: string, seconds = '30') {
  const payload = await account.transaction([sequence], new Uint8Array(1));
  const headers = { 'request-timeout': seconds };
  return (await members[0]!.app.inject({ method: 'POST', url: `/transactions?wait=${wait}`, headers, payload })).json();
}

beforeAll(async () => {
  members = await Promise.all([startMember(0, network), startMember(1, network)]);
});
afterAll(async () => {
  for (const { node } of members) await node.close();
  rmSync(base, { recursive: true });
});

test('a client waits until its transaction is final, and the other process has it in its ledger', async () => {
  const { id, status } = await spend(0, 'final');
  expect(status).toBe('final');
  const spends = async () => (await members[1]!.app.inject('/ledger')).json().spends;
  await until(async () => (await spends()).length > 0);
  expect(await spends()).toEqual([{ input: `${account.id}/0`, transaction: id }]);
});

test('without a quorum the wait ends at the timeout, and the ledger does not show the transaction', async () => {
  await members.pop()!.node.close();
  expect((await spend(1, 'accepted', '0.3')).status).toBe('processing');
  expect((await members[0]!.node.ledger()).spends).toHaveLength(1);
  expect((await spend(2, 'soon')).error.message).toMatch(/accepted.*final/);
});

test('a process is not ready before it has heard how far the others are', async () => {
  const open = inProcessNetwork();
  let isMute = true;
  const openTransport: OpenTransport = async (options) => {
    const transport = await open(options);
    return { ...transport, send: (to, frame) => !isMute && transport.send(to, frame) };
  };
  const muted = { directory: `${base}/muted`, processes: 2, hostNodes: 1, openTransport };
  const pair = await Promise.all([startMember(0, muted), startMember(1, muted)]);
  members.push(...pair);
  const { node } = pair[0];
  await until(() => node.peers().every(({ connected }) => connected));
  expect(node.ready()).toEqual({ ready: false, reason: expect.stringContaining('1 of 2 units of stake') });
  isMute = false;
  await until(() => node.ready().ready);
});
