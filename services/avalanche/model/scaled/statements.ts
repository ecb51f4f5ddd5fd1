import type { Machines } from '../../../../simulator/cluster/machines.ts';
import { Allowances, Pacer } from '../../host/pacer.ts';
import type { Costs } from '../costs.ts';
import { CHECKED, STATEMENT } from './events.ts';
import type { Peers } from './host.ts';
import type { Said } from './messages.ts';

/** Carries statements about checkpoints from the pacer of one process to the round of another. `index` is the process. */
export class Statements {
  readonly #network: Peers;
  readonly #machines: Machines;
  readonly #costs: Costs;
  readonly #allowances: Allowances;
  readonly #pacers: Pacer<Said>[] = [];
  /** Whether the pacer may have something to send. */
  readonly #isPacing: Uint8Array;

  constructor(network: Peers) {
    const { machines, costs } = network.shared;
    this.#network = network;
    this.#machines = machines;
    this.#costs = costs;
    this.#allowances = new Allowances(machines.count);
    this.#isPacing = new Uint8Array(machines.count);
  }

  start(index: number): void {
    const send = (said: Said, to: readonly number[]) => this.send(index, said, to);
    this.#pacers[index] = new Pacer(index, this.#machines.count, send, this.#allowances);
  }

  /** Called when the core has received a vertex with this many transactions. */
  yieldTo(index: number, transactions: number): void {
    this.#allowances.yieldTo(index, transactions);
  }

  onTick(index: number): void {
    const nowMs = this.#machines.now / 1000;
    if (this.#isPacing[index] === 0) this.#allowances.tick(index, nowMs);
    else {
      const pacer = this.#pacers[index]!;
      pacer.tick(nowMs);
      if (pacer.isIdle) this.#isPacing[index] = 0;
    }
  }

  /** Sends a statement to all other processes, a few in each tick. */
  pace(index: number, said: Said, isRepeat: boolean): void {
    this.#isPacing[index] = 1;
    this.#pacers[index]!.add(said, isRepeat);
  }

  sendAtOnce(index: number, said: Said): void {
    this.#pacers[index]!.sendAtOnce(said);
  }

  /** Sends a statement at once. A repeat costs work on both sides, even if the receiver already has it. */
  send(index: number, said: Said, processes: readonly number[]): void {
    const machines = this.#machines;
    for (const to of processes)
      if (said.taken[to] === 0) machines.transmit(index, to, said.bytes, STATEMENT, index, said);
      else machines.transmitInVain(index, to, said.bytes);
  }

  arrived(index: number, said: Said, from: number): void {
    this.#machines.received(index, said.bytes);
    this.#network.vertices.heardOf(index, from);
    if (said.taken[index] === 0) this.#machines.post(index, this.#costs.check(index, 1), CHECKED, 0, said);
  }

  /** Delivers a statement whose signature is verified, or which is the process's own. */
  take(index: number, said: Said): void {
    const { heights, idlePeriods, processes } = this.#network;
    const ahead = said.height - (heights[index]! + 1);
    if (said.taken[index] === 1 || ahead < 0 || ahead > 1) return;
    said.taken[index] = 1;
    this.#costs.takeStatement(index, said.type !== 'ballot', said.bytes);
    if (ahead === 1 || !idlePeriods.hold(index, said)) processes[index]!.checkpoints.take(said);
  }
}
