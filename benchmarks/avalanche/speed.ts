/** Latency, throughput and memory of 150 and 500 real nodes. */

import type { BenchContext, Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, type Findings } from '../bench.ts';
import type { Load } from './network.ts';
import { onNetwork, sign } from './start.ts';

const BASELINE_RATE = 56;
const SECONDS = 30;
const CLIENTS = 256;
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
      { name: 'confirmed_p95_seconds_150', wait: 'confirmed', rate: BASELINE_RATE, perSecond: BASELINE_RATE },
      { name: PEAK, wait: 'accepted', rate: 0, perSecond: 1000 },
    ],
  },
  {
    processes: 5,
    hostNodes: 100,
    figures: [{ name: 'accepted_per_second_500', wait: 'accepted', rate: 0, perSecond: 600 }],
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
  const bodies = await sign(context, Math.max(...sizes.map(needed)));
  const findings: Findings[] = [];
  for (const size of sizes) findings.push(await measureSize(context, size, bodies));
  return {
    metrics: findings.flatMap(({ metrics }) => metrics),
    notes: [
      'transport tls; payloads of 250 bytes; one request for each transaction, timed by k6; all transactions became final',
      '150 nodes are in 3 processes and 500 in 5; a process does the work of its nodes once, and an attacker takes over a whole process',
      ...findings.flatMap(({ notes }) => notes),
    ],
  };
}

function loadOf({ wait, rate, perSecond }: Figure, seconds: number): Load {
  const count = Math.ceil(perSecond * seconds);
  return { wait, rate, count, clients: Math.min(CLIENTS, count), warmUp: Math.ceil(count / 4) };
}

function measureSize(context: BenchContext, size: Size, bodies: readonly string[]): Promise<Findings> {
  const { processes, hostNodes, figures } = size;
  const { seconds = SECONDS } = context.settings;
  const nodes = processes * hostNodes;
  const metrics = [] as Metric[];
  const notes = [] as string[];
  return onNetwork(context, size, bodies, async (network) => {
    const atRest = await network.sum(RESIDENT);
    for (const figure of figures) {
      const { name, rate } = figure;
      context.onProgress(name);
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
  });
}
