/** Two sides that are written to while they do not hear of each other, and how long they take to be one again. */
import { connect as connectTo, createServer, type Server, type Socket } from 'node:net';
import { until } from '../../basics/until.ts';
import { alone, type Findings } from '../bench.ts';
import type { Plan } from '../plan.ts';
import { startSide } from './side.ts';

export const PARTITION_METRICS = ['partition_healed_seconds'];

const SECONDS = 60;
const WRITES = 5000;
const HOST = '127.0.0.1';

/** A TCP proxy between one node and the relay, which can cut their connection. */
class Gate {
  readonly #sockets = new Set<Socket>();
  #server: Server | null = null;
  #isCut = false;

  /** @param address `host:port` @returns the port to dial instead */
  async open(address: string): Promise<number> {
    const to = Number(address.split(':').at(-1));
    this.#server = createServer((socket) => {
      if (this.#isCut) {
        socket.destroy();
        return;
      }
      const onward = connectTo(to, HOST);
      for (const [one, other] of [
        [socket, onward],
        [onward, socket],
      ] as const) {
        this.#sockets.add(one);
        one.pipe(other);
        one.on('error', () => other.destroy());
        one.on('close', () => {
          this.#sockets.delete(one);
          other.destroy();
        });
      }
    });
    await new Promise<void>((resolve) => this.#server!.listen(0, HOST, resolve));
    return (this.#server.address() as { readonly port: number }).port;
  }

  cut(): void {
    this.#isCut = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  heal(): void {
    this.#isCut = false;
  }

  close(): void {
    this.cut();
    this.#server?.close();
  }
}

export async function measurePartition(plan: Plan): Promise<Findings> {
  const { context, manifest } = plan;
  const gate = new Gate();
  try {
    await using side = await startSide(plan, manifest, {
      openLinks: async (ways) => {
        const way = ways.find(({ from, to }) => from === 2 && to === 3)!;
        return [{ from: 2, to: 3, host: HOST, port: await gate.open(way.address) }];
      },
    });
    context.onProgress(`${SECONDS} s of partition, ${WRITES} changes on each side`);
    gate.cut();
    const { writers } = side;
    const rate = WRITES / SECONDS;
    await Promise.all([
      writers.atRate(rate, SECONDS, context.signal, 0),
      writers.atRate(rate, SECONDS, context.signal, 2),
    ]);
    gate.heal();
    const begin = performance.now();
    const digests = async () => {
      const answers = side.urls.map(async (url) => (await fetch(`${url}/status`)).json());
      const statuses = (await Promise.all(answers)) as { stats: { nodes: number }; operations: { digest: string } }[];
      return statuses.every(
        ({ stats, operations }) => stats.nodes >= 2 * WRITES && operations.digest === statuses[0]!.operations.digest,
      );
    };
    await until(digests, { withinMs: 60_000, everyMs: 50, what: 'one graph at all nodes' });
    const seconds = (performance.now() - begin) / 1000;
    return {
      metrics: [alone('partition_healed_seconds', seconds, 'seconds')],
      notes: [
        `partition: one of three nodes cut off for ${SECONDS} s, ${WRITES.toLocaleString('en')} elements created on each side, timed from the end of the partition until all nodes have the same operations`,
      ],
    };
  } finally {
    gate.close();
  }
}
