/**
 * Runs the code of a transaction and of a checkpoint before the first client does. V8 compiles a function when it is
 * first called, so a new process is several times slower than one that has served for a while.
 *
 * The transactions go to a throwaway network of two members inside this process. It has its own keys, archives and
 * metrics, and no socket, so nothing of it reaches the real network.
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { FastifyInstance } from 'fastify';
import { createMetrics } from '../../basics/metrics.ts';
import { Prng } from '../../basics/prng.ts';
import { createLogger } from '../kit/logger.ts';
import type { TransactionView, WaitFor } from './api.ts';
import { createAvalancheApp } from './app.ts';
import { Account } from './client/account.ts';
import type { AvalancheConfig } from './config.ts';
import { AvalancheNode } from './node.ts';
import { inProcessNetwork } from './transport/in_process.ts';
import type { OpenTransport } from './transport/transport.ts';

const MEMBERS = [0, 1];
const PAYLOAD = new Uint8Array(250);
/** On a busy machine the warm-up sends fewer transactions, so that it does not hold up a recovery. */
const SENDING_MS_MAX = 3000;

type Member = Awaited<ReturnType<typeof openMember>>;

/**
 * Sends up to `config.warmUp` transactions, and resolves with their number when the last one is final. The caller must
 * hold the lock of the data directory, in which the network has a folder meanwhile.
 * @throws if that folder cannot be written, or a transaction does not succeed
 */
export async function warmUp(config: AvalancheConfig): Promise<number> {
  const directory = join(config.dataDirectory, 'warm-up');
  const remove = () => rm(directory, { recursive: true, force: true });
  // A process that was killed during its warm-up has left the folder behind.
  await remove();
  if (config.warmUp === 0) return 0;
  const network = inProcessNetwork();
  const opening = MEMBERS.map((process) => openMember(memberConfig(config, directory, process), network));
  try {
    const [entry] = await Promise.all(opening);
    return await sendTransactions(entry!, config.warmUp);
  } finally {
    await Promise.allSettled(opening.map(async (member) => (await member).node.close()));
    await remove();
  }
}

function memberConfig(config: AvalancheConfig, directory: string, process: number): AvalancheConfig {
  return {
    ...config,
    process,
    processes: MEMBERS.length,
    hostNodes: 1,
    peers: MEMBERS.filter((other) => other !== process).map((other) => ({ process: other, address: 'warm-up:1' })),
    peerPort: 1,
    isGrid: false,
    // The other member fails to join only if it could not write its files.
    joinSeconds: 5,
    unfinishedMax: config.warmUp,
    dataDirectory: join(directory, String(process)),
    sharedDirectory: join(directory, 'shared'),
  };
}

async function openMember(config: AvalancheConfig, openTransport: OpenTransport) {
  const version = 'warm-up';
  const logger = createLogger({ level: 'silent', bindings: {} });
  const metrics = createMetrics({ info: { system: 'avalanche', node: '0', version }, runtime: false, exemplars: true });
  const node = await AvalancheNode.open(config, {
    logger,
    metrics,
    version,
    openTransport,
    random: new Prng(config.process),
    // A failed disk shows as a transaction that does not succeed.
    onFailure() {},
  });
  return { config, node, logger, metrics };
}

async function sendTransactions(entry: Member, count: number): Promise<number> {
  const app = await createAvalancheApp(entry);
  try {
    await app.ready();
    const endMs = performance.now() + SENDING_MS_MAX;
    let sent = 0;
    for (; sent < count - 1 && performance.now() < endMs; sent += 1) await send(app, 'accepted');
    await send(app, 'final');
    return sent + 1;
  } finally {
    await app.close();
  }
}

async function send(app: FastifyInstance, wait: WaitFor): Promise<void> {
  const payload = await new Account().transaction([0], PAYLOAD);
  const response = await app.inject({ method: 'POST', url: `/transactions?wait=${wait}`, payload });
  const { status } = response.json<Partial<TransactionView>>();
  if (status !== wait && status !== 'final') throw new Error(`a transaction was not ${wait}: ${response.body}`);
}
