import type { Prng } from '../basics/prng.ts';
import { happens, Sampler } from './distribution.ts';
import type { Micros, NetworkWeather, NodeNumber } from './types.ts';

/** Node numbers are below this. */
export const NODES_MAX = 256;

/** One direction between two nodes. */
interface Link {
  readonly random: Prng;
  /** With bandwidth: when what was sent so far is through. */
  busyUntil: Micros;
  /** When the last message that was not held back arrives. */
  lastArrival: Micros;
  /** Added by faults. */
  delayUs: Micros;
  jitterUs: Micros;
}

/** Chances in force on top of the weather's. */
export interface Storm {
  readonly loss: number;
  readonly duplication: number;
  readonly reordering: number;
}

/** After healing: every message arrives once, soon. */
const FAIR: NetworkWeather = {
  latency: { kind: 'uniform', minUs: 200, maxUs: 800 },
  loss: 0,
  duplication: 0,
  reordering: 0,
  heldBack: { kind: 'constant', us: 0 },
  ordered: true,
  bytesPerSecond: null,
};

const FAIR_LATENCY = new Sampler(FAIR.latency);

/** Decides what becomes of each message: lost, or when it arrives, and whether twice. */
export class Network {
  readonly #random: Prng;
  /** By sender, then by receiver: most runs have a handful of nodes. */
  readonly #links: (Link | undefined)[][] = Array.from({ length: NODES_MAX }, () => []);
  /** How many faults cut this direction. */
  readonly #cuts = new Uint8Array(NODES_MAX * NODES_MAX);
  #cutsTotal = 0;
  #weather: NetworkWeather;
  #latency: Sampler;
  #heldBack: Sampler;
  #loss = 0;
  #duplication = 0;
  #reordering = 0;
  readonly #storms = new Set<Storm>();
  lost = 0;
  duplicated = 0;

  constructor(weather: NetworkWeather, random: Prng) {
    this.#random = random;
    this.#weather = weather;
    this.#latency = new Sampler(weather.latency);
    this.#heldBack = new Sampler(weather.heldBack);
    this.#sum();
  }

  get isPartitioned(): boolean {
    return this.#cutsTotal > 0;
  }

  isCut(from: NodeNumber, to: NodeNumber): boolean {
    return this.#cuts[from * NODES_MAX + to]! > 0;
  }

  cut(from: NodeNumber, to: NodeNumber): void {
    this.#cuts[from * NODES_MAX + to]! += 1;
    this.#cutsTotal += 1;
  }

  mend(from: NodeNumber, to: NodeNumber): void {
    this.#cuts[from * NODES_MAX + to]! -= 1;
    this.#cutsTotal -= 1;
  }

  /** Adds to the latency of one direction; negative times take that back. */
  delay(from: NodeNumber, to: NodeNumber, delayUs: Micros, jitterUs: Micros): void {
    const link = this.#links[from]![to] ?? this.#link(from, to);
    link.delayUs += delayUs;
    link.jitterUs += jitterUs;
  }

  begin(storm: Storm): void {
    this.#storms.add(storm);
    this.#sum();
  }

  end(storm: Storm): void {
    this.#storms.delete(storm);
    this.#sum();
  }

  /** No weather any more. */
  calm(): void {
    this.#weather = FAIR;
    this.#latency = FAIR_LATENCY;
    this.#sum();
  }

  /** When a message sent now arrives, or -1 when it is lost. */
  arrival(from: NodeNumber, to: NodeNumber, now: Micros, bytes: number): Micros {
    const link = this.#links[from]![to] ?? this.#link(from, to);
    const { random } = link;
    if (this.isCut(from, to) || happens(random, this.#loss)) {
      this.lost += 1;
      return -1;
    }
    let leaves = now;
    const { bytesPerSecond, ordered } = this.#weather;
    if (bytesPerSecond !== null) {
      leaves = Math.max(now, link.busyUntil) + Math.ceil((bytes * 1_000_000) / bytesPerSecond);
      link.busyUntil = leaves;
    }
    const jitterUs = link.jitterUs && random.integer(0, 2 * link.jitterUs) - link.jitterUs;
    const arrives = leaves + this.#latency.sample(random) + Math.max(0, link.delayUs + jitterUs);
    if (happens(random, this.#reordering)) return arrives + this.#heldBack.sample(random);
    if (!ordered) return arrives;
    link.lastArrival = Math.max(link.lastArrival, arrives);
    return link.lastArrival;
  }

  /** When a second copy of a message that arrives comes, or -1 when there is none. */
  copyArrival(from: NodeNumber, to: NodeNumber, now: Micros): Micros {
    if (this.#duplication === 0) return -1;
    const { random } = this.#links[from]![to]!;
    if (!happens(random, this.#duplication)) return -1;
    this.duplicated += 1;
    return now + this.#latency.sample(random) + this.#heldBack.sample(random);
  }

  #link(from: NodeNumber, to: NodeNumber): Link {
    const link = { random: this.#random.fork(`${from}→${to}`), busyUntil: 0, lastArrival: 0, delayUs: 0, jitterUs: 0 };
    this.#links[from]![to] = link;
    return link;
  }

  #sum(): void {
    this.#loss = this.#weather.loss;
    this.#duplication = this.#weather.duplication;
    this.#reordering = this.#weather.reordering;
    for (const storm of this.#storms) {
      this.#loss = Math.min(1, this.#loss + storm.loss);
      this.#duplication = Math.min(1, this.#duplication + storm.duplication);
      this.#reordering = Math.min(1, this.#reordering + storm.reordering);
    }
  }
}
