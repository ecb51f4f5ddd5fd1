// @needs time

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Account } from './client/account.ts';
import { VERTEX_HEIGHTS_MAX } from './core/types.ts';
import { type Member, startMember } from './testing/in_process.ts';
import { inProcessNetwork } from './transport/in_process.ts';
import type { OpenTransport } from './transport/transport.ts';

const directory = mkdtempSync(`${tmpdir()}/avalanche-stored-`);
let members: Member[] = [];
afterAll(async () => {
  for (const { node } of members) await node.close();
  rmSync(directory, { recursive: true });
});

test('a process that was away for long takes no clients until it has caught up, and what only it had stored becomes final', async () => {
  const open = inProcessNetwork();
  let isMute = false;
  const openTransport: OpenTransport = async (options) => {
    const transport = await open(options);
    return { ...transport, send: (to, frame) => !(isMute && options.process === 3) && transport.send(to, frame) };
  };
  const network = { directory, processes: 4, hostNodes: 2, openTransport };
  members = await Promise.all([0, 1, 2, 3].map((process) => startMember(process, network)));
  const submit = async ({ node }: Member) =>
    (await node.submit(await new Account().transaction([0], new Uint8Array(1)))).transaction.id;
  const statusAt = ({ node }: Member, id: string) => node.wait(id, 'final', Promise.resolve()).then((it) => it?.status);
  isMute = true;
  const id = await submit(members[3]!);
  await until(() => members[3]!.node.transaction(id).processingAt !== undefined);
  await members.pop()!.node.close();
  while (members[0]!.node.status().height <= VERTEX_HEIGHTS_MAX + 2) {
    const other = await submit(members[0]!);
    await until(async () => (await statusAt(members[0]!, other)) === 'final');
  }
  expect(await statusAt(members[0]!, id)).toBeUndefined();
  members.push(await startMember(3, network));
  await until(() => JSON.stringify(members[3]!.node.ready()).includes('catching up'), { what: 'hearing the others' });
  const payload = await new Account().transaction([0], new Uint8Array(1));
  const refused = await members[3]!.app.inject({ method: 'POST', url: '/transactions', payload });
  expect([refused.statusCode, refused.json().error.details]).toEqual([503, { reason: 'behind' }]);
  expect(members[3]!.node.status()).toMatchObject({ unfinalTransactions: 1, undecidedTransactions: 1 });
  isMute = false;
  await until(() => members[3]!.node.status().height > VERTEX_HEIGHTS_MAX, { what: 'catching up' });
  for (const member of members) await until(async () => (await statusAt(member, id)) === 'final', { what: 'finality' });
  expect(members[3]!.node.ready()).toEqual({ ready: true });
}, 120_000);
