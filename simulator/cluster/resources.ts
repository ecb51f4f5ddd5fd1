import type { Prng } from '../../basics/prng.ts';
import type { Micros } from '../types.ts';
import type { Hardware } from './hardware.ts';

const PARTS_MAX = 16;
/** The size of Node's thread pool. */
const THREADS = 4;
/** Work that is in the thread pool already when an urgent job comes, for each of 2 to 8 cores: 12 verifications, as `signatures/thread_share.ts` allows. */
const POOLED_US = 2500;
/** Once the pool's backlog exceeds this, a sync has to queue in the pool. */
const POOL_FULL_US = 5000;

/** The figures of a machine lie side by side. These are the times at which its threads and its cores have done all their work. */
const MAIN_FREE = 0;
const THREADS_FREE = 1;
const CORES_FREE = 2;
/** The start and end of the last scheduled sync. */
const SYNC_BEGIN = 3;
const SYNC_END = 4;
/** The share of the next burst that has come together. */
const BURST_DUE = 5;
/** The time at which the disk has written all bytes. */
const DISK_FREE = 6;
const FIGURES = 7;

/**
 * The main thread, the further threads and the disk of each process, and the cores that they run on. Each does its work in the order in which it comes.
 * A caller does what the work does at once, and learns when it would have been done.
 */
export class Resources {
  readonly #clock: { readonly now: Micros };
  readonly #random: Prng;
  readonly #hardware: Hardware;
  readonly #costFactor: number;
  readonly #wakeUs: Micros;
  readonly #cores: number;
  readonly #figures: Float64Array;
  /** For how long an urgent job waits at most. */
  readonly #pooledUs: Micros;
  /** The distance between the `CORES_FREE` of two processes: 0 if they share their cores, and -1 if no thread waits for one. */
  readonly #coresStride: number;
  /** Further threads of a process that can run at once. */
  readonly threads: number;
  /** Time of all main threads, by the part that a caller names. */
  readonly partUs = new Float64Array(PARTS_MAX);
  /** Time of all further threads. */
  threadsUs = 0;
  /** Time in which all disks have written bytes. */
  diskUs = 0;

  constructor(count: number, hardware: Hardware, clock: { readonly now: Micros }, random: Prng) {
    const { cores, isShared, costFactor, crowding } = hardware;
    this.#costFactor = costFactor * (isShared ? 1 + crowding * Math.max(0, count / cores - 1) : 1);
    this.#wakeUs = hardware.wakeUs;
    this.#cores = cores;
    this.#clock = clock;
    this.#random = random;
    this.#hardware = hardware;
    this.threads = Math.min(THREADS, cores);
    this.#figures = new Float64Array(FIGURES * count);
    for (let machine = 0; machine < count; machine++) this.#figures[FIGURES * machine + BURST_DUE] = random.float();
    const pooledUs = costFactor * POOLED_US * Math.min(8, Math.max(2, cores));
    this.#pooledUs = pooledUs / Math.min(this.threads, isShared ? cores / count : cores);
    this.#coresStride = isShared ? 0 : cores > THREADS ? -1 : FIGURES;
  }

  /** When the main thread has done all that it was given. */
  freeAt(machine: number): Micros {
    return Math.max(this.#clock.now, this.#figures[FIGURES * machine + MAIN_FREE]!);
  }

  /** For how long the main thread or the further ones have work. */
  backlogOf(machine: number): Micros {
    return Math.max(this.freeAt(machine), this.#figures[FIGURES * machine + THREADS_FREE]!) - this.#clock.now;
  }

  /**
   * Gives the main thread work; `freeAt` says when it is done. It returns nothing, since V8 would allocate the number.
   * @param wakeUps how often an idle main thread wakes up for it; a busy one finds each step waiting
   */
  work(machine: number, part: number, us: number, wakeUps = 1): void {
    const figures = this.#figures;
    const at = FIGURES * machine + MAIN_FREE;
    const { now } = this.#clock;
    const freeUs = figures[at]!;
    const isIdle = freeUs < now;
    const spentUs = this.#costFactor * (us + (isIdle ? wakeUps * this.#wakeUs : 0));
    figures[at] = this.#onCores(machine, spentUs, (isIdle ? now : freeUs) + spentUs);
    this.partUs[part]! += spentUs;
  }

  /** The cost of waking the main thread at `atUs`; 0 if it is busy until then. */
  idleWakeUs(machine: number, atUs: Micros): Micros {
    return this.#figures[FIGURES * machine + MAIN_FREE]! < atUs ? this.#wakeUs : 0;
  }

  /** Jobs for the further threads. @param isUrgent they go before those that wait */
  compute(machine: number, atUs: Micros, jobs: number, us: number, isUrgent = false): Micros {
    const figures = this.#figures;
    const { threads } = this;
    const freeUs = figures[FIGURES * machine + THREADS_FREE]!;
    const isIdle = freeUs < atUs;
    const eachUs = this.#costFactor * (us + (isIdle ? this.#wakeUs / jobs : 0));
    const beginUs = Math.max(atUs, freeUs);
    const allUs = jobs * eachUs;
    figures[FIGURES * machine + THREADS_FREE] = beginUs + allUs / threads;
    this.threadsUs += allUs;
    const startUs = isUrgent === true ? Math.min(beginUs, atUs + this.#pooledUs) : beginUs;
    return this.#onCores(machine, allUs, startUs + Math.ceil(jobs / threads) * eachUs);
  }

  /** Work of threads outside the pool, which nothing waits for. It is done in bursts, whenever there is enough for one. */
  background(machine: number, us: number, burstUs: number): void {
    this.#figures[FIGURES * machine + BURST_DUE]! += us / burstUs;
    if (this.#figures[FIGURES * machine + BURST_DUE]! < 1) return;
    this.#figures[FIGURES * machine + BURST_DUE]! -= 1;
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
    return atUs <= this.#figures[FIGURES * machine + SYNC_BEGIN]!;
  }

  /** When a write is durable. Those that come during one sync share the next. */
  sync(machine: number, atUs: Micros): Micros {
    const syncUs = this.#hardware.costFactor * this.#hardware.syncUs;
    const endUs = this.#figures[FIGURES * machine + SYNC_END]!;
    // The sync is a job of the pool, too. Once that is full, the sync waits, and more writes share the next one.
    const queuedUs = Math.max(0, Math.min(this.#pooledUs, this.#poolFreeUs(machine) - this.#clock.now - POOL_FULL_US));
    if (this.joinsSync(machine, atUs)) return Math.min(endUs, atUs + 3 * syncUs + 2 * queuedUs);
    const beginUs = Math.max(atUs, endUs);
    this.#figures[FIGURES * machine + SYNC_BEGIN] = beginUs;
    this.#figures[FIGURES * machine + SYNC_END] =
      beginUs + queuedUs + syncUs * (0.5 + (this.#random.nextUint32() & 1023) / 1024);
    return this.#figures[FIGURES * machine + SYNC_END]!;
  }

  /**
   * Gives the disk bytes to write, after all that it has been given.
   * @returns when they are written
   */
  write(machine: number, atUs: Micros, bytes: number): Micros {
    const { isShared, costFactor, diskBytesPerUs } = this.#hardware;
    const at = (isShared ? 0 : FIGURES * machine) + DISK_FREE;
    const us = (costFactor * bytes) / diskBytesPerUs;
    // A write that begins later must not hold up those that are given to the disk meanwhile.
    this.#figures[at] = Math.max(this.#clock.now, this.#figures[at]!) + us;
    this.diskUs += us;
    return Math.max(atUs + us, this.#figures[at]!);
  }

  /** A process has crashed, and its work with it. */
  clear(machine: number): void {
    this.#figures[FIGURES * machine + MAIN_FREE] = this.#figures[FIGURES * machine + THREADS_FREE] = 0;
    this.#figures[FIGURES * machine + SYNC_BEGIN] = this.#figures[FIGURES * machine + SYNC_END] = 0;
  }

  #poolFreeUs(machine: number): Micros {
    const coresUs = this.#coresStride < 0 ? 0 : this.#figures[this.#coresStride * machine + CORES_FREE]!;
    return Math.max(this.#figures[FIGURES * machine + THREADS_FREE]!, coresUs);
  }

  /** Work is done no sooner than the cores have done all that came before it. @param doneUs when its thread would have done it */
  #onCores(machine: number, us: number, doneUs: Micros): Micros {
    const stride = this.#coresStride;
    if (stride < 0) return doneUs;
    const figures = this.#figures;
    const at = stride * machine + CORES_FREE;
    const freeUs = Math.max(this.#clock.now, figures[at]!) + us / this.#cores;
    figures[at] = freeUs;
    return Math.max(doneUs, freeUs);
  }
}
