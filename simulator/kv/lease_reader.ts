import { isQuorum } from '../../services/kv/core/raft/membership.ts';
import { Raft } from '../../services/kv/core/raft/raft.ts';
import type { Input, Message, NodeId, Output } from '../../services/kv/core/raft/types.ts';
import type { Core } from '../../services/kv/driver/engine.ts';
import type { CoreParts } from './types.ts';

/** Heartbeats carry, beside the round of ReadIndex, the tick at which they were sent: it comes back in the answer. */
const TICKS_MAX = 2 ** 24;

const ANSWERED: Omit<Output, 'reads'> = {
  messages: [],
  persist: null,
  committed: [],
  accepted: [],
  refused: [],
  snapshotReads: [],
  restore: null,
  events: [],
};

/** The planted bug `lease-read`: a core whose leader answers reads by a lease. */
export class LeaseReader implements Core {
  readonly #core: Raft;
  readonly #parts: CoreParts;
  /** By this node's clock, since its start. */
  #ticks = 0;
  /** When the newest heartbeat was sent that each node has answered in this term. */
  #answered = new Map<NodeId, number>();
  #term = 0;
  /** A leader that hands over has asked for an election that no lease stands against. */
  #handsOver = false;

  constructor(parts: CoreParts) {
    this.#parts = parts;
    this.#core = new Raft(parts.config, parts.restored, parts.random, parts.rules);
  }

  step(input: Input): Output {
    if (input.type === 'tick') this.#ticks += 1;
    if (input.type === 'transferLeadership') this.#handsOver = true;
    if (input.type === 'read' && this.#hasLease()) {
      const index = this.#core.status().commitIndex;
      return { ...ANSWERED, reads: input.ids.map((id) => ({ id, index })) };
    }
    // A restarted node has forgotten the lease that it granted, so it votes only when that lease must have expired.
    const forgetful = this.#parts.restored !== null && this.#ticks < this.#parts.config.electionTicks;
    if (forgetful && input.type === 'message' && input.message.type === 'requestVote')
      return { ...ANSWERED, reads: [] };
    return this.stepAll([input]);
  }

  /** The engine takes only proposals this way, and no lease has a say in them. */
  stepAll(inputs: readonly Input[]): Output {
    const output = this.#core.stepAll(inputs.map((input) => this.#unmarked(input)));
    return {
      ...output,
      messages: output.messages.map((message) => this.#marked(message)),
      persist: this.#markedWrite(output),
    };
  }

  #hasLease(): boolean {
    const { role, term, membership, commitIndex, id } = this.#core.status();
    const { electionTicks, checkQuorum } = this.#parts.config;
    if (role !== 'leader' || term !== this.#term || this.#handsOver || !checkQuorum) return false;
    if (this.#core.termAt(commitIndex) !== term) return false;
    const since = this.#ticks - electionTicks + 1;
    return isQuorum(membership, (node) => node === id || (this.#answered.get(node) ?? -1) > since);
  }

  #marked(message: Message): Message {
    return message.type === 'heartbeat'
      ? { ...message, readRound: message.readRound * TICKS_MAX + this.#ticks }
      : message;
  }

  #markedWrite({ persist }: Output): Output['persist'] {
    return persist && { ...persist, thenSend: persist.thenSend.map((message) => this.#marked(message)) };
  }

  /** Removes the tick from a heartbeat's answer, which the core does not expect, and records it. */
  #unmarked(input: Input): Input {
    if (input.type !== 'message' || input.message.type !== 'heartbeatAck') return input;
    const { message } = input;
    if (message.term > this.#term) {
      this.#term = message.term;
      this.#answered = new Map();
      this.#handsOver = false;
    }
    const sentAt = message.readRound % TICKS_MAX;
    if (message.term === this.#term) {
      this.#answered.set(message.from, Math.max(sentAt, this.#answered.get(message.from) ?? 0));
    }
    return { type: 'message', message: { ...message, readRound: Math.floor(message.readRound / TICKS_MAX) } };
  }

  status(): ReturnType<Raft['status']> {
    return this.#core.status();
  }

  snapshotMeta(index: number, size: number): ReturnType<Raft['snapshotMeta']> {
    return this.#core.snapshotMeta(index, size);
  }

  termAt(index: number): ReturnType<Raft['termAt']> {
    return this.#core.termAt(index);
  }

  ticksUntilDue(): number {
    return this.#core.ticksUntilDue();
  }
}
