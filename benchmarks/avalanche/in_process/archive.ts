/** What ten million vertices in its archive cost a real node: disk, the time of a start, and memory. */
import { randomBytes } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { freeBytes } from '../../../basics/free_bytes.ts';
import type { BenchContext } from '../../../orchestrator/model/benchmark.ts';
import { Account } from '../../../services/avalanche/client/account.ts';
import { type Id, SEQUENCE_WINDOW, VERTEX_HEIGHTS_MAX, type Vertex } from '../../../services/avalanche/core/types.ts';
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES } from '../../../services/avalanche/signatures/algorithm.ts';
import { Archive } from '../../../services/avalanche/storage/archive.ts';
import { type AvalancheProcess, TestCluster } from '../../../services/avalanche/testing/cluster.ts';
import { accountOf, digest, transactionIdOf } from '../../../services/avalanche/wire/digest.ts';
import { alone, type Findings } from '../../bench.ts';

export const ARCHIVE_METRICS = ['archive_bytes', 'archive_start_seconds', 'archive_memory_bytes'];

/** The load of `avalanche/scale/ST-002`, with a checkpoint every five seconds. `--seconds` shortens it. */
const RATE = 500;
const SECONDS = 20_000;
const VERTICES_IN_HEIGHT = 5 * RATE;
const VERTICES_IN_COMMIT = 250;
const PAYLOAD = randomBytes(250);
/** Nothing verifies the signatures of old vertices, and making them would take hours. */
const SIGNATURE = randomBytes(SIGNATURE_BYTES);
const READS = 1000;
const FREE_BYTES_MIN = 2 ** 30;

export async function measureArchive(context: BenchContext): Promise<Findings> {
  const heights = Math.ceil((RATE * (context.settings.seconds ?? SECONDS)) / VERTICES_IN_HEIGHT);
  const cluster = await TestCluster.create(1, 1);
  const [node] = cluster.processes as [AvalancheProcess];
  const directory = join(cluster.directory, '0/archive');
  try {
    const empty = await startAndUse(node, []);
    const samples = await fill(context, directory, heights);
    const full = await startAndUse(node, samples);
    const bytes = readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
    const vertices = (heights * VERTICES_IN_HEIGHT).toLocaleString('en');
    return {
      metrics: [
        alone('archive_bytes', bytes, 'bytes'),
        alone('archive_start_seconds', full.startSeconds, 'seconds'),
        alone('archive_memory_bytes', full.memoryBytes, 'bytes'),
      ],
      notes: [
        `${vertices} vertices of one transaction, and an account for each ${SEQUENCE_WINDOW}; the node has read ${samples.length} of them`,
        `with an empty archive it starts in ${empty.startSeconds.toFixed(1)} s, and takes ${Math.round(empty.memoryBytes / 1e6)} MB`,
      ],
    };
  } finally {
    await cluster.close();
  }
}

/** Starts the node, has a transaction made final and old vertices read, and ends it. */
async function startAndUse(node: AvalancheProcess, vertices: readonly Id[]) {
  const begunMs = performance.now();
  node.start();
  await node.ready();
  const startSeconds = (performance.now() - begunMs) / 1000;
  const { id } = await node.client.submit(await new Account().transaction([0], PAYLOAD));
  await node.client.reached(id, ['final']);
  for (const vertex of vertices) {
    const response = await fetch(`${node.url}/vertices/${vertex}`);
    if (!response.ok) throw new Error(`a stored vertex is not found: ${await response.text()}`);
    await response.arrayBuffer();
  }
  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  await node.kill();
  return { startSeconds, memoryBytes: Number(/^process_resident_memory_bytes (\S+)/m.exec(metrics)![1]) };
}

/** Writes what so many checkpoints leave in an archive, except reports and certificates. @returns some of the oldest vertices */
async function fill({ onProgress, signal }: BenchContext, directory: string, heights: number): Promise<Id[]> {
  const archive = await Archive.open(directory);
  const accounts: Id[] = [];
  const vertices = chainOfVertices(accounts);
  const settled: [Id, number][] = [];
  const samples: Id[] = [];
  let writing = Promise.resolve();
  try {
    for (let height = 0; height < heights; height++) {
      signal.throwIfAborted();
      if ((await freeBytes(directory)) < FREE_BYTES_MIN) throw new Error(`${directory} is full: lower --seconds`);
      if (height % 100 === 0) onProgress(`archive: ${height} of ${heights} checkpoints`);
      const final: Id[] = [];
      while (final.length < VERTICES_IN_HEIGHT) {
        const batch = Array.from({ length: VERTICES_IN_COMMIT }, () => vertices.next().value);
        await writing;
        writing = archive.putVertices(batch);
        final.push(...batch.map(({ transactions }) => transactions[0]!.id));
        if (height >= heights - VERTEX_HEIGHTS_MAX) for (const { id } of batch) settled.push([id, height + 1]);
        if (samples.length < READS) samples.push(batch[0]!.id);
      }
      await archive.putDecisions({ height: height + 1, atMs: Date.now(), final, rejected: [] });
    }
    const last = randomBytes(32).toString('hex');
    const spent = accounts.map((account) => [account, SEQUENCE_WINDOW, []] as const);
    await archive.putSnapshot({ height: heights, last, accounts: spent, settled, contested: [] });
    return samples;
  } finally {
    await archive.close();
  }
}

/** @param accounts gets each new account */
function* chainOfVertices(accounts: Id[]): Generator<Vertex, never> {
  let parents: Id[] = [];
  for (let count = 0; ;) {
    const publicKey = randomBytes(PUBLIC_KEY_BYTES);
    const account = accountOf(publicKey);
    accounts.push(account);
    for (let sequence = 0; sequence < SEQUENCE_WINDOW; sequence++) {
      const spending = { sequences: [sequence], payload: PAYLOAD };
      const transaction = {
        ...spending,
        id: transactionIdOf(account, spending),
        account,
        publicKey,
        signature: SIGNATURE,
      };
      const content = {
        issuer: 0,
        height: Math.floor(count++ / VERTICES_IN_HEIGHT),
        parents,
        transactions: [transaction],
      };
      const vertex = { ...content, id: digest.vertex(content), signature: SIGNATURE };
      parents = [vertex.id];
      yield vertex;
    }
  }
}
