import { randomInt } from 'node:crypto';
import type { NodeFaultSet } from '../../api/system.ts';
import type { Metrics } from '../../basics/metrics.ts';
import { Prng } from '../../basics/prng.ts';
import type { Logger } from './logger.ts';

export interface FaultSwitchesParts {
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Decides which messages are lost, duplicated or reordered. */
  readonly random: Prng;
}

/** Draws the seed of a node's faults, and warns in the log that the node takes faults. */
export function seededFaultParts(logger: Logger, metrics: Metrics): FaultSwitchesParts {
  const seed = randomInt(2 ** 32);
  logger.warn({ seed }, 'faults can be injected at this node: PUT /_gameday/faults');
  return { logger, metrics, random: new Prng(seed) };
}

/** A reordered message is delayed by this long. */
const REORDER_DELAY_MS = 20;

/** Holds the active faults of a node with `--faults`, and applies them to its incoming messages. */
export class FaultSwitches<Misbehaviour extends string> {
  readonly #parts: FaultSwitchesParts;
  readonly #misbehaviours: readonly Misbehaviour[];
  readonly #active;
  #set: NodeFaultSet = {};

  /** @param misbehaviours the misbehaviours that this system's nodes support */
  constructor(parts: FaultSwitchesParts, misbehaviours: readonly Misbehaviour[]) {
    this.#parts = parts;
    this.#misbehaviours = misbehaviours;
    this.#active = parts.metrics.gauge({
      name: 'gameday_node_fault_active',
      help: '1 while Gameday has injected a fault or misbehaviour of this kind into this node.',
      labels: ['kind'],
    });
    this.#show();
  }

  /** The active faults. */
  get set(): NodeFaultSet {
    return this.#set;
  }

  readonly misbehaves = (how: Misbehaviour): boolean => this.#set.misbehaviour?.includes(how) === true;

  async apply(set: NodeFaultSet): Promise<void> {
    this.#set = set;
    this.#show();
    const isHealthy = Object.keys(set).length === 0;
    this.#parts.logger.warn({ faults: set }, isHealthy ? 'no fault is active' : 'faults are active');
  }

  /** Passes a message to `next`, unless the active faults drop it. They may also duplicate or delay it. */
  deliver<Message>(message: Message, next: (message: Message) => void): void {
    const { random } = this.#parts;
    const { loss = 0, duplicate = 0, reorder = 0 } = this.#set.messages ?? {};
    if (random.float() < loss) return;
    if (random.float() < reorder) {
      setTimeout(() => next(message), REORDER_DELAY_MS);
      return;
    }
    next(message);
    if (random.float() < duplicate) next(message);
  }

  /** Returns whether each kind of fault is active. The constructor calls it, so an override may read only `set`. */
  protected activeKinds(): Readonly<Record<string, boolean>> {
    const { messages = {}, clock = {} } = this.#set;
    return {
      message_loss: (messages.loss ?? 0) > 0,
      message_duplication: (messages.duplicate ?? 0) > 0,
      message_reordering: (messages.reorder ?? 0) > 0,
      clock_skew: (clock.skew_ms ?? 0) !== 0 || (clock.rate ?? 1) !== 1,
    };
  }

  #show(): void {
    for (const [kind, isActive] of Object.entries(this.activeKinds())) this.#active.set({ kind }, isActive ? 1 : 0);
    for (const kind of this.#misbehaviours) this.#active.set({ kind }, this.misbehaves(kind) ? 1 : 0);
  }
}
