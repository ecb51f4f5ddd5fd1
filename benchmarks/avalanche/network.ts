/** Real processes of QR-Avalanche under k6. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../basics/until.ts';
import type { RunningCluster } from '../cluster.ts';
import { watchUsage } from '../kv/process_usage.ts';
import { logTail, type Programs } from '../kv/programs.ts';
import { pidsOf, sumOfMetric } from '../kv/sides.ts';

export interface Load {
  readonly wait: 'accepted' | 'confirmed' | 'final';
  /** Transactions a second; 0: as fast as `clients` are answered. */
  readonly rate: number;
  readonly clients: number;
  /** Transactions before those that are measured. */
  readonly warmUp: number;
  readonly count: number;
}

export interface Measured {
  readonly perSecond: number;
  readonly p50Seconds: number;
  readonly p95Seconds: number;
  /** Cores in use, in words. */
  readonly cores: string;
  /** Processor time of the nodes, from the start of k6 to its end. */
  readonly nodeSeconds: number;
}

type Summary = Readonly<Record<string, { readonly values: Readonly<Record<string, number>> } | undefined>>;

const FINAL_TIMEOUT_MS = 120_000;

export class Network {
  readonly #running: RunningCluster;
  readonly #programs: Programs;
  readonly #bodies: readonly string[];
  #sent = 0;

  /** @param bodies signed transactions, enough for all loads */
  constructor(running: RunningCluster, programs: Programs, bodies: readonly string[]) {
    this.#running = running;
    this.#programs = programs;
    this.#bodies = bodies;
  }

  /** Rejects unless every transaction becomes final. */
  async measure(load: Load): Promise<Measured> {
    const begunMs = performance.now();
    const usageSince = watchUsage(pidsOf(this.#running));
    const summary = await this.#run(load);
    const seconds = (performance.now() - begunMs) / 1000;
    const usage = usageSince();
    const cores = Object.entries(usage).map(([who, used]) => `${who} ${(used / seconds).toFixed(2)}`);
    await until(async () => (await this.sum('avalanche_transactions_total{outcome="final"}')) === this.#sent, {
      withinMs: FINAL_TIMEOUT_MS,
      everyMs: 200,
      what: `finality of ${this.#sent} transactions`,
    });
    const waited = summary.waited_ms!.values;
    const ended = summary.ended_ms!.values;
    return {
      perSecond: (1000 * ended.count!) / (ended.max! - ended.min! + waited.med!),
      p50Seconds: waited.med! / 1000,
      p95Seconds: waited['p(95)']! / 1000,
      cores: cores.join(', '),
      nodeSeconds: usage.nodes,
    };
  }

  /** Over all processes. @param series as it stands in the text of a scrape */
  sum(series: string): Promise<number> {
    return sumOfMetric(this.#running.urls, series);
  }

  async #run({ wait, rate, clients, warmUp, count }: Load): Promise<Summary> {
    const file = (ending: string) => join(this.#running.directory, `k6-${this.#sent}.${ending}`);
    const TRANSACTIONS = file('ndjson');
    const SUMMARY = file('json');
    const logFile = file('log');
    writeFileSync(TRANSACTIONS, this.#bodies.slice(this.#sent, this.#sent + warmUp + count).join('\n'), {
      flush: true,
    });
    this.#sent += warmUp + count;
    const environment = {
      TRANSACTIONS,
      SUMMARY,
      TARGETS: this.#running.urls.join(),
      WAIT: wait,
      RATE: String(rate),
      VUS: String(clients),
      WARM_UP: String(warmUp),
    };
    await this.#programs.load('avalanche/bench.ts', environment, logFile);
    rmSync(TRANSACTIONS);
    const { metrics } = JSON.parse(readFileSync(SUMMARY, 'utf8')) as { metrics: Summary };
    const failed = metrics.failures?.values.count ?? 0;
    const dropped = metrics.dropped_iterations?.values.count ?? 0;
    if (failed + dropped === 0) return metrics;
    throw new Error(
      `${failed} transactions failed, and ${dropped} found no free client. Is the machine busy?\n${logTail(logFile)}`,
    );
  }
}
