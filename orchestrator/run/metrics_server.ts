/** Serves the orchestrator's `/metrics` on loopback. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Worker } from 'node:worker_threads';
import type { Metrics } from '../../basics/metrics.ts';

const HOST = '127.0.0.1';

/** The source of a worker thread that serves a fixed page. It starts listening when it is sent the port. */
const SNAPSHOT_SERVER = `
const { parentPort, workerData: { contentType, body } } = require('node:worker_threads');
const server = require('node:http').createServer((_, response) => response.writeHead(200, { 'content-type': contentType }).end(body));
parentPort.once('message', (port) => server.listen(port, '${HOST}', () => parentPort.postMessage('listening')));
parentPort.postMessage('loaded');`;

export class MetricsServer {
  readonly #metrics: Pick<Metrics, 'exposition'>;
  readonly #server: Server;
  #port = 0;
  #silent = false;

  private constructor(metrics: Pick<Metrics, 'exposition'>) {
    this.#metrics = metrics;
    this.#server = createServer((request, response) => {
      if (request.url !== '/metrics' || this.#silent)
        return void response.writeHead(request.url === '/metrics' ? 500 : 404).end();
      void metrics.exposition().then(
        ({ contentType, body }) => response.writeHead(200, { 'content-type': contentType }).end(body),
        () => response.writeHead(500).end(),
      );
    });
  }

  static async start(metrics: Pick<Metrics, 'exposition'>): Promise<MetricsServer> {
    const started = new MetricsServer(metrics);
    await started.#listen();
    return started;
  }

  get port(): number {
    return this.#port;
  }

  /** Answers 500 until the returned function is called. */
  silence(): () => Promise<void> {
    this.#silent = true;
    return async () => {
      this.#silent = false;
    };
  }

  /** Runs work that blocks this thread for seconds. Meanwhile a worker thread serves a snapshot of the metrics. */
  async whileBlocked<T>(work: () => Promise<T>): Promise<T> {
    const worker = new Worker(SNAPSHOT_SERVER, { eval: true, workerData: await this.#metrics.exposition() });
    await once(worker, 'message');
    await this.stop();
    try {
      worker.postMessage(this.#port);
      await once(worker, 'message');
      return await work();
    } finally {
      await worker.terminate();
      await this.#listen();
    }
  }

  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  async #listen(): Promise<void> {
    await once(this.#server.listen(this.#port, HOST), 'listening');
    this.#port = (this.#server.address() as AddressInfo).port;
  }
}
