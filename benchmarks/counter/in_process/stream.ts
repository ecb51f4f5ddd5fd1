/** In-process benchmarks that need a NATS server: messages, durable increments and convergence of three nodes. */
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { createMetrics } from '../../../basics/metrics.ts';
import { until } from '../../../basics/until.ts';
import { type CounterConfig, parseCounterConfig } from '../../../services/counter/config.ts';
import { encodeMessage } from '../../../services/counter/core/messages.ts';
import { CounterNode } from '../../../services/counter/node.ts';
import { createLogger } from '../../../services/kit/logger.ts';
import { quantile } from '../../bench.ts';

export interface Quantiles {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
}

/** @param seconds in any order */
function quantilesOf(seconds: readonly number[]): Quantiles {
  const sorted = seconds.toSorted((a, b) => a - b);
  return { p50: quantile(sorted, 0.5), p95: quantile(sorted, 0.95), p99: quantile(sorted, 0.99) };
}

async function timed(times: number, step: (place: number) => unknown): Promise<Quantiles> {
  const seconds: number[] = [];
  for (let place = 0; place < times + 200; place++) {
    const begin = performance.now();
    await step(place);
    // The first ones warm up.
    if (place >= 200) seconds.push((performance.now() - begin) / 1000);
  }
  return quantilesOf(seconds);
}

const PAYLOAD = new Uint8Array(64);

/**
 * Measures the latency of 2,000 sequential messages of 64 bytes: until the client library has a message (`core`), until
 * the server has it (`flushed`), and until it is on the server's disk (`acknowledged`).
 */
export async function messageLatencies(
  server: string,
): Promise<Record<'core' | 'flushed' | 'acknowledged', Quantiles>> {
  const connection = await connect({ servers: server });
  try {
    await (await jetstreamManager(connection)).streams.add({ name: 'latency', subjects: ['latency'] });
    const client = jetstream(connection);
    return {
      core: await timed(2000, () => connection.publish('nobody', PAYLOAD)),
      flushed: await timed(2000, async () => {
        connection.publish('nobody', PAYLOAD);
        await connection.flush();
      }),
      acknowledged: await timed(2000, () => client.publish('latency', PAYLOAD)),
    };
  } finally {
    await connection.close();
  }
}

/** Nodes in this process, each with a connection of its own. */
export class Nodes implements AsyncDisposable {
  readonly nodes: readonly CounterNode[];

  private constructor(nodes: readonly CounterNode[]) {
    this.nodes = nodes;
  }

  static async open(count: number, server: string, directory: string): Promise<Nodes> {
    const nodes = await Promise.all(
      Array.from({ length: count }, (_, id) =>
        CounterNode.open(configOf(id, server, directory), {
          logger: createLogger({ level: 'silent', bindings: {} }),
          metrics: createMetrics({ info: { system: 'counter', node: String(id), version: '0' }, runtime: false }),
          version: '0',
          onFailure: (error) => {
            throw error;
          },
        }),
      ),
    );
    await until(() => nodes.every((node) => node.ready().ready), { what: 'readiness of the nodes in this process' });
    return new Nodes(nodes);
  }

  /** A durable increment at the first node. */
  increment(): Promise<unknown> {
    return this.nodes[0]!.add('bench', 1, { deadlineMs: performance.now() + 30_000 });
  }

  /** Until an increment is visible at every node: since it was acknowledged, and since it was asked for. */
  async convergence(times: number): Promise<Record<'acknowledged' | 'asked', Quantiles>> {
    const acknowledged: number[] = [];
    const asked: number[] = [];
    for (let place = 0; place < times; place++) {
      const author = this.nodes[place % this.nodes.length]!;
      const request = performance.now();
      const { value } = await author.add('converge', 1, { deadlineMs: performance.now() + 10_000 });
      const begin = performance.now();
      // A node that has not heard of it yet does not know the counter.
      const isSeen = (node: CounterNode) =>
        (node.list({ limit: 1, after: 'converg' }).counters[0]?.value ?? 0) >= value;
      while (!this.nodes.every(isSeen)) await new Promise(setImmediate);
      const end = performance.now();
      acknowledged.push((end - begin) / 1000);
      asked.push((end - request) / 1000);
    }
    return { acknowledged: quantilesOf(acknowledged), asked: quantilesOf(asked) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.close()));
  }
}

function configOf(id: number, server: string, directory: string): CounterConfig {
  const flags = [
    '--node-id',
    String(id),
    '--port',
    '1',
    '--nats',
    server,
    '--data-dir',
    `${directory}/in-process-${id}`,
  ];
  const parsed = parseCounterConfig([...flags, '--stream', 'in-process'], {});
  if (parsed.kind !== 'config') throw new Error('the flags of a node in this process are wrong');
  return parsed.config;
}

/** Publishes a node's increments as so many deltas of ten each, many under way at once. @returns the sum */
export async function publishDeltas(server: string, stream: string, node: number, deltas: number): Promise<number> {
  const connection: NatsConnection = await connect({ servers: server });
  try {
    const client = jetstream(connection);
    const subject = `${stream}.${node}`;
    const { seq: actor } = await client.publish(subject, encodeMessage({ kind: 'join', node, life: 'bench' }));
    const publish = (batch: number) => {
      const changes = [{ name: 'missed', added: { high: 0, low: 10 * batch }, subtracted: { high: 0, low: 0 } }];
      return client.publish(
        subject,
        encodeMessage({ kind: 'delta', node, actor, batch, journal: null, changes, keyed: [] }),
        {
          timeout: 30_000,
        },
      );
    };
    for (let batch = 1; batch <= deltas; batch += 1000)
      await Promise.all(Array.from({ length: Math.min(1000, deltas - batch + 1) }, (_, i) => publish(batch + i)));
    return 10 * deltas;
  } finally {
    await connection.close();
  }
}
