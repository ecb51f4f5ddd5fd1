/** A NATS server of its own for a measurement, and counter nodes where they are wanted: fresh directories, no proxy between them. */
import { join } from 'node:path';
import type { ProcessCluster } from '../../orchestrator/backends/processes/cluster.ts';
import { startCluster } from '../start_cluster.ts';
import type { CounterPlan } from './plan.ts';

const STOP_MS = 10_000;
let started = 0;

export class Server implements AsyncDisposable {
  readonly cluster: ProcessCluster;
  readonly directory: string;

  private constructor(cluster: ProcessCluster, directory: string) {
    this.cluster = cluster;
    this.directory = directory;
  }

  /** One counter node is there in any case, and idle unless it is asked. */
  static async start({ context, registry, manifest, tools }: CounterPlan): Promise<Server> {
    const directory = join(context.directory, `server-${++started}`);
    const cluster = await startCluster(context, directory, { registry, manifest, tools, count: 1 });
    return new Server(cluster, directory);
  }

  /** The `host:port` that NATS clients connect to. */
  get address(): string {
    const { host, ports } = this.cluster.backing[0]!.place;
    return `${host}:${ports.client}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster.stop(STOP_MS);
  }
}
