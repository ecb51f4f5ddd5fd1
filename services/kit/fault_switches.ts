import type { NodeFaultSet } from '../../api/system.ts';
import type { Metrics } from '../../basics/metrics.ts';
import type { Prng } from '../../basics/prng.ts';
import type { Logger } from './logger.ts';

export interface FaultSwitchesParts {
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Decides which messages suffer. */
  readonly random: Prng;
}

/** A message that is held back comes after this long. */
const HELD_MS = 20;

/** The faults of a node: what is in force, and what happens to messages on their way to it. Made only for a node with `--faults`. */
export class FaultSwitches<Misbehaviour extends string> {
  readonly #parts: FaultSwitchesParts;
  readonly #misbehaviours: readonly Misbehaviour[];
  readonly #active;
  #set: NodeFaultSet = {};

  /** @param misbehaviours those that this system's nodes know */
  constructor(parts: FaultSwitchesParts, misbehaviours: readonly Misbehaviour[]) {
    this.#parts = parts;
    this.#misbehaviours = misbehaviours;
    this.#active = parts.metrics.gauge({
      name: 'gameday_node_fault_active',
      help: '1 while a fault of this kind, or this misbehaviour, is active at this node because Gameday asked for it.',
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
    this.#parts.logger.warn({ faults: set }, isHealthy ? 'no fault is in force' : 'faults are in force');
  }

  /** Loses, repeats and holds back messages as it was told to. */
  deliver<Message>(message: Message, next: (message: Message) => void): void {
    const { random } = this.#parts;
    const { loss = 0, duplicate = 0, reorder = 0 } = this.#set.messages ?? {};
    if (random.float() < loss) return;
    if (random.float() < reorder) {
      setTimeout(() => next(message), HELD_MS);
      return;
    }
    next(message);
    if (random.float() < duplicate) next(message);
  }

  #show(): void {
    const { messages = {}, clock = {} } = this.#set;
    const strengths = {
      message_loss: messages.loss ?? 0,
      message_duplication: messages.duplicate ?? 0,
      message_reordering: messages.reorder ?? 0,
      clock_skew: Math.abs(clock.skew_ms ?? 0),
    };
    for (const [kind, strength] of Object.entries(strengths)) this.#active.set({ kind }, strength > 0 ? 1 : 0);
    for (const kind of this.#misbehaviours) this.#active.set({ kind }, this.misbehaves(kind) ? 1 : 0);
  }
}
