/** The scaled mode at its largest. */

import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { alone, type Findings } from '../bench.ts';
import { simulate } from './run.ts';

export const SPEED_METRICS = ['messages_per_second', 'wall_per_simulated_10000', 'memory_bytes_10000'];

export async function measureSpeed({
  onProgress,
  signal,
  settings: { seconds = 30 },
}: BenchContext): Promise<Findings> {
  onProgress('10,000 nodes at 1,000 transactions a second');
  const setup = {
    mode: 'scaled',
    nodes: 10_000,
    hostNodes: 20,
    network: 'region',
    perSecond: 1000,
    seconds,
    drainSeconds: 0,
  } as const;
  const { messages, wallSeconds } = await simulate(setup, signal);
  return {
    metrics: [
      alone('messages_per_second', messages / wallSeconds, 'messages/s'),
      alone('wall_per_simulated_10000', wallSeconds / seconds, 'seconds'),
      alone('memory_bytes_10000', 1024 * process.resourceUsage().maxRSS, 'bytes'),
    ],
    notes: [
      'speed: 500 processes, network region, one thread; a message is one between two processes, for all their nodes',
    ],
  };
}
