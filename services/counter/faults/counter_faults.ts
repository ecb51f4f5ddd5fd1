import type { JsMsg } from '@nats-io/jetstream';
import { FaultSwitches, type FaultSwitchesParts } from '../../kit/fault_switches.ts';
import type { Message } from '../core/messages.ts';
import { BASE, type Replica } from '../core/replica.ts';
import type { NodeDecorators } from '../reader.ts';
import { MISBEHAVIOURS, type Misbehaviour } from './fault_set.ts';

const MISCOUNT_EVERY = 20;
const GARBLE_EVERY = 20;

/** The faults of this node, and the decorators that obey them. */
export class CounterFaults extends FaultSwitches<Misbehaviour> {
  #deltas = 0;
  #publications = 0;

  constructor(parts: FaultSwitchesParts) {
    super(parts, MISBEHAVIOURS);
  }

  readonly decorators: NodeDecorators = {
    deliver: (message: JsMsg, next: (message: JsMsg) => void) => this.deliver(message, next),
    spoil: (replica: Replica, message: Message) => {
      if (message.kind !== 'delta' || !this.misbehaves('miscount')) return;
      this.#deltas += 1;
      if (this.#deltas % MISCOUNT_EVERY !== 0) return;
      for (const { name } of message.changes) replica.counters.get(name)?.increment(BASE, 1);
    },
    garble: (bytes: Uint8Array) => {
      if (!this.misbehaves('garble')) return bytes;
      this.#publications += 1;
      if (this.#publications % GARBLE_EVERY !== 0) return bytes;
      const last = bytes.length - 1;
      return bytes.with(last, bytes[last]! ^ 1);
    },
  };
}
