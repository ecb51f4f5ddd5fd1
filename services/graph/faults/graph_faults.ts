import type { NodeFaultSet } from '../../../api/system.ts';
import { FaultSwitches, type FaultSwitchesParts } from '../../kit/fault_switches.ts';
import type { Message } from '../core/messages.ts';
import type { Entry } from '../core/operation.ts';
import type { NodeDecorators } from '../node.ts';
import { MISBEHAVIOURS, type Misbehaviour } from './fault_set.ts';

const ONE_IN = 10;

/** The faults of this node, and the decorators that obey them. */
export class GraphFaults extends FaultSwitches<Misbehaviour> {
  #letters = 0;
  #copies = 0;
  #rateSinceMs = 0;

  constructor(parts: FaultSwitchesParts) {
    super(parts, MISBEHAVIOURS);
  }

  override apply(set: NodeFaultSet): Promise<void> {
    if (set.clock?.rate !== this.set.clock?.rate) this.#rateSinceMs = performance.now();
    return super.apply(set);
  }

  readonly decorators: NodeDecorators = {
    skewMs: () => {
      const { skew_ms = 0, rate = 1 } = this.set.clock ?? {};
      return skew_ms + Math.round((rate - 1) * (performance.now() - this.#rateSinceMs));
    },
    deliver: (text, next) => this.deliver(text, next),
    send: (message: Message, text: string) => {
      if (message.kind === 'operations' && this.misbehaves('withhold')) return null;
      if (!this.misbehaves('garble')) return text;
      this.#letters += 1;
      return this.#letters % ONE_IN === 0 ? text.slice(1) : text;
    },
    copy: (entry: Entry) => {
      const { operation } = entry;
      if (operation.action !== 'put' || !this.misbehaves('miscopy')) return entry;
      this.#copies += 1;
      if (this.#copies % ONE_IN !== 0) return entry;
      return {
        ...entry,
        operation: { ...operation, properties: { ...operation.properties, value: 'copied wrongly' } },
      };
    },
  };
}
