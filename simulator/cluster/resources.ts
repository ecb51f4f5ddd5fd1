import type { Prng } from '../../kit/prng.ts';
import type { Micros } from '../types.ts';
import type { Hardware } from './hardware.ts';

const PARTS_MAX = 16;
/** The size of Node's thread pool. */
const THREADS = 4;
/** Work that is in the thread pool already when an urgent job comes, for each of 2 to 8 cores: 12 verifications, as `signatures/thread_share.ts` allows. */
const POOLED_US = 2500;
/** Once the pool's backlog exceeds this, a sync has to queue in the pool. */
const POOL_FULL_US = 5000;

/**
 * The main thread, the further threads and the disk of each process, and the cores that they run on. Each does its work in the order in which it comes.
 * A caller does what the work does at once, and learns when it would have been done.
 */
export class Resources {
  readonly #clock: { readonly now: Micros };
  readonly #random: Prng;
  readonly #hardware: Hardware;
  readonly #costFactor: number;
  readonly #mainFreeUs: Float64Array;
  /** The share of the next burst that has come together. */
  readonly #burstDue: Float64Array;
  readonly #threadsFreeUs: Float64Array;
  /** For how long an urgent job waits at most. */
  readonly #pooledUs: Micros;
  /** For each machine, the time at which its cores have done all their work; null when each thread has its own core. */
  readonly #coresFreeUs: Float64Array | null;
  /** For each machine, the start and end of the last scheduled sync. */
  readonly #syncBeginUs: Float64Array;
  readonly #syncEndUs: Float64Array;
  /** Further threads of a process that can run at once. */
  readonly threads: number;
  /** Time of all main threads, by the part that a caller names. */
  readonly partUs = new Float64Array(PARTS_MAX);
  /** Time of all further threads. */
  threadsUs = 0;

  constructor(count: number, hardware: Hardware, clock: { readonly now: Micros }, random: Prng) {
    const { cores, isShared, costFactor, crowding } = hardware;
    this.#costFactor = costFactor * (isShared ? 1 + crowding * Math.max(0, count / cores - 1) : 1);
    this.#clock = clock;
    this.#random = random;
    this.#hardware = hardware;
    this.threads = Math.min(THREADS, cores);
    this.#mainFreeUs = new Float64Array(count);
    this.#burstDue = Float64Array.from({ length: count }, () => random.float());
    const pooledUs = costFactor * POOLED_US * Math.min(8, Math.max(2, cores));
    this.#pooledUs = pooledUs / Math.min(this.threads, isShared ? cores / count : cores);
    this.#threadsFreeUs = new Float64Array(count);
    this.#coresFreeUs = isShared || cores <= THREADS ? new Float64Array(count) : null;
    this.#syncBeginUs = new Float64Array(count);
    this.#syncEndUs = new Float64Array(count);
  }

  /** When the main thread has done all that it was given. */
  freeAt(machine: number): Micros {
    return Math.max(this.#clock.now, this.#mainFreeUs[machine]!);
  }

  /** For how long the main thread or the further ones have work. */
  backlogOf(machine: number): Micros {
    return Math.max(this.freeAt(machine), this.#threadsFreeUs[machine]!) - this.#clock.now;
  }

  /** @param wakeUps how often an idle main thread wakes up for it; a busy one finds each step waiting */
  work(machine: number, part: number, us: number, wakeUps = 1): Micros {
    const { wakeUs } = this.#hardware;
    const { now } = this.#clock;
    const freeUs = this.#mainFreeUs[machine]!;
    const spentUs = this.#costFactor * (freeUs < now ? us + wakeUps * wakeUs : us);
    const doneUs = this.#onCores(machine, spentUs, Math.max(freeUs, now) + spentUs);
    this.#mainFreeUs[machine] = doneUs;
    this.partUs[part]! += spentUs;
    return doneUs;
  }

  /** The cost of waking the main thread at `atUs`; 0 if it is busy until then. */
  idleWakeUs(machine: number, atUs: Micros): Micros {
    return this.#mainFreeUs[machine]! < atUs ? this.#hardware.wakeUs : 0;
  }

  /** Jobs for the further threads. @param isUrgent they go before those that wait */
  compute(machine: number, atUs: Micros, jobs: number, us: number, isUrgent = false): Micros {
    const { wakeUs } = this.#hardware;
    const freeUs = this.#threadsFreeUs[machine]!;
    const eachUs = this.#costFactor * (freeUs < atUs ? us + wakeUs / jobs : us);
    const beginUs = Math.max(atUs, freeUs);
    this.#threadsFreeUs[machine] = beginUs + (jobs * eachUs) / this.threads;
    this.threadsUs += jobs * eachUs;
    const startUs = isUrgent ? Math.min(beginUs, atUs + this.#pooledUs) : beginUs;
    return this.#onCores(machine, jobs * eachUs, startUs + Math.ceil(jobs / this.threads) * eachUs);
  }

  /** Work of threads outside the pool, which nothing waits for. It is done in bursts, whenever there is enough for one. */
  background(machine: number, us: number, burstUs: number): void {
    this.#burstDue[machine]! += us / burstUs;
    if (this.#burstDue[machine]! < 1) return;
    this.#burstDue[machine]! -= 1;
    this.threadsUs += this.#costFactor * burstUs;
    this.#onCores(machine, this.#costFactor * burstUs, 0);
  }

  /** When a client has sent a request. Its time for the answer is counted here as well. */
  request(): Micros {
    const { isShared, clientUs, costFactor } = this.#hardware;
    const { now } = this.#clock;
    return isShared ? this.#onCores(0, costFactor * clientUs, now + (costFactor * clientUs) / 2) : now;
  }

  /** Whether a write at this time would share a sync that has not begun. */
  joinsSync(machine: number, atUs: Micros): boolean {
    return atUs <= this.#syncBeginUs[machine]!;
  }

  /** When a write is durable. Those that come during one sync share the next. */
  sync(machine: number, atUs: Micros): Micros {
    const syncUs = this.#hardware.costFactor * this.#hardware.syncUs;
    const endUs = this.#syncEndUs[machine]!;
    // The sync is a job of the pool, too. Once that is full, the sync waits, and more writes share the next one.
    const queuedUs = Math.max(0, Math.min(this.#pooledUs, this.#poolFreeUs(machine) - this.#clock.now - POOL_FULL_US));
    if (this.joinsSync(machine, atUs)) return Math.min(endUs, atUs + 3 * syncUs + 2 * queuedUs);
    const beginUs = Math.max(atUs, endUs);
    this.#syncBeginUs[machine] = beginUs;
    this.#syncEndUs[machine] = beginUs + queuedUs + syncUs * (0.5 + (this.#random.nextUint32() & 1023) / 1024);
    return this.#syncEndUs[machine]!;
  }

  /** A process has crashed, and its work with it. */
  clear(machine: number): void {
    this.#mainFreeUs[machine] = this.#threadsFreeUs[machine] = 0;
    this.#syncBeginUs[machine] = this.#syncEndUs[machine] = 0;
  }

  #poolFreeUs(machine: number): Micros {
    return Math.max(this.#threadsFreeUs[machine]!, this.#coresFreeUs?.[this.#hardware.isShared ? 0 : machine] ?? 0);
  }

  /** Work is done no sooner than the cores have done all that came before it. @param doneUs when its thread would have done it */
  #onCores(machine: number, us: number, doneUs: Micros): Micros {
    const free = this.#coresFreeUs;
    if (free === null) return doneUs;
    const { cores, isShared } = this.#hardware;
    const at = isShared ? 0 : machine;
    free[at] = Math.max(this.#clock.now, free[at]!) + us / cores;
    return Math.max(doneUs, free[at]!);
  }
}
