import type { NodeFaultSet } from '../../api/system.ts';
import type { Prng } from '../../basics/prng.ts';
import { happens } from '../distribution.ts';
import type { Micros } from '../types.ts';
import type { NetworkProfile } from './profiles.ts';

/** As in `services/kit/fault_switches.ts`. */
const REORDERED_US = 20_000;
export const LOST = -1;

interface Disturbance {
  cuts: number;
  delayUs: Micros;
  jitterUs: Micros;
  /** Jitter does not change the order on a connection. */
  lastUs: Micros;
}

/** The network between machines: distance, the bandwidth of each sender, and faults. */
export class Links {
  readonly #count: number;
  readonly #places: number;
  readonly #placeOf: Uint16Array;
  readonly #oneWayUs: Float64Array;
  readonly #freeUs: Float64Array;
  readonly #bytesPerUs: number;
  readonly #random: Prng;
  /** By sender and receiver. */
  readonly #disturbed = new Map<number, Disturbance>();
  /** For each machine, the faults that apply to the messages that it receives. */
  readonly messageFaults: NodeFaultSet['messages'][];
  messages = 0;
  bytes = 0;

  constructor(count: number, { roundTripMs }: NetworkProfile, bytesPerUs: number, random: Prng) {
    this.#bytesPerUs = bytesPerUs;
    this.#count = count;
    this.#places = roundTripMs.length;
    this.#placeOf = Uint16Array.from({ length: count }, (_, machine) => machine % this.#places);
    this.#oneWayUs = Float64Array.from(roundTripMs.flat(), (ms) => 500 * ms);
    this.#freeUs = new Float64Array(count);
    this.#random = random;
    this.messageFaults = Array.from({ length: count }, () => undefined);
  }

  /** The round-trip time of an empty message, without jitter. */
  roundTripUs(a: number, b: number): Micros {
    const added = (from: number, to: number) => this.#disturbance(from, to)?.delayUs ?? 0;
    return a === b ? 0 : this.#distanceUs(a, b) + this.#distanceUs(b, a) + added(a, b) + added(b, a);
  }

  /** When a machine has sent all that it was given. */
  freeAt(machine: number): Micros {
    return this.#freeUs[machine]!;
  }

  isCut(from: number, to: number): boolean {
    return (this.#disturbance(from, to)?.cuts ?? 0) > 0;
  }

  /** @returns when a message arrives that is handed to a link that is not cut; or `LOST` */
  carry(from: number, to: number, bytes: number, atUs: Micros): Micros {
    this.messages += 1;
    this.bytes += bytes;
    const leftUs = Math.max(atUs, this.#freeUs[from]!) + bytes / this.#bytesPerUs;
    this.#freeUs[from] = leftUs;
    let arrivalUs = leftUs + this.#distanceUs(from, to);
    const link = this.#disturbance(from, to);
    if (link !== undefined) {
      arrivalUs += link.delayUs + this.#random.integer(-link.jitterUs, link.jitterUs + 1);
      link.lastUs = arrivalUs = Math.max(arrivalUs, link.lastUs, leftUs);
    }
    const faults = this.messageFaults[to];
    if (faults === undefined) return arrivalUs;
    if (happens(this.#random, faults.loss ?? 0)) return LOST;
    return happens(this.#random, faults.reorder ?? 0) ? arrivalUs + REORDERED_US : arrivalUs;
  }

  /** Whether the receiver takes a message twice. */
  duplicates(to: number): boolean {
    return happens(this.#random, this.messageFaults[to]?.duplicate ?? 0);
  }

  /** @returns how to undo it */
  disturb(from: number, to: number, { cuts = 0, delayUs = 0, jitterUs = 0 }: Partial<Disturbance>): () => void {
    const key = from * this.#count + to;
    const change = (sign: number) => {
      const link = this.#disturbed.get(key) ?? { cuts: 0, delayUs: 0, jitterUs: 0, lastUs: 0 };
      link.cuts += sign * cuts;
      link.delayUs += sign * delayUs;
      link.jitterUs += sign * jitterUs;
      if (link.cuts + link.delayUs === 0) this.#disturbed.delete(key);
      else this.#disturbed.set(key, link);
    };
    change(1);
    return () => change(-1);
  }

  #distanceUs(from: number, to: number): number {
    return this.#oneWayUs[this.#placeOf[from]! * this.#places + this.#placeOf[to]!]!;
  }

  #disturbance(from: number, to: number): Disturbance | undefined {
    return this.#disturbed.size === 0 ? undefined : this.#disturbed.get(from * this.#count + to);
  }
}
