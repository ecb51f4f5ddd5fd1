/** Gathers the figures of a simulated run, second by second. */

import type { Second, SimulationFigures } from '../cluster/figures.ts';
import type { Machines } from '../cluster/machines.ts';
import type { ModelSystem } from '../cluster/types.ts';
import type { SimulatedLoad } from './load.ts';

const sum = (values: Iterable<number>) => [...values].reduce((all, value) => all + value, 0);
const rounded = (share: number) => Math.round(1000 * share) / 1000;

export class Figures {
  readonly #machines: Machines;
  readonly #system: ModelSystem;
  readonly #timeline: Second[] = [];
  readonly #beganMs = performance.now();
  readonly #first: Counts;
  #last: Counts;
  /** The heals from which a process has yet to catch up. Each has its time, and the highest progress of any process at that time. */
  #heals: { readonly atUs: number; readonly progress: number }[] = [];
  #recoveryUs: number | null = null;

  /** Construct it when the load begins. */
  constructor(machines: Machines, system: ModelSystem) {
    this.#machines = machines;
    this.#system = system;
    this.#first = readCounters(machines);
    this.#last = this.#first;
  }

  /** The highest utilisation among main threads, signature threads and cores in the last second of the load, from 0 to 1. */
  get processors(): number {
    const { 'main thread': main = 0, 'signature threads': further = 0, cores = 0 } = this.#timeline.at(-1)?.used ?? {};
    return Math.min(1, Math.max(main, further, cores));
  }

  /** Call after each second of the load. */
  recordSecond(load: SimulatedLoad): void {
    const before = this.#last;
    const now = readCounters(this.#machines);
    const us = 1e6 * this.#machines.count;
    const mainUs = sum(now.partUs) - sum(before.partUs);
    const threadsUs = now.threadsUs - before.threadsUs;
    const { cores, isShared, linkBytesPerUs } = this.#machines.hardware;
    this.#last = now;
    this.#timeline.push({
      ...load.takeSecond(),
      acceptedShare: rounded(this.#system.acceptedShare()),
      used: {
        'main thread': rounded(mainUs / us),
        'signature threads': rounded(threadsUs / this.#machines.resources.threads / us),
        cores: rounded((mainUs + threadsUs) / cores / (isShared ? 1e6 : us)),
        network: rounded((now.bytes - before.bytes) / linkBytesPerUs / us),
        disk: rounded((now.diskUs - before.diskUs) / (isShared ? 1e6 : us)),
      },
    });
  }

  healed(): void {
    const progress = this.#progress();
    this.#heals.push({ atUs: this.#machines.now, progress: Math.max(...progress) });
  }

  /** Updates the recovery time. Call after each second of the run. */
  trackRecovery(): void {
    if (this.#heals.length === 0) return;
    const least = Math.min(...this.#progress());
    this.#recoveryUs = Math.max(this.#recoveryUs ?? 0, this.#machines.now - this.#heals[0]!.atUs);
    this.#heals = this.#heals.filter(({ progress }) => least <= progress);
  }

  /** @param parts names of the parts of the main threads' work */
  result({ ended, failed }: SimulatedLoad, nodes: number, parts: readonly string[]): SimulationFigures {
    const { accepted, confirmed, final, terms, vertices, memoryBytesMax, storedBytes } = this.#system.figures();
    const first = this.#first;
    const last = this.#last;
    const seconds = this.#timeline.length;
    const { count } = this.#machines;
    return {
      version: 1,
      seconds,
      wallSeconds: (performance.now() - this.#beganMs) / 1000,
      served: ended - failed,
      failed,
      accepted: { p50: accepted.p50, p95: accepted.p95 },
      confirmed: { p50: confirmed.p50, p95: confirmed.p95 },
      final: { p50: final.p50, p95: final.p95 },
      terms,
      parts: Object.fromEntries(
        parts.map((name, part) => [name, (last.partUs[part]! - first.partUs[part]!) / 1e6 / seconds / count]),
      ),
      messagesPerNodePerSecond: (last.messages - first.messages) / nodes / seconds,
      bytesPerNodePerSecond: (last.bytes - first.bytes) / nodes / seconds,
      memoryBytesPerNode: (memoryBytesMax * count) / nodes,
      storedBytesPerSecond: storedBytes / seconds,
      vertices,
      recoverySeconds: this.#recoveryUs === null ? null : this.#recoveryUs / 1e6,
      timeline: this.#timeline,
    };
  }

  /** The progress of each process; -1 for a process that is down. */
  #progress(): number[] {
    return this.#system.processes.map((each, index) => (this.#machines.isUp(index) ? each.progress() : -1));
  }
}

type Counts = ReturnType<typeof readCounters>;

function readCounters({ links, resources }: Machines) {
  return {
    messages: links.messages,
    bytes: links.bytes,
    partUs: [...resources.partUs],
    threadsUs: resources.threadsUs,
    diskUs: resources.diskUs,
  };
}
