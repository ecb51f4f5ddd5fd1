/** Both modes beside real processes on this machine. */
import { availableParallelism } from 'node:os';
import type { BenchContext, Metric } from '../../orchestrator/model/benchmark.ts';
import { HARDWARE } from '../../simulator/cluster/hardware.ts';
import { onNetwork, sign } from '../avalanche/start.ts';
import { beside, type Findings } from '../bench.ts';
import { onThisMachine } from './fit.ts';
import { simulate } from './run.ts';

const SIZES = [100, 150];
const HOST_NODES = 50;
const RATE = 56;
const MODES = ['scaled', 'exact'] as const;
const FIGURES = [
  'accepted_p50_seconds',
  'accepted_p95_seconds',
  'final_p50_seconds',
  'final_p95_seconds',
  'bytes_per_node',
];

export const REAL_METRICS = SIZES.flatMap((nodes) =>
  MODES.flatMap((mode) => FIGURES.map((name) => `${mode}_${name}_${nodes}`)),
);

export async function measureReal(context: BenchContext): Promise<Findings> {
  const { seconds = 15 } = context.settings;
  const load = { rate: RATE, clients: 256, count: RATE * seconds, warmUp: Math.ceil((RATE * seconds) / 4) };
  const bodies = await sign(context, 2 * (load.count + load.warmUp));
  const metrics = [] as Metric[];
  const notes = [] as string[];
  for (const nodes of SIZES) {
    context.onProgress(`${nodes} real nodes`);
    const real = await onNetwork(
      context,
      { processes: nodes / HOST_NODES, hostNodes: HOST_NODES },
      bodies,
      async (network) => {
        const final = await network.measure({ ...load, wait: 'final' });
        const accepted = await network.measure({ ...load, wait: 'accepted' });
        const bytes = (await network.sum('avalanche_sent_bytes_total')) / (bodies.length / RATE) / nodes;
        notes.push(
          `${nodes} real nodes at ${RATE} a second, cores used out of ${availableParallelism()}: ${accepted.cores}`,
        );
        return [accepted.p50Seconds, accepted.p95Seconds, final.p50Seconds, final.p95Seconds, bytes];
      },
    );
    for (const mode of MODES) {
      const setup = { mode, nodes, hostNodes: HOST_NODES, network: 'zone', perSecond: RATE, seconds, drainSeconds: 2 };
      const { accepted, final, bytes } = await simulate(
        { ...setup, hardware: onThisMachine(HARDWARE) },
        context.signal,
      );
      const simulated = [accepted.p50, accepted.p95, final.p50, final.p95, bytes / seconds / nodes];
      for (const [i, name] of FIGURES.entries())
        metrics.push(
          beside(
            `${mode}_${name}_${nodes}`,
            simulated[i]!,
            name.endsWith('seconds') ? 'seconds' : 'bytes/s',
            'real',
            real[i]!,
          ),
        );
    }
  }
  return {
    metrics,
    notes: [
      ...notes,
      'the processes and k6 share the cores, in the simulator too; its costs are those of its last fit',
    ],
  };
}
