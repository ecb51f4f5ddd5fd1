import type { Prng } from '../../kit/prng.ts';
import type { NodeFaultSet } from '../../kit/system.ts';
import { happens } from '../distribution.ts';
import { type Micros, NO_NODE, type Weather } from '../types.ts';
import { EventKind, World } from '../world.ts';

type Action = () => void;

/** Machines in one data centre, with SSDs. */
const WEATHER: Weather = {
  network: {
    latency: { kind: 'uniform', minUs: 200, maxUs: 800 },
    ...{ loss: 0, duplication: 0, reordering: 0, heldBack: { kind: 'constant', us: 0 } },
    ...{ ordered: true, bytesPerSecond: null },
  },
  disk: { sync: { kind: 'uniform', minUs: 500, maxUs: 1500 } },
  clocks: [],
};
export const MACHINES_TEXT = 'A message takes 0.2 to 0.8 ms, an fsync 0.5 to 1.5 ms.';

/** As in `kit/fault_switches.ts`. */
const REORDERED_US = 20_000;

/** A machine for each process, numbered from 0, in a world that runs as far as it is told to. */
export class Machines {
  readonly count: number;
  readonly #world: World<Action>;
  readonly #random: Prng;
  /** What each does to the messages that it receives. */
  readonly messageFaults: NodeFaultSet['messages'][] = [];

  constructor(count: number, seed: number) {
    this.count = count;
    this.#world = new World(
      seed,
      WEATHER,
      () => 0,
      () => {},
    );
    this.#random = this.fork('message faults');
  }

  get now(): Micros {
    return this.#world.now;
  }

  fork(label: string): Prng {
    return this.#world.fork(label);
  }

  runUntil(endUs: Micros): void {
    const world = this.#world;
    world.queue.add(endUs, EventKind.look, NO_NODE, 0, 0, null);
    for (let event = world.queue.pop()!; event.kind !== EventKind.look; event = world.queue.pop()!) {
      const machine = world.machine(event.node);
      if (machine.pauses > 0) world.hold(machine, event);
      else if (event.a === machine.epoch) (event.payload as Action)();
    }
  }

  /** A timer that belongs to no machine. */
  after(delayUs: Micros, action: Action): void {
    this.#world.timer(NO_NODE, delayUs, 0, action);
  }

  /** A timer that waits during a pause, and is lost in a crash. */
  on(machine: number, delayUs: Micros, action: Action): void {
    this.#world.timer(machine + 1, delayUs, 0, action);
  }

  /** @returns how long it takes */
  sync(machine: number, onDurable: Action): Micros {
    const durationUs = this.#world.machine(machine + 1).disk.begin(0);
    this.on(machine, durationUs, onDurable);
    return durationUs;
  }

  send(from: number, to: number, onArrival: Action): void {
    if (!this.isUp(to)) return;
    const faults = this.messageFaults[to];
    this.#world.send(from + 1, to + 1, faults === undefined ? onArrival : () => this.#disturb(to, faults, onArrival));
  }

  isUp(machine: number): boolean {
    return this.#world.machine(machine + 1).isUp;
  }

  /** Whether both directions work, and the other one answers. */
  reaches(from: number, to: number): boolean {
    const { network } = this.#world;
    const { isUp, pauses } = this.#world.machine(to + 1);
    return isUp && pauses === 0 && !network.isCut(from + 1, to + 1) && !network.isCut(to + 1, from + 1);
  }

  start(machine: number): void {
    this.#world.started(machine + 1);
  }

  stop(machine: number): void {
    this.#world.stopped(machine + 1);
    this.messageFaults[machine] = undefined;
    this.resume(machine);
  }

  pause(machine: number): void {
    this.#world.machine(machine + 1).pauses = 1;
  }

  resume(machine: number): void {
    const paused = this.#world.machine(machine + 1);
    paused.pauses = 0;
    this.#world.release(paused);
  }

  /** @returns how to undo it */
  cut(from: number, to: number): Action {
    this.#world.network.cut(from + 1, to + 1);
    return () => this.#world.network.mend(from + 1, to + 1);
  }

  /** @returns how to undo it */
  delay(from: number, to: number, delayUs: Micros, jitterUs: Micros): Action {
    this.#world.network.delay(from + 1, to + 1, delayUs, jitterUs);
    return () => this.#world.network.delay(from + 1, to + 1, -delayUs, -jitterUs);
  }

  #disturb(machine: number, faults: NonNullable<NodeFaultSet['messages']>, deliver: Action): void {
    const { loss = 0, duplicate = 0, reorder = 0 } = faults;
    if (happens(this.#random, loss)) return;
    if (happens(this.#random, reorder)) this.on(machine, REORDERED_US, deliver);
    else for (let copies = happens(this.#random, duplicate) ? 2 : 1; copies > 0; copies--) deliver();
  }
}
