import { Prng } from '../../basics/prng.ts';
import type { Micros } from '../types.ts';
import { HARDWARE, type Hardware } from './hardware.ts';
import { Links, LOST } from './links.ts';
import type { NetworkProfile } from './profiles.ts';
import { Resources } from './resources.ts';
import { Wheel } from './wheel.ts';

type Action = () => void;

/** Takes the events of `post` and `transmit`. */
export interface Receiver {
  receive(machine: number, kind: number, value: number, reference: unknown): void;
}

/** How messages travel between machines that have no connection. */
export interface Forwarding {
  /** The machines that can pass a message on, the best first; none if the two are connected. */
  forwarders(from: number, to: number): readonly number[];
  /** What the main threads of sender and receiver each spend on such a message in addition. */
  readonly us: Micros;
}

export const MACHINES_MAX = 2000;
/** About what Linux buffers for a connection that carries little. */
const SOCKET_BYTES = 87_000;
/** The part of `Resources` that sending and receiving count for. */
const MESSAGES = 0;

/** The code of an event: 4 bits for its kind, 12 for its machine, 12 for the life of that machine. */
const ACTION = 15;
const NOBODY = 4095;
const LIVES = 4096;

/** The processes with their machines, numbered from 0, in virtual time. */
export class Machines {
  readonly count: number;
  readonly hardware: Hardware;
  readonly links: Links;
  readonly resources: Resources;
  readonly #wheel = new Wheel();
  readonly #random: Prng;
  readonly #lives = new Uint16Array(NOBODY + 1);
  readonly #isUp = new Uint8Array(NOBODY + 1);
  /** The events held back for each paused machine. */
  readonly #held = new Map<number, [code: number, value: number, reference: unknown][]>();
  /** By machine: its latest message through a forwarder. */
  readonly #lastForwarded: { readonly forwarder: number; readonly atUs: Micros }[] = [];
  #timeHash = 0;
  #valueHash = 0;
  receiver: Receiver | null = null;
  /** Null if all machines are connected to each other. */
  forwarding: Forwarding | null = null;

  constructor(count: number, profile: NetworkProfile, seed: number, hardware = HARDWARE) {
    this.count = count;
    this.hardware = hardware;
    this.#random = new Prng(seed);
    this.links = new Links(count, profile, hardware.linkBytesPerUs, this.fork('links'));
    this.resources = new Resources(count, hardware, this.#wheel, this.fork('disks'));
  }

  get now(): Micros {
    return this.#wheel.now;
  }

  /** Over the time, the machine and the kind of all events so far. */
  get traceHash(): string {
    return [this.#timeHash, this.#valueHash].map((hash) => (hash >>> 0).toString(16).padStart(8, '0')).join('');
  }

  fork(label: string): Prng {
    return this.#random.fork(label);
  }

  runUntil(endUs: Micros): void {
    const wheel = this.#wheel;
    while (wheel.next(endUs)) {
      const { code, value, reference } = wheel;
      const machine = (code >> 4) & NOBODY;
      if (code >> 16 !== this.#lives[machine]) continue;
      if (this.#held.size > 0 && this.#held.get(machine)?.push([code, value, reference])) continue;
      this.#timeHash = (Math.imul(this.#timeHash ^ code, 0x9e3779b1) + (wheel.now | 0)) | 0;
      this.#valueHash = (Math.imul(this.#valueHash ^ (this.#timeHash >>> 13), 0x85ebca6b) + value) | 0;
      if ((code & 15) === ACTION) (reference as Action)();
      else this.receiver!.receive(machine, code & 15, value, reference);
    }
  }

  /** A timer that belongs to no machine. */
  after(delayUs: Micros, action: Action): void {
    this.at(NOBODY, this.now + delayUs, action);
  }

  /** A timer that waits during a pause, and is lost in a crash. */
  at(machine: number, atUs: Micros, action: Action): void {
    this.post(machine, atUs, ACTION, 0, action);
  }

  /** The same for `receiver`, without a closure. @param kind 0 to 14 */
  post(machine: number, atUs: Micros, kind: number, value: number, reference: unknown): void {
    this.#wheel.add(Math.ceil(atUs), kind | (machine << 4) | (this.#lives[machine]! << 16), value, reference);
  }

  /** Sends a message when the sender's main thread gets to it. One to the sender itself costs nothing. */
  send(from: number, to: number, bytes: number, onArrival: Action): void {
    const arrive = () => {
      if (from !== to) this.received(to, bytes);
      onArrival();
      if (from !== to && this.links.duplicates(to)) onArrival();
    };
    this.transmit(from, to, bytes, ACTION, 0, arrive);
  }

  /** The same for `receiver`, which has to call `received`. @returns whether it is on its way */
  transmit(from: number, to: number, bytes: number, kind: number, value: number, reference: unknown): boolean {
    const forwarder = this.#forwarderOf(from, to);
    if (forwarder === undefined) return this.#hop(from, to, bytes, kind, value, reference);
    const { us } = this.forwarding!;
    const last = this.#lastForwarded[from];
    // Messages that are sent at one moment to one forwarder share a write and a read.
    const isShared = last?.forwarder === forwarder && last.atUs === this.now;
    const bytesUs = bytes / this.hardware.bytesPerUs;
    const eachUs = isShared ? bytesUs : bytesUs + this.hardware.messageUs;
    this.#lastForwarded[from] = { forwarder, atUs: this.now };
    this.resources.work(from, MESSAGES, us + eachUs);
    const atUs = this.links.carry(from, forwarder, bytes, this.resources.freeAt(from));
    if (atUs === LOST) return false;
    this.at(forwarder, atUs, () => {
      this.resources.work(forwarder, MESSAGES, eachUs);
      if (this.#hop(forwarder, to, bytes, kind, value, reference)) this.resources.work(to, MESSAGES, us);
    });
    return true;
  }

  /** Charges all machines on its way for a message that changes nothing where it arrives. */
  transmitInVain(from: number, to: number, bytes: number): void {
    const forwarder = this.#forwarderOf(from, to);
    const first = forwarder ?? to;
    if (this.#depart(from, first, bytes) === LOST) return;
    this.received(first, bytes);
    if (forwarder !== undefined && this.#depart(forwarder, to, bytes) !== LOST) this.received(to, bytes);
  }

  /** The main thread handles the bytes of a message. */
  received(machine: number, bytes: number): void {
    const { messageUs, bytesPerUs } = this.hardware;
    this.resources.work(machine, MESSAGES, messageUs + bytes / bytesPerUs);
  }

  /** For how long a message of this machine waits before its operating system takes it. */
  linkBacklogUs(machine: number): Micros {
    const bufferedUs = ((this.count - 1) * SOCKET_BYTES) / this.hardware.linkBytesPerUs;
    return Math.max(0, this.links.freeAt(machine) - this.resources.freeAt(machine) - bufferedUs);
  }

  isUp(machine: number): boolean {
    return this.#isUp[machine] === 1;
  }

  /** Whether there is a connection. A paused machine keeps its own. */
  reaches(from: number, to: number): boolean {
    return this.#isUp[to] === 1 && !this.links.isCut(from, to);
  }

  /** Number of other machines that answer this one. */
  peersOf(machine: number): number {
    let peers = 0;
    for (let other = 0; other < this.count; other++) {
      const isAway = other === machine || !this.isUp(other) || this.#held.has(other);
      if (!isAway && !this.links.isCut(machine, other) && !this.links.isCut(other, machine)) peers += 1;
    }
    return peers;
  }

  start(machine: number): void {
    this.#isUp[machine] = 1;
  }

  stop(machine: number): void {
    this.#isUp[machine] = 0;
    this.#lives[machine] = (this.#lives[machine]! + 1) % LIVES;
    this.#held.delete(machine);
    this.links.messageFaults[machine] = undefined;
    this.resources.clear(machine);
  }

  pause(machine: number): void {
    if (!this.#held.has(machine)) this.#held.set(machine, []);
  }

  resume(machine: number): void {
    for (const event of this.#held.get(machine) ?? []) this.#wheel.add(this.now, ...event);
    this.#held.delete(machine);
  }

  /** If no forwarder works, the two machines connect. */
  #forwarderOf(from: number, to: number): number | undefined {
    if (this.forwarding === null || !this.reaches(from, to)) return undefined;
    const works = (each: number) => !this.#held.has(each) && this.reaches(from, each) && this.reaches(each, to);
    return this.forwarding.forwarders(from, to).find(works);
  }

  #hop(from: number, to: number, bytes: number, kind: number, value: number, reference: unknown): boolean {
    const atUs = from === to ? this.resources.freeAt(from) : this.#depart(from, to, bytes);
    if (atUs !== LOST) this.post(to, atUs, kind, value, reference);
    return atUs !== LOST;
  }

  /** @returns when the message arrives, or `LOST` */
  #depart(from: number, to: number, bytes: number): Micros {
    if (!this.reaches(from, to)) return LOST;
    this.received(from, bytes);
    return this.links.carry(from, to, bytes, this.resources.freeAt(from));
  }
}
