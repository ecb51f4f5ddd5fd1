/** The scaled mode beside the exact one, under the same load. */

import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { beside, type Findings } from '../bench.ts';
import { simulate } from './run.ts';

type Outcome = Awaited<ReturnType<typeof simulate>>;

const PER_SECOND = 40;
/** Each with its unit. */
const FIGURES: Readonly<
  Record<string, readonly [string, (outcome: Outcome, seconds: number, nodes: number) => number]>
> = {
  served_per_second: ['transactions/s', ({ served }, seconds) => served / seconds],
  accepted_p50_seconds: ['seconds', ({ accepted }) => accepted.p50],
  accepted_p95_seconds: ['seconds', ({ accepted }) => accepted.p95],
  final_p50_seconds: ['seconds', ({ final }) => final.p50],
  final_p95_seconds: ['seconds', ({ final }) => final.p95],
  messages_per_node: ['messages/s', ({ messages }, seconds, nodes) => messages / seconds / nodes],
  bytes_per_node: ['bytes/s', ({ bytes }, seconds, nodes) => bytes / seconds / nodes],
};

export const MODE_METRICS = [100, 300, 1000].map(
  (nodes) => [nodes, Object.keys(FIGURES).map((name) => `${name}_${nodes}`)] as const,
);

export async function measureModes(
  { onProgress, signal, settings: { seconds = 30 } }: BenchContext,
  nodes: number,
): Promise<Findings> {
  onProgress(`${nodes} nodes in both modes`);
  const setup = { nodes, hostNodes: 20, network: 'region', perSecond: PER_SECOND, seconds, drainSeconds: 5 };
  const scaled = await simulate({ ...setup, mode: 'scaled' }, signal);
  const exact = await simulate({ ...setup, mode: 'exact' }, signal);
  return {
    metrics: Object.entries(FIGURES).map(([name, [unit, of]]) =>
      beside(`${name}_${nodes}`, of(scaled, seconds, nodes), unit, 'exact', of(exact, seconds, nodes)),
    ),
    notes: [
      `${nodes} nodes, 20 in a process, ${PER_SECOND} a second, network region: the scaled mode is ${Math.round(exact.wallSeconds / scaled.wallSeconds)} times as fast`,
    ],
  };
}
