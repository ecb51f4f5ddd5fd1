/** A cluster that runs only during its turns, so that several can be compared within the same seconds without disturbing each other. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { quantile } from '../bench.ts';
import type { RunningCluster } from '../cluster.ts';
import { apis } from '../kv/api.ts';
import { Connection } from './connection.ts';

export const CLIENTS = 48;
/** A turn is a number of writes, not a time: so all clusters hold the same data, and make their snapshots in the same turns. */
export const TURN_WRITES = 1000;
const SCRAPE_MS = 1000;

export interface Figures {
  readonly perSecond: number;
  readonly p95Seconds: number;
}

export class Turns {
  readonly #running: RunningCluster;
  readonly #clients: readonly Connection[];
  readonly #scrapers: readonly Connection[];
  #latencies: number[] = [];
  #elapsedMs = 0;
  #unscrapedMs = SCRAPE_MS;
  #writes = 0;

  constructor(running: RunningCluster, isScraped: boolean) {
    const { urls } = running;
    this.#running = running;
    this.#clients = Array.from({ length: CLIENTS }, (_, client) => new Connection(urls[client % urls.length]!));
    this.#scrapers = isScraped ? urls.map((url) => new Connection(url)) : [];
  }

  /** All writes so far. */
  get writes(): number {
    return this.#writes;
  }

  /** Writes as fast as the nodes answer, then pauses them. They are scraped after each second of their own turns. */
  async take(): Promise<void> {
    this.#signal('SIGCONT');
    const startMs = performance.now();
    const isDue = this.#unscrapedMs >= SCRAPE_MS;
    if (isDue) this.#unscrapedMs -= SCRAPE_MS;
    const until = this.#writes + TURN_WRITES;
    const clients = this.#clients.map((client) => this.#write(client, until));
    await Promise.all([...clients, ...(isDue ? this.#scrapers.map(scrape) : [])]);
    const tookMs = performance.now() - startMs;
    this.#signal('SIGSTOP');
    this.#elapsedMs += tookMs;
    this.#unscrapedMs += tookMs;
  }

  /** Returns the throughput and p95 latency of the turns since the last call. */
  figures(): Figures {
    const sorted = Float64Array.from(this.#latencies).sort();
    const seconds = this.#elapsedMs / 1000;
    this.#latencies = [];
    this.#elapsedMs = 0;
    return { perSecond: sorted.length / seconds, p95Seconds: quantile(sorted, 0.95) / 1000 };
  }

  async stop(): Promise<void> {
    for (const connection of [...this.#clients, ...this.#scrapers]) connection.close();
    await this.#running.cluster.stop(0);
    rmSync(join(this.#running.directory, 'nodes'), { recursive: true });
  }

  /** A node is one process. The cluster's own `pause` searches for others, which takes as long as a turn. */
  #signal(signal: NodeJS.Signals): void {
    for (const { name, pid, state } of this.#running.cluster.nodes) {
      if (state !== 'running') throw new Error(`${name} is ${state}`);
      process.kill(pid, signal);
    }
  }

  #write(client: Connection, until: number): Promise<void> {
    return new Promise((resolve, reject) => {
      let sentMs = 0;
      const next = () => {
        if (this.#writes >= until) return resolve();
        const { method, path, body } = apis.kv.create(`key-${this.#writes++}`);
        sentMs = performance.now();
        client.ask(method, path, body, answered);
      };
      const answered = (error?: Error) => {
        if (error !== undefined) return reject(error);
        this.#latencies.push(performance.now() - sentMs);
        next();
      };
      next();
    });
  }
}

function scrape(connection: Connection): Promise<void> {
  return new Promise((resolve, reject) =>
    connection.ask('GET', '/metrics', '', (error) => (error === undefined ? resolve() : reject(error))),
  );
}
