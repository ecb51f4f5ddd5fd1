/** A cluster that runs only during its turns, so that several can be compared within the same seconds without disturbing each other. */
import { Pool } from 'undici';
import type { ProcessCluster } from '../../orchestrator/backends/processes/cluster.ts';
import { apis } from '../kv/api.ts';

export const CLIENTS = 48;
export const TURN_MS = 500;
const SCRAPE_MS = 1000;

export interface Figures {
  readonly perSecond: number;
  readonly p95Seconds: number;
}

export class Turns {
  readonly #cluster: ProcessCluster;
  readonly #pools: readonly Pool[];
  readonly #isScraped: boolean;
  #latencies: number[] = [];
  #elapsedMs = 0;
  #turns = 0;
  #writes = 0;

  constructor(cluster: ProcessCluster, isScraped: boolean) {
    this.#cluster = cluster;
    this.#isScraped = isScraped;
    this.#pools = cluster.nodes.map(({ url }) => new Pool(url));
  }

  /** Writes as fast as the nodes answer, then pauses them. */
  async take(): Promise<void> {
    for (const node of this.#cluster.nodes) node.resume();
    const start = performance.now();
    const isDue = this.#isScraped && this.#turns++ % (SCRAPE_MS / TURN_MS) === 0;
    const clients = Array.from({ length: CLIENTS }, (_, client) =>
      this.#write(this.#pools[client % this.#pools.length]!, start + TURN_MS),
    );
    const scrapes = (isDue ? this.#pools : []).map(async (pool) =>
      (await pool.request({ method: 'GET', path: '/metrics' })).body.arrayBuffer(),
    );
    await Promise.all([...clients, ...scrapes]);
    this.#elapsedMs += performance.now() - start;
    await Promise.all(this.#cluster.nodes.map((node) => node.pause()));
  }

  /** Returns the throughput and p95 latency of the turns since the last call. */
  figures(): Figures {
    const sorted = Float64Array.from(this.#latencies).sort();
    const seconds = this.#elapsedMs / 1000;
    this.#latencies = [];
    this.#elapsedMs = 0;
    return { perSecond: sorted.length / seconds, p95Seconds: sorted[Math.floor(sorted.length * 0.95)]! / 1000 };
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#pools.map((pool) => pool.destroy()), this.#cluster.stop(0)]);
  }

  async #write(pool: Pool, until: number): Promise<void> {
    for (let sent = performance.now(); sent < until; sent = performance.now()) {
      const { statusCode, body } = await pool.request({
        ...apis.kv.create(`key-${this.#writes++}`),
        headers: { 'content-type': 'application/json' },
      });
      const text = await body.text();
      if (statusCode >= 300) throw new Error(`a write was answered with ${statusCode}: ${text}`);
      this.#latencies.push(performance.now() - sent);
    }
  }
}
