/** Messages and durable increments, from one process to one NATS server. */

import type { Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, beside, type Findings } from '../bench.ts';
import { messageLatencies, Nodes, type Quantiles } from './in_process/stream.ts';
import { MANY_AT_ONCE, measureManyAtOnce, measureOneByOne, ONE_BY_ONE_METRICS } from './increments.ts';
import { type CounterPlan, startServer } from './plan.ts';

const WAYS = ['core_publish', 'core_publish_flush', 'jetstream_acknowledgement'] as const;
const QUANTILES = ['p50', 'p95', 'p99'] as const;
const LATENCIES = WAYS.flatMap((way) => QUANTILES.map((quantile) => `${way}_${quantile}_seconds`));
export const MESSAGE_METRICS = [...LATENCIES, MANY_AT_ONCE, ...ONE_BY_ONE_METRICS, 'convergence_p99_seconds'];

/** AEGIS Node's published measurement: core publishes of 100 messages. */
const PUBLISHED: Quantiles = { p50: 45.69e-6, p95: 68.259e-6, p99: 81.459e-6 };
const CONVERGENCES = 3000;

export async function measureMessages(plan: CounterPlan): Promise<Findings> {
  const { context, wants } = plan;
  await using server = await startServer(plan);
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
  const increments: Findings[] = [];
  if (wants(MANY_AT_ONCE)) increments.push(await measureManyAtOnce(plan, nodes, server.address));
  if (ONE_BY_ONE_METRICS.some(wants)) increments.push(await measureOneByOne(plan, nodes, server.address));
  metrics.push(...increments.flatMap((each) => each.metrics));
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
    metrics,
    notes: [
      'core publish: handed to the client; with flush: the server has it; acknowledgement: on its disk. The reference values are for core publishes',
      ...increments.flatMap(({ notes }) => notes),
      'convergence: until an increment is visible at three nodes with connections of their own, since its acknowledgement, and since the request',
    ],
  };
}
