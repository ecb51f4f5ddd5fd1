/** A model of Avalanche's sampled polls beside avalanchego's own code. No node runs it, so it is measured only on request. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { BenchContext, Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, beside, type Findings, median } from '../bench.ts';
import { buildGoModule } from '../build.ts';
import { agreeRepeatedly, type Speed } from './in_process/agreement.ts';

/** The network sizes, in nodes, at which agreement is measured. */
const SIZES = [100, 1_000, 10_000];

export const AGREEMENT_METRICS = SIZES.flatMap((nodes) => [`queries_per_second_${nodes}`, `rounds_${nodes}`]);

const PEER = 'avalanchego 1.15.0';
const PAIRS = 5;
const SECONDS = 4;

export async function measureAgreement({ onProgress, signal, settings }: BenchContext): Promise<Findings> {
  const { only, pairs = PAIRS, seconds = SECONDS } = settings;
  const binary = await buildGoModule('avalanchego');
  const askPeer = async (nodes: number, seed: number): Promise<Speed> => {
    const { stdout } = await promisify(execFile)(binary!, [nodes, seconds, seed].map(String), { signal });
    return JSON.parse(stdout) as Speed;
  };
  const metrics: Metric[] = [];
  for (const nodes of SIZES) {
    const names = [`queries_per_second_${nodes}`, `rounds_${nodes}`] as const;
    if (only !== undefined && !names.some((name) => only.includes(name))) continue;
    const ours: Speed[] = [];
    const peers: Speed[] = [];
    for (let pair = 1; pair <= pairs; pair++) {
      signal.throwIfAborted();
      onProgress(`${nodes.toLocaleString('en')} nodes, ${pair} of ${pairs}`);
      ours.push(agreeRepeatedly(nodes, seconds, pair));
      if (binary !== null) peers.push(await askPeer(nodes, pair));
    }
    const compared = (name: string, figure: (side: readonly Speed[]) => number, unit: string) =>
      binary === null ? alone(name, figure(ours), unit) : beside(name, figure(ours), unit, PEER, figure(peers));
    metrics.push(
      compared(names[0], (side) => median(side.map(({ queriesPerSecond }) => queriesPerSecond)), 'queries/s'),
      compared(names[1], (side) => median(side.flatMap(({ rounds }) => rounds)), 'rounds'),
    );
  }
  const missing =
    binary === null ? ['avalanchego was not measured: it is built with Go, but no recent Go version was found'] : [];
  return {
    metrics,
    notes: [
      ...missing,
      'queries and rounds come from a model of sampled polls, which real nodes do not run: they ask all stake once',
      `queries: preferences sampled per second of CPU time on one core, the sampling included, with avalanchego's defaults (k 20, α 15, β 20), from an even split until the last node has decided; no messages, no signatures; medians of ${pairs} turns of ${seconds} s each`,
      'rounds: in each, every node that has not decided polls once; the median of all agreements',
    ],
  };
}
