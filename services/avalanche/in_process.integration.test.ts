import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { createLogger } from '../../kit/logger.ts';
import { createMetrics } from '../../kit/metrics.ts';
import { Prng } from '../../kit/prng.ts';
import { until } from '../../kit/until.ts';
import { createAvalancheApp } from './app.ts';
import { Account } from './client/account.ts';
import { type AvalancheConfig, parseAvalancheConfig } from './config.ts';
import { AvalancheNode } from './node.ts';
import { inProcessNetwork } from './transport/in_process.ts';

const base = mkdtempSync(`${tmpdir()}/avalanche-in-process-`);
const openTransport = inProcessNetwork();
const account = new Account();
let members: Awaited<ReturnType<typeof start>>[];

async function start(process: number) {
  const flags = {
    process,
    port: 1,
    peers: 'a:1,b:1',
    'data-dir': `${base}/${process}`,
    'shared-dir': `${base}/shared`,
  };
  const { config } = parseAvalancheConfig(
    Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]),
    {},
  ) as { config: AvalancheConfig };
  const logger = createLogger({ level: 'silent', bindings: {} });
  const metrics = createMetrics({
    info: { system: 'avalanche', node: '0', version: '1' },
    runtime: false,
    exemplars: true,
  });
  const node = await AvalancheNode.open(config, {
    logger,
    metrics,
    openTransport,
    version: '1',
    random: new Prng(process),
    onFailure() {},
  });
  return { node, app: await createAvalancheApp({ config, node, logger, metrics }) };
}

async function spend(sequence: number, wait: string, seconds = '30') {
  const payload = await account.transaction([sequence], new Uint8Array(1));
  const headers = { 'request-timeout': seconds };
  return (await members[0]!.app.inject({ method: 'POST', url: `/transactions?wait=${wait}`, headers, payload })).json();
}

beforeAll(async () => {
  members = await Promise.all([start(0), start(1)]);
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
