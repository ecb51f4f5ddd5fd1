/** A node that was killed, and missed a million increments. */
import { until } from '../../basics/until.ts';
import { alone, type Findings, median } from '../bench.ts';
import { publishDeltas } from './in_process/stream.ts';
import { type CounterPlan, startServer } from './plan.ts';

export const RECOVERY_METRICS = ['catch_up_seconds'];

const DELTAS = 100_000;
/** The stream that the manifest's nodes share, and a node that is none of them. */
const STREAM = 'counters';
const AUTHOR = 77;
const STARTS = 3;

export async function measureRecovery(plan: CounterPlan): Promise<Findings> {
  const { context } = plan;
  await using server = await startServer(plan);
  const [node] = server.cluster.nodes;
  await node!.kill();
  context.onProgress(`${DELTAS} deltas while the node is down`);
  const sum = await publishDeltas(server.address, STREAM, AUTHOR, DELTAS);
  const seconds: number[] = [];
  for (let start = 0; start < STARTS; start++) {
    context.signal.throwIfAborted();
    const begin = performance.now();
    await node!.start();
    const isThere = async () => {
      const response = await fetch(`${node!.url}/counters/missed`).catch(() => null);
      return response?.ok === true && ((await response.json()) as { value: number }).value === sum;
    };
    await until(isThere, { withinMs: 60_000, what: `the sum ${sum} at the node that came back` });
    seconds.push((performance.now() - begin) / 1000);
    await node!.kill();
  }
  return {
    metrics: [alone('catch_up_seconds', median(seconds), 'seconds')],
    notes: [
      `catching up: from the start of a killed node's process until it shows the sum of ${sum.toLocaleString('en')} increments, which it missed, in ${DELTAS.toLocaleString('en')} deltas; no snapshot helps`,
    ],
  };
}
