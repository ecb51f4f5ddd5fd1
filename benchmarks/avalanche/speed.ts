/** Latency, throughput and memory of 150 and 500 real nodes. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { SystemManifest } from '../../kit/system.ts';
import { ProcessRegistry } from '../../orchestrator/cluster/registry.ts';
import { systems } from '../../services/index.ts';
import { obtain } from '../../tools/obtain.ts';
import type { Findings } from '../avalanche.ts';
import { alone, type BenchContext, type Metric } from '../bench.ts';
import { profiled } from '../kv/profile.ts';
import { Programs } from '../kv/programs.ts';
import { startCluster } from '../start_cluster.ts';
import { type Load, Network } from './network.ts';

const BASELINE_RATE = 56;
const SECONDS = 30;
const CLIENTS = 256;
const STOP_MS = 10_000;
const RESIDENT = 'process_resident_memory_bytes';

interface Figure extends Pick<Load, 'wait' | 'rate'> {
  readonly name: string;
  /** Transactions for each of `--seconds`. */
  readonly perSecond: number;
}

interface Size {
  readonly processes: number;
  readonly hostNodes: number;
  /** Measured in this order, on one cluster. */
  readonly figures: readonly Figure[];
}

const PEAK = 'accepted_per_second_150';
const SIZES: readonly Size[] = [
  {
    processes: 3,
    hostNodes: 50,
    figures: [
      { name: 'final_p95_seconds_150', wait: 'final', rate: BASELINE_RATE, perSecond: BASELINE_RATE },
      { name: 'accepted_p95_seconds_150', wait: 'accepted', rate: BASELINE_RATE, perSecond: BASELINE_RATE },
      { name: PEAK, wait: 'accepted', rate: 0, perSecond: 500 },
    ],
  },
  {
    processes: 5,
    hostNodes: 100,
    figures: [{ name: 'accepted_per_second_500', wait: 'accepted', rate: 0, perSecond: 200 }],
  },
];

const MEMORY = ['memory_at_rest_bytes_per_node', 'memory_bytes_per_node'] as const;
export const SPEED_METRICS = [...SIZES.flatMap(({ figures }) => figures.map(({ name }) => name)), ...MEMORY];

export async function measureSpeed(context: BenchContext): Promise<Findings> {
  const { only = SPEED_METRICS, seconds = SECONDS } = context.settings;
  const isWanted = ({ name }: Figure) =>
    only.includes(name) || (name === PEAK && MEMORY.some((each) => only.includes(each)));
  const sizes = SIZES.map((size) => ({ ...size, figures: size.figures.filter(isWanted) })).filter(
    ({ figures }) => figures.length > 0,
  );
  const needed = ({ figures }: Size) =>
    figures.map((figure) => loadOf(figure, seconds)).reduce((sum, { warmUp, count }) => sum + warmUp + count, 0);
  const manifest: SystemManifest = (await systems.avalanche!()).default;
  const bodies = await sign(context, manifest, Math.max(...sizes.map(needed)));
  const findings: Findings[] = [];
  for (const size of sizes) findings.push(await measureSize(context, manifest, size, bodies));
  return {
    metrics: findings.flatMap(({ metrics }) => metrics),
    notes: [
      'transport tls; payloads of 250 bytes; one request for each transaction, timed by k6; all transactions became final',
      'the nodes of a process share its archive, the checks of signatures, the result of a checkpoint, and one signature or message where they say the same',
      ...findings.flatMap(({ notes }) => notes),
    ],
  };
}

function loadOf({ wait, rate, perSecond }: Figure, seconds: number): Load {
  const count = Math.ceil(perSecond * seconds);
  return { wait, rate, count, clients: Math.min(CLIENTS, count), warmUp: Math.ceil(count / 4) };
}

/** One JSON body each. */
async function sign(
  { directory, onProgress }: BenchContext,
  manifest: SystemManifest,
  operations: number,
): Promise<string[]> {
  onProgress(`signing ${operations.toLocaleString('en')} transactions`);
  const { AVALANCHE_TRANSACTIONS: file } = await manifest.prepareLoad!({
    script: 'avalanche/bench.ts',
    operations,
    seed: 1,
    directory,
  });
  const text = await readFile(file!, 'utf8');
  await rm(file!);
  return text.trimEnd().split('\n');
}

async function measureSize(
  context: BenchContext,
  system: SystemManifest,
  { processes, hostNodes, figures }: Size,
  bodies: readonly string[],
): Promise<Findings> {
  const { root, runId, signal, onProgress } = context;
  const { seconds = SECONDS, profile } = context.settings;
  const nodes = processes * hostNodes;
  const directory = join(context.directory, `nodes-${nodes}`);
  const registry = new ProcessRegistry({
    file: join(context.directory, 'processes.json'),
    runId,
    runDirectory: context.directory,
  });
  const programs = new Programs({ k6: (await obtain(['k6'], { signal })).get('k6')!.path, root, registry, signal });
  const manifest = profile === undefined ? system : profiled(system, `${profile}-${nodes}`);
  const cluster = await startCluster(context, directory, { registry, manifest, count: processes, hostNodes });
  const [metrics, notes] = [[] as Metric[], [] as string[]];
  try {
    const network = new Network(cluster, programs, directory, bodies);
    const atRest = await network.sum(RESIDENT);
    for (const figure of figures) {
      const { name, rate } = figure;
      onProgress(name);
      const { perSecond, p50Seconds, p95Seconds, cores } = await network.measure(loadOf(figure, seconds));
      metrics.push(rate > 0 ? alone(name, p95Seconds, 'seconds') : alone(name, perSecond, 'transactions/s'));
      notes.push(
        `${name}: ${processes} processes; p50 ${(1000 * p50Seconds).toFixed(1)} ms, p95 ${(1000 * p95Seconds).toFixed(1)} ms; cores: ${cores}`,
      );
      if (name === PEAK)
        metrics.push(
          alone(MEMORY[0], atRest / nodes, 'bytes'),
          alone(MEMORY[1], (await network.sum(RESIDENT)) / nodes, 'bytes'),
        );
    }
    return { metrics, notes };
  } finally {
    await cluster.stop(STOP_MS);
    await rm(join(directory, 'nodes'), { recursive: true });
  }
}
