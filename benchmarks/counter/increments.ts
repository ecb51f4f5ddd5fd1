/** Durable increments at one of three nodes, next to those of JetStream's own counters on the same server. */

import { beside, type Findings, inTurns, median, quantile } from '../bench.ts';
import { BareClient } from './in_process/bare_client.ts';
import { OwnCounters } from './in_process/own_counters.ts';
import { operationsPerSecond } from './in_process/rates.ts';
import type { Nodes } from './in_process/stream.ts';
import type { CounterPlan } from './plan.ts';

const ONE_BY_ONE = 'durable_increments_one_by_one_per_second';
const LIMIT_STORED = 'limit_stored_per_second';
const LIMIT_READ_BACK = 'limit_read_back_per_second';
export const ONE_BY_ONE_METRICS = [ONE_BY_ONE, LIMIT_STORED, LIMIT_READ_BACK];
export const MANY_AT_ONCE = 'durable_increments_per_second';

const OWN = "JetStream's counters";
/** The number of clients on either side. */
const CLIENTS = 1000;
/** The speed of a disk changes within seconds, and short turns give all sides the same of it. */
const TURN_SECONDS = 0.05;

export async function measureOneByOne(plan: CounterPlan, nodes: Nodes, server: string): Promise<Findings> {
  const { context, pairs, seconds } = plan;
  context.onProgress('durable increments, one by one');
  await using own = await OwnCounters.open(server, 'own');
  await using storing = await BareClient.open(server, 'bare', 0);
  await using reading = await BareClient.open(server, 'bare-read', nodes.nodes.length);
  const sides = [
    ...[() => nodes.increment(), () => own.increment(), () => own.incrementByLibrary()],
    ...[() => storing.publish(), () => reading.publish()],
  ];
  const take = (rounds: number) =>
    inTurns(sides, rounds, (step) => {
      context.signal.throwIfAborted();
      return operationsPerSecond(TURN_SECONDS, 1, step);
    });
  const rounds = Math.ceil(seconds / TURN_SECONDS);
  // These warm up.
  await take(rounds);
  const [ours = [], theirs = [], byLibrary = [], stored = [], readBack = []] = await take(pairs * rounds);
  const metric = beside(ONE_BY_ONE, median(ours), 'increments/s', OWN, median(theirs));
  const ratios = ours.map((rate, round) => rate / theirs[round]!).sort((a, b) => a - b);
  const middleHalf = [0.25, 0.75].map((share) => quantile(ratios, share).toFixed(2)).join(' to ');
  return {
    metrics: [
      metric,
      beside(LIMIT_STORED, median(stored), 'messages/s', OWN, median(theirs)),
      beside(LIMIT_READ_BACK, median(readBack), 'messages/s', OWN, median(theirs)),
    ],
    notes: [
      `one by one: one client on either side, one increment per message; medians of ${ours.length} turns of ${TURN_SECONDS * 1000} ms, half of which have a ratio of ${middleHalf}. Three nodes in the client's process read each message, and nobody reads JetStream's counters`,
      `one by one: both sides use the node's publisher. With the client library's own publish, JetStream's counters do ${Math.round(median(byLibrary))} a second, a ratio of ${(metric.value / median(byLibrary)).toFixed(2)}`,
      'limit_*: a bare client publishes as a node does, and counts nothing. Stored: nobody reads. Read back: three connections read, and it waits for its own',
    ],
  };
}

export async function measureManyAtOnce(plan: CounterPlan, nodes: Nodes, server: string): Promise<Findings> {
  const { context, pairs, seconds } = plan;
  const ours: number[] = [];
  const theirs: number[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    context.signal.throwIfAborted();
    context.onProgress(`durable increments, ${pair + 1} of ${pairs}`);
    await using own = await OwnCounters.open(server, `own-${pair}`);
    ours.push(await operationsPerSecond(seconds, CLIENTS, () => nodes.increment()));
    theirs.push(await operationsPerSecond(seconds, CLIENTS, () => own.increment()));
  }
  return {
    metrics: [beside(MANY_AT_ONCE, median(ours), 'increments/s', OWN, median(theirs))],
    notes: [
      `durable increments: ${CLIENTS} clients on either side, each with one increment in flight; Gameday's counters share deltas, JetStream's take one message for each`,
    ],
  };
}
