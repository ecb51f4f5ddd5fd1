/** The load of a trial with a ready-made workload. The bridge runs it, and no k6 is started. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../basics/message_of.ts';
import type { Bridge } from '../members/bridge/bridge.ts';
import type { LoadNews } from '../model/bridge.ts';
import { GamedayError } from '../model/error.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { loadFiles } from '../model/segment.ts';
import { askBridge, loadAtBridge } from '../programs/bridge_api.ts';
import { loadEnvironment } from '../programs/k6/environment.ts';
import type { Load, LoadContext } from './context.ts';
import { noteEarlierEntries, openConnections, routeWorkload } from './workload_start.ts';

const TICK_MS = 1000;
const END_MS = 5000;

/** Whether the bridge can make this load. It knows a steady rate and a closed loop. */
export function fitsBridge(load: LoadPlan): boolean {
  const isSteady = load.clients !== undefined || load.profile === 'steady';
  const needsK6 = [load.spikes, load.segmentMs, load.capacity, load.ofPeak, load.ofPeakMax, load.endsAtRecovery];
  return load.workload !== undefined && load.history && isSteady && needsK6.every((field) => field === undefined);
}

export class LoadInBridge implements Load {
  readonly #context: LoadContext;
  readonly #bridge: Bridge;
  readonly #closed = new AbortController();
  #news: AsyncGenerator<LoadNews> | undefined;

  constructor(context: LoadContext, bridge: Bridge) {
    this.#context = context;
    this.#bridge = bridge;
  }

  async calibrate(): Promise<void> {
    await routeWorkload(this.#context);
    await openConnections(this.#context);
    await noteEarlierEntries(this.#context);
  }

  async begin(): Promise<void> {
    const { options, journal, targets, membersUrl } = this.#context;
    const { scenario } = journal.record;
    const { GAMEDAY_LOAD: input } = loadEnvironment({
      ...{ runId: journal.directory.id, segment: 0, seed: options.seed, targets, membersUrl, scenario },
      mayBeStopped: scenario.load.endsEarly === true,
      prometheusUrl: undefined,
    });
    const { signal } = this.#bridge.guard({ signal: AbortSignal.any([options.signal, this.#closed.signal]) });
    this.#news = loadAtBridge(this.#bridge.url, input!, signal);
    await this.#next();
  }

  async finish(): Promise<void> {
    const { journal } = this.#context;
    const { counts } = (await Promise.race([this.#next(), this.#tick()])) as Extract<LoadNews, { counts: unknown }>;
    const metrics = Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, { count }]));
    writeFileSync(join(journal.directory.path, loadFiles(0).summaryPath), JSON.stringify({ metrics }));
    const to = Date.now();
    journal.update({ load: { ...journal.record.load!, to, segmentEnds: [to], exitCode: 0 } });
  }

  async end(): Promise<void> {
    // A bridge that does not answer fails the trial by itself.
    await askBridge(`${this.#bridge.url}/load/end`, { method: 'POST', timeoutMs: END_MS }).catch(() => undefined);
  }

  close(): void {
    this.#closed.abort();
  }

  /** The load ends with the bridge, which the cluster stops. */
  async stop(): Promise<void> {
    this.close();
  }

  async #next(): Promise<LoadNews> {
    try {
      const { done, value } = await this.#news!.next();
      if (done) throw new Error('the bridge has not reported its end');
      return value;
    } catch (error) {
      this.#context.options.signal.throwIfAborted();
      await this.#bridge.verify();
      throw new GamedayError('LOAD_FAILED', `the workload failed: ${messageOf(error)}`);
    }
  }

  /** Rejects when the trial cannot go on. */
  async #tick(): Promise<never> {
    for (;;) {
      await delay(TICK_MS, undefined, { signal: this.#closed.signal });
      this.#context.onTick();
    }
  }
}
