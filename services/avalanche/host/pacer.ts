import { Queue } from '../../kit/queue.ts';

/** Messages in a tick. With 500 processes a statement takes a third of a second, and a third of a main thread meanwhile. */
const PACE = 16;
/** Minimum number of messages in a tick, however busy the process is. */
export const PACE_MIN = 8;
/** The ticks of an overloaded process are slow. At least one statement still reaches all within this time, or nothing would become final. */
const SPREAD_MS_MAX = 2000;
/** The cost of a vertex and of a transaction for the main thread, in units of one paced message. */
const WEIGHTS = { vertex: 2, transaction: 0.2 };

interface Job<Item> {
  readonly item: Item;
  /** Number of processes to which the item has been sent. */
  sent: number;
}

/** How many messages a pacer may still send in this tick. The simulator keeps those of all its processes in one. */
export class Allowances {
  readonly #processes: number;
  readonly #left: Float64Array;
  /** Other work since the last tick. */
  readonly #taken: Float64Array;
  readonly #tickedMs: Float64Array;

  constructor(processes: number) {
    this.#processes = processes;
    this.#left = new Float64Array(processes);
    this.#taken = new Float64Array(processes);
    this.#tickedMs = new Float64Array(processes);
  }

  start(process: number): void {
    this.#left[process] = PACE;
    this.#taken[process] = 0;
    this.#tickedMs[process] = Number.POSITIVE_INFINITY;
  }

  yieldTo(process: number, transactions: number): void {
    this.#taken[process]! += WEIGHTS.vertex + transactions * WEIGHTS.transaction;
  }

  tick(process: number, nowMs: number): void {
    const due = Math.floor((this.#processes * (nowMs - this.#tickedMs[process]!)) / SPREAD_MS_MAX);
    this.#left[process] = Math.max(PACE_MIN, Math.round(PACE - this.#taken[process]!), due);
    this.#tickedMs[process] = nowMs;
    this.#taken[process] = 0;
  }

  /** @returns how many of the wanted messages may be sent */
  spend(process: number, wanted: number): number {
    const messages = Math.min(this.#left[process]!, wanted) | 0;
    this.#left[process]! -= messages;
    return messages;
  }
}

/**
 * Sends statements about checkpoints to all other processes, a few in each tick. All processes send theirs at the same time; at once, they would keep
 * every main thread from the vertices and votes that clients wait for. Each begins with its neighbour, so that they arrive evenly, too.
 */
export class Pacer<Item> {
  readonly #process: number;
  readonly #processes: number;
  readonly #send: (item: Item, to: readonly number[]) => void;
  readonly #news = new Queue<Job<Item>>();
  /** Repeats wait for the news, since most processes have them already. */
  readonly #repeats = new Queue<Job<Item>>();
  readonly #waiting = new Set<Item>();
  readonly #allowances: Allowances;

  constructor(
    process: number,
    processes: number,
    send: (item: Item, to: readonly number[]) => void,
    allowances = new Allowances(processes),
  ) {
    this.#process = process;
    this.#processes = processes;
    this.#send = send;
    this.#allowances = allowances;
    allowances.start(process);
  }

  /** Whether all is sent, so that a tick changes nothing but the allowance. */
  get isIdle(): boolean {
    return this.#news.isEmpty && this.#repeats.isEmpty;
  }

  /** A repeat of what is still being sent is left out. */
  add(item: Item, isRepeat = false): void {
    if (this.#processes === 1 || this.#waiting.has(item)) return;
    this.#waiting.add(item);
    (isRepeat ? this.#repeats : this.#news).push({ item, sent: 0 });
    this.#work();
  }

  /** For what only one process says, and all wait for. */
  sendAtOnce(item: Item): void {
    if (this.#processes > 1) this.#sendPart(item, 0, this.#processes - 1);
  }

  /** The core has had a vertex with so many transactions, which leaves less room in the next tick. */
  yieldTo(transactions: number): void {
    this.#allowances.yieldTo(this.#process, transactions);
  }

  tick(nowMs: number): void {
    this.#allowances.tick(this.#process, nowMs);
    this.#work();
  }

  #work(): void {
    this.#workOn(this.#news);
    this.#workOn(this.#repeats);
  }

  #workOn(jobs: Queue<Job<Item>>): void {
    for (let job = jobs.first; job !== undefined; job = jobs.first) {
      const { item, sent } = job;
      const length = this.#allowances.spend(this.#process, this.#processes - 1 - sent);
      if (length === 0) return;
      job.sent += length;
      if (job.sent === this.#processes - 1) this.#waiting.delete(jobs.shift()!.item);
      this.#sendPart(item, sent, length);
    }
  }

  #sendPart(item: Item, sent: number, length: number): void {
    const to = new Array<number>(length);
    for (let i = 0; i < length; i++) to[i] = (this.#process + 1 + sent + i) % this.#processes;
    this.#send(item, to);
  }
}
