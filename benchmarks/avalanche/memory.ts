/** What a node costs in memory, in a process that hosts many of them. */
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SystemManifest } from '../../kit/system.ts';
import { until } from '../../kit/until.ts';
import { ProcessRegistry } from '../../orchestrator/cluster/registry.ts';
import { systems } from '../../services/index.ts';
import type { Findings } from '../avalanche.ts';
import { alone, type BenchContext } from '../bench.ts';
import { startCluster } from '../start_cluster.ts';

export const MEMORY_METRICS = ['memory_at_rest_bytes_per_node', 'memory_bytes_per_node'];

const NODES = 50;
const TRANSACTIONS = 4096;
/** In one request. */
const BATCH = 64;
/** Not final yet. */
const UNDER_WAY_MAX = 512;
const FINAL_TIMEOUT_MS = 120_000;
const LOOK_MS = 100;
const STOP_MS = 10_000;

export async function measureMemory(context: BenchContext): Promise<Findings> {
  const { directory, runId, signal, onProgress } = context;
  const manifest = (await systems.avalanche!()).default;
  onProgress(`${TRANSACTIONS.toLocaleString('en')} transactions are signed`);
  const transactions = await signedTransactions(manifest, join(directory, 'load'));
  const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory });
  const options = { registry, manifest, count: 1, hostNodes: NODES };
  const cluster = await startCluster(context, join(directory, 'hosted'), options);
  try {
    const { url } = cluster.nodes[0]!;
    const atRest = await residentBytes(url);
    for (let sent = 0; sent < transactions.length; sent += BATCH) {
      signal.throwIfAborted();
      if (sent % 1024 === 0) onProgress(`${NODES} nodes in one process, ${sent.toLocaleString('en')} transactions`);
      await untilFinal(url, sent - UNDER_WAY_MAX);
      await submit(url, transactions.slice(sent, sent + BATCH));
    }
    await untilFinal(url, transactions.length);
    const after = await residentBytes(url);
    return {
      metrics: [
        alone('memory_at_rest_bytes_per_node', atRest / NODES, 'bytes'),
        alone('memory_bytes_per_node', after / NODES, 'bytes'),
      ],
      notes: [
        `memory: a ${NODES}th of the resident memory of one process that hosts all ${NODES} nodes; at rest, and after ${TRANSACTIONS.toLocaleString('en')} final transactions`,
      ],
    };
  } finally {
    await cluster.stop(STOP_MS);
  }
}

/** One JSON body each, as the load scripts are given them. */
async function signedTransactions(manifest: SystemManifest, directory: string): Promise<string[]> {
  await mkdir(directory, { recursive: true });
  const load = { script: 'avalanche/transactions.ts', operations: TRANSACTIONS, seed: 1, directory };
  const { AVALANCHE_TRANSACTIONS: file } = await manifest.prepareLoad!(load);
  return (await readFile(file!, 'utf8')).trimEnd().split('\n');
}

/** Until all are taken: a process refuses them for a while when it has too much to do. */
async function submit(url: string, transactions: readonly string[]): Promise<void> {
  let left = transactions;
  const look = async () => {
    const response = await fetch(`${url}/transactions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: `{"transactions":[${left}]}`,
    });
    const answer = await response.text();
    if (!response.ok) throw new Error(`POST /transactions was answered with ${response.status}: ${answer}`);
    const { transactions: items } = JSON.parse(answer) as { transactions: readonly { readonly error?: object }[] };
    left = left.filter((_, i) => items[i]!.error !== undefined);
    return left.length === 0;
  };
  await until(look, {
    withinMs: FINAL_TIMEOUT_MS,
    everyMs: LOOK_MS,
    what: `taking of ${transactions.length} transactions`,
  });
}

function untilFinal(url: string, count: number): Promise<boolean> {
  const look = async () => (await sampleOf(url, 'avalanche_transactions_total{outcome="final"}')) >= count;
  return until(look, { withinMs: FINAL_TIMEOUT_MS, everyMs: LOOK_MS, what: `finality of ${count} transactions` });
}

function residentBytes(url: string): Promise<number> {
  return sampleOf(url, 'process_resident_memory_bytes');
}

/** @param series as it stands in the text */
async function sampleOf(url: string, series: string): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  const line = text.split('\n').find((each) => each.startsWith(`${series} `));
  if (line === undefined) throw new Error(`${url}/metrics has no ${series}`);
  return Number(line.slice(series.length + 1).split(' ')[0]);
}
