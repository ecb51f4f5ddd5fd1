import type { LogIndex, Message, NodeId } from '../core/raft/types.ts';

type Heartbeat = Extract<Message, { type: 'heartbeat' | 'heartbeatAck' }>;

const NO_FRAMES: readonly never[] = [];

/** The messages that leave together for one peer. */
export interface Leaving {
  readonly to: NodeId;
  readonly messages: readonly Message[];
}

/**
 * The messages of one turn, by peer. A heartbeat or its answer that nobody waits for is held back: it leaves with the next frame to that
 * peer or at the next tick, unless a later message makes it superfluous. Raft tolerates the delay and the loss of any message, so this is safe.
 */
export class Outgoing {
  readonly #peers: ToPeer[] = [];

  /** @param isOnlySign of an answer to a heartbeat: nothing else shows the leader that this node is alive */
  add(message: Message, isOnlySign = true): void {
    this.#peer(message.to).add(message, isOnlySign);
  }

  /** Clients of this peer wait until it has applied `index`. */
  awaits(peer: NodeId, index: LogIndex): void {
    this.#peer(peer).awaits(index);
  }

  /** Whether something waits for the next tick. */
  get isHolding(): boolean {
    for (const peer of this.#peers) if (peer.isHolding) return true;
    return false;
  }

  /** @param all also what could wait */
  take(all: boolean): readonly Leaving[] {
    let frames: Leaving[] | null = null;
    for (const peer of this.#peers) {
      const messages = peer.take(all);
      if (messages === null) continue;
      if (frames === null) frames = [{ to: peer.id, messages }];
      else frames.push({ to: peer.id, messages });
    }
    return frames ?? NO_FRAMES;
  }

  #peer(id: NodeId): ToPeer {
    for (const peer of this.#peers) if (peer.id === id) return peer;
    const peer = new ToPeer(id);
    this.#peers.push(peer);
    return peer;
  }
}

class ToPeer {
  readonly id: NodeId;
  #messages: Message[] | null = null;
  #held: Heartbeat | null = null;
  /** The last heartbeat to the peer, and the last answer to one. Each term counts its read rounds anew. */
  #asked: Heartbeat | null = null;
  #answered: Heartbeat | null = null;
  /** The commit index that the peer must be told at once; 0 when it waits for none. */
  #awaited: LogIndex = 0;

  constructor(id: NodeId) {
    this.id = id;
  }

  get isHolding(): boolean {
    return this.#held !== null;
  }

  awaits(index: LogIndex): void {
    this.#awaited = Math.max(this.#awaited, index);
  }

  add(message: Message, isOnlySign: boolean): void {
    switch (message.type) {
      case 'heartbeat':
        this.#addHeartbeat(message, isNews(message, this.#asked));
        return;
      case 'heartbeatAck':
        this.#addHeartbeat(message, isOnlySign || isNews(message, this.#answered));
        return;
      case 'append':
        // An append tells the commit index, too.
        if (this.#held?.type === 'heartbeat') this.#held = null;
        break;
      case 'readsConfirmed':
        this.awaits(message.index);
    }
    this.#push(message);
  }

  take(all: boolean): Message[] | null {
    const held = this.#held;
    if (held !== null && (all || this.#messages !== null || this.#isAwaited(held))) {
      this.#held = null;
      this.#push(held);
    }
    const messages = this.#messages;
    if (messages === null) return null;
    this.#messages = null;
    for (const message of messages) this.#note(message);
    return messages;
  }

  #addHeartbeat(message: Heartbeat, isUrgent: boolean): void {
    this.#held = isUrgent ? null : message;
    if (isUrgent) this.#push(message);
  }

  /** The first commit of a term is awaited by whoever has writes of an earlier one. */
  #isAwaited(held: Heartbeat): boolean {
    return held.type === 'heartbeat' && (this.#awaited > 0 || held.term !== this.#asked?.term);
  }

  #push(message: Message): void {
    if (this.#messages === null) this.#messages = [message];
    else this.#messages.push(message);
  }

  #note(message: Message): void {
    if (message.type === 'heartbeatAck') this.#answered = message;
    else if (message.type === 'heartbeat') this.#asked = message;
    const tellsCommit = message.type === 'heartbeat' || message.type === 'append';
    if (tellsCommit && message.leaderCommit >= this.#awaited) this.#awaited = 0;
  }
}

/** Whether it names a read round that the peer has not been told of. */
function isNews({ term, readRound }: Heartbeat, last: Heartbeat | null): boolean {
  return readRound !== 0 && (last?.readRound !== readRound || last.term !== term);
}
