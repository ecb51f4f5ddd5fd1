/** `gameday bench bridge`: what the bridge adds to a write, beside the same driver called directly. About a minute. */
import { Agent, request } from 'node:http';
import { MODULE_ENDING } from '../basics/installation.ts';
import { loadManifestFile } from '../orchestrator/inputs/manifest/file.ts';
import type { Bench, BenchContext, Metric } from '../orchestrator/model/benchmark.ts';
import { BRIDGE } from '../orchestrator/model/bridge.ts';
import { beside, inTurns, medianOf, quantile } from './bench.ts';
import { createRegistry, startCluster } from './cluster.ts';
import { cpuSecondsOf, usageIsKnown } from './kv/process_usage.ts';

const PAIRS = 5;
const SECONDS = 2;
const CLIENTS = 16;
const KEYS = 1000;
const VALUE = 'v'.repeat(32);
const PEER = 'the driver alone';

/** A way to the node. */
interface Side {
  write(client: number, key: string): Promise<unknown>;
  /** The process that runs the driver. */
  readonly pid: number;
}

interface Sample {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly cpuMicroseconds: number;
  readonly perSecond: number;
}

const FIGURES: readonly { name: string; clients: number; field: keyof Sample; unit: string }[] = [
  { name: 'write_p50_ms', clients: 1, field: 'p50Ms', unit: 'ms' },
  { name: 'write_p99_ms', clients: 1, field: 'p99Ms', unit: 'ms' },
  { name: 'cpu_one_client_us', clients: 1, field: 'cpuMicroseconds', unit: 'µs' },
  { name: 'cpu_many_clients_us', clients: CLIENTS, field: 'cpuMicroseconds', unit: 'µs' },
  { name: 'writes_per_second', clients: CLIENTS, field: 'perSecond', unit: '1/s' },
];

export const bridge: Bench = {
  name: 'bridge',
  summary: "overhead that the bridge (a manifest's connect) adds to a Redis write (needs redis-server)",
  selectable: FIGURES.map(({ name }) => name),
  async run(context) {
    if (!usageIsKnown) return { bench: 'bridge', metrics: [], notes: ['CPU time is read from /proc: Linux only'] };
    const { manifest } = await loadManifestFile(`bridge/redis${MODULE_ENDING}`, import.meta.dirname);
    const registry = createRegistry(context);
    const { cluster } = await startCluster(context, { registry, manifest, count: 1 });
    const agent = new Agent({ keepAlive: true });
    const { plan, nodes } = cluster;
    const opening = Array.from({ length: CLIENTS }, async () => manifest.connect!(plan.nodes[0]!, plan));
    try {
      const connections = await Promise.all(opening);
      const direct: Side = { pid: process.pid, write: (client, key) => connections[client]!.write!(key, VALUE) };
      const bridged: Side = {
        pid: registry.processes.find(({ name }) => name === BRIDGE)!.pid,
        write: (_, key) => put(`${nodes[0]!.bridgeUrl}/entries/${key}`, agent),
      };
      // The bridge polls the role, as in a run.
      await cluster.bridge!.observe();
      const notes = [
        `latency is measured with one client, and includes its HTTP request; "many clients" means ${CLIENTS}`,
        'CPU time per write covers the process that runs the driver, without Redis and the HTTP client',
      ];
      return { bench: 'bridge', metrics: await compare(bridged, direct, context), notes };
    } finally {
      agent.destroy();
      await Promise.allSettled(opening.map(async (connection) => (await connection).close?.()));
      await cluster.stop(0);
    }
  },
};

async function compare(bridged: Side, direct: Side, { settings, signal, onProgress }: BenchContext): Promise<Metric[]> {
  const { pairs = PAIRS, seconds = SECONDS, only } = settings;
  const wanted = FIGURES.filter(({ name }) => only?.includes(name) ?? true);
  const metrics: Metric[] = [];
  for (const side of [bridged, direct]) await measure(side, CLIENTS, seconds, signal);
  for (const clients of new Set(wanted.map((figure) => figure.clients))) {
    const [ours, theirs] = await inTurns([bridged, direct], pairs, (side, pair) => {
      if (side === bridged) onProgress(`${clients} at a time: pair ${pair + 1} of ${pairs}`);
      return measure(side, clients, seconds, signal);
    });
    for (const { name, field, unit } of wanted.filter((figure) => figure.clients === clients)) {
      const of = (samples: readonly Sample[]) => medianOf(samples, (sample) => sample[field]);
      metrics.push(beside(name, of(ours!), unit, PEER, of(theirs!)));
    }
  }
  return metrics;
}

/** Each client sends its next write when the last one is acknowledged. */
async function measure({ write, pid }: Side, clients: number, seconds: number, signal: AbortSignal): Promise<Sample> {
  const timesMs: number[] = [];
  const cpuBefore = cpuSecondsOf([pid]);
  const begunMs = performance.now();
  const keepWriting = async (_: unknown, client: number) => {
    while (performance.now() - begunMs < seconds * 1000) {
      signal.throwIfAborted();
      const sentMs = performance.now();
      await write(client, `key-${timesMs.length % KEYS}`);
      timesMs.push(performance.now() - sentMs);
    }
  };
  await Promise.all(Array.from({ length: clients }, keepWriting));
  const perSecond = (1000 * timesMs.length) / (performance.now() - begunMs);
  const cpuMicroseconds = (1e6 * (cpuSecondsOf([pid]) - cpuBefore)) / timesMs.length;
  timesMs.sort((a, b) => a - b);
  return { p50Ms: quantile(timesMs, 0.5), p99Ms: quantile(timesMs, 0.99), cpuMicroseconds, perSecond };
}

function put(url: string, agent: Agent): Promise<void> {
  return new Promise((resolve, reject) => {
    request(url, { method: 'PUT', agent }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`the bridge answered a write with ${response.statusCode}`));
      response.resume().once('end', resolve);
    })
      .on('error', reject)
      .end(VALUE);
  });
}
