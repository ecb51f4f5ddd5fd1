import type { NodeFaultSet } from '../../../api/system.ts';
import { FaultSwitches, type FaultSwitchesParts } from '../../kit/fault_switches.ts';
import type { Attacks } from '../core/byzantine/misbehave.ts';
import type { NodeIndex } from '../core/types.ts';
import type { Envelope } from '../wire/envelope.ts';
import { attacksIn, isAmong, MISBEHAVIOURS, type Misbehaviour } from './fault_set.ts';

const GARBLE_EVERY = 10;
const DAWDLE_MS = 5;

/** The hooks through which faults are injected into a process. */
export interface NodeDecorators {
  /** Intercepts each envelope that arrives from another process. */
  readonly deliver: (envelope: Envelope, next: (envelope: Envelope) => void) => void;
  readonly garble: (frame: Uint8Array) => Uint8Array;
  /** Called before each input of the core. @param nodes the number of nodes that the core works for */
  readonly hinder: (nodes: number) => void;
}

/** The parts of a process on which the fault plane acts directly. */
export interface Culprit {
  misbehave(attacks: Attacks | null, isHostile: (index: NodeIndex) => boolean): void;
  /** Corrupts a record of the archive, reads it, and repairs it. */
  corruptRecord(): Promise<void>;
}

/** The faults of this process and of the nodes that it hosts. */
export class AvalancheFaults extends FaultSwitches<Misbehaviour> {
  #frames = 0;
  #culprit: Culprit | null = null;

  constructor(parts: FaultSwitchesParts) {
    super(parts, MISBEHAVIOURS);
  }

  readonly decorators: NodeDecorators = {
    deliver: (envelope, next) => this.deliver(envelope, next),
    garble: (frame) => {
      if (!this.misbehaves('garble')) return frame;
      this.#frames += 1;
      // The first byte is a length, so the rest of the frame cannot be read either.
      return this.#frames % GARBLE_EVERY === 0 ? frame.with(0, frame[0]! ^ 0x80) : frame;
    },
    hinder: (nodes) => {
      if (!this.misbehaves('dawdle')) return;
      const endMs = performance.now() + nodes * DAWDLE_MS;
      while (performance.now() < endMs) {}
    },
  };

  rule(culprit: Culprit): void {
    this.#culprit = culprit;
  }

  override async apply(set: NodeFaultSet): Promise<void> {
    await super.apply(set);
    const attacks = attacksIn(set.misbehaviour ?? []);
    const share = set.hosting?.misbehaving_share ?? 1;
    this.#culprit?.misbehave(attacks, (index) => isAmong(index, share));
    if (this.misbehaves('corrupt_record')) await this.#culprit?.corruptRecord();
  }
}
