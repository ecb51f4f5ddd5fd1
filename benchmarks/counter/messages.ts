/** Messages and durable increments, from one process to one NATS server. */

import type { Metric } from '../../orchestrator/model/benchmark.ts';
import type { Findings } from '../bench.ts';
import { alone, beside, median } from '../bench.ts';
import { messageLatencies, Nodes, ownCountersPerSecond, type Quantiles } from './in_process/stream.ts';
import type { CounterPlan } from './plan.ts';
import { Server } from './server.ts';

const WAYS = ['core_publish', 'core_publish_flush', 'jetstream_acknowledgement'] as const;
const QUANTILES = ['p50', 'p95', 'p99'] as const;
const LATENCIES = WAYS.flatMap((way) => QUANTILES.map((quantile) => `${way}_${quantile}_seconds`));
export const MESSAGE_METRICS = [
  ...LATENCIES,
  ...['durable_increments_per_second', 'durable_increments_one_by_one_per_second', 'convergence_p99_seconds'],
];

/** AEGIS Node's published measurement: core publishes of 100 messages. */
const PUBLISHED: Quantiles = { p50: 45.69e-6, p95: 68.259e-6, p99: 81.459e-6 };
const OWN = "JetStream's counters";
/** On either side. */
const CLIENTS = 1000;
const CONVERGENCES = 3000;

export async function measureMessages(plan: CounterPlan): Promise<Findings> {
  const { context, pairs, seconds, wants } = plan;
  await using server = await Server.start(plan);
  const metrics: Metric[] = [];
  if (LATENCIES.some(wants)) {
    context.onProgress('how long a message takes');
    const { core, flushed, acknowledged } = await messageLatencies(server.address);
    for (const [place, found] of [core, flushed, acknowledged].entries())
      for (const quantile of QUANTILES)
        metrics.push(
          beside(`${WAYS[place]}_${quantile}_seconds`, found[quantile], 'seconds', 'reference', PUBLISHED[quantile]),
        );
  }
  await using nodes = await Nodes.open(3, server.address, server.directory);
  if (wants('durable_increments_per_second') || wants('durable_increments_one_by_one_per_second')) {
    const own: { oneByOne: number; pipelined: number }[] = [];
    const ours: { oneByOne: number; pipelined: number }[] = [];
    for (let pair = 0; pair < pairs; pair++) {
      context.signal.throwIfAborted();
      context.onProgress(`durable increments, ${pair + 1} of ${pairs}`);
      const oneByOne = await nodes.incrementsPerSecond(seconds, 1);
      ours.push({ oneByOne, pipelined: await nodes.incrementsPerSecond(seconds, CLIENTS) });
      own.push(await ownCountersPerSecond(server.address, seconds, CLIENTS, pair));
    }
    const of = (side: typeof own, figure: 'oneByOne' | 'pipelined') => median(side.map((each) => each[figure]));
    const compared = (name: string, figure: 'oneByOne' | 'pipelined') =>
      beside(name, of(ours, figure), 'increments/s', OWN, of(own, figure));
    metrics.push(compared('durable_increments_per_second', 'pipelined'));
    metrics.push(compared('durable_increments_one_by_one_per_second', 'oneByOne'));
  }
  if (wants('convergence_p99_seconds')) {
    context.onProgress('how soon three nodes agree');
    const { acknowledged, asked } = await nodes.convergence(CONVERGENCES);
    metrics.push(
      alone('convergence_p50_seconds', acknowledged.p50, 'seconds'),
      alone('convergence_p99_seconds', acknowledged.p99, 'seconds'),
      alone('convergence_from_request_p99_seconds', asked.p99, 'seconds'),
    );
  }
  return {
    metrics: metrics.filter(({ name }) => wants(name) || name.startsWith('convergence_')),
    notes: [
      'core publish: handed to the client; with flush: the server has it; acknowledgement: on its disk. The reference values are of core publishes',
      `durable increments: ${CLIENTS} clients on either side, each with one increment under way; Gameday's counters share deltas, JetStream's take one message for each; one by one: one client on either side, one increment a message`,
      'convergence: until an increment is visible at three nodes with connections of their own, since its acknowledgement, and since the request',
    ],
  };
}
