import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { freePorts } from '../../../basics/testing/ports.ts';
import { NatsServer } from '../../../tools/testing/nats_server.ts';
import type { Flags, Variables } from '../../kit/testing/node_process.ts';
import { CounterProcess } from './counter_process.ts';

/** Real servers and nodes in a directory of their own. */
export class CounterCluster {
  readonly directory = mkdtempSync(join(tmpdir(), 'counter-'));
  readonly #ports: number[];
  readonly #servers: NatsServer[] = [];
  readonly #nodes: CounterProcess[] = [];
  #client: NatsConnection | undefined;

  private constructor(ports: number[]) {
    this.#ports = ports;
  }

  /** With one server, which nodes use unless told otherwise. @param processes how many servers and nodes there may be */
  static async start(processes: number): Promise<CounterCluster> {
    const cluster = new CounterCluster(await freePorts(processes));
    const { address } = await cluster.serve();
    cluster.#client = await connect({ servers: address });
    return cluster;
  }

  /** The first server. */
  get nats(): NatsServer {
    return this.#servers[0]!;
  }

  /** A connection to the first server. */
  get client(): NatsConnection {
    return this.#client!;
  }

  port(): number {
    return this.#ports.pop()!;
  }

  async serve(configuration: object = {}): Promise<NatsServer> {
    const port = this.port();
    const server = new NatsServer(port, join(this.directory, `nats-${port}`), configuration);
    this.#servers.push(server);
    return server.start();
  }

  /** A node with a data directory of its own. */
  node(id: number, stream: string, flags: Flags = {}, environment: Variables = {}): CounterProcess {
    const port = this.port();
    const own = {
      'node-id': id,
      port,
      nats: this.nats.address,
      stream,
      'data-dir': join(this.directory, `${stream}-${id}-${port}`),
    };
    const started = new CounterProcess({ ...own, ...flags }, environment).start();
    this.#nodes.push(started);
    return started;
  }

  async close(): Promise<void> {
    await this.#client?.close();
    await Promise.all(this.#nodes.map((node) => node.kill()));
    await Promise.all(this.#servers.map((server) => server.kill()));
    rmSync(this.directory, { recursive: true, force: true });
  }
}
