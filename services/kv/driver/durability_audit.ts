import type { LogIndex, Membership, NodeId } from '../core/raft/types.ts';

/**
 * Checks, beside Raft's own bookkeeping, that a write is acknowledged only when it is durable: on this node and on a majority, by what
 * the disk layers themselves have counted. Each frame between members carries its sender's figure.
 */
export class DurabilityAudit {
  readonly #nodeId: NodeId;
  readonly #ownDurableIndex: () => LogIndex;
  readonly #membership: () => Membership;
  readonly #reported = new Map<NodeId, LogIndex>();
  /** Greatest index that a majority has reported, here or at the leader. What was once durable on a majority stays committed. */
  #quorum: LogIndex = 0;

  constructor(nodeId: NodeId, ownDurableIndex: () => LogIndex, membership: () => Membership) {
    this.#nodeId = nodeId;
    this.#ownDurableIndex = ownDurableIndex;
    this.#membership = membership;
  }

  get durableIndex(): LogIndex {
    return this.#ownDurableIndex();
  }

  /** Records another member's report of the index that is durable on its own disk, and on a majority of disks. */
  report(from: NodeId, durableIndex: LogIndex, quorumDurableIndex: LogIndex): void {
    this.#reported.set(from, durableIndex);
    this.#quorum = Math.max(this.#quorum, quorumDurableIndex);
  }

  quorumDurableIndex(): LogIndex {
    const { voters, votersOutgoing } = this.#membership();
    const reached = this.#reachedBy(voters);
    const index = votersOutgoing.length === 0 ? reached : Math.min(reached, this.#reachedBy(votersOutgoing));
    this.#quorum = Math.max(this.#quorum, index);
    return this.#quorum;
  }

  /** The greatest index that a majority of these nodes has reported. */
  #reachedBy(nodes: readonly NodeId[]): LogIndex {
    let reached = 0;
    for (const node of nodes) {
      const index = this.#indexOf(node);
      if (index <= reached) continue;
      let count = 0;
      for (const other of nodes) if (this.#indexOf(other) >= index) count += 1;
      if (2 * count > nodes.length) reached = index;
    }
    return reached;
  }

  #indexOf(node: NodeId): LogIndex {
    return node === this.#nodeId ? this.#ownDurableIndex() : (this.#reported.get(node) ?? 0);
  }

  /** Whether the disks have reported the entry at `index` durable where it must be before it is acknowledged. */
  isDurable(index: LogIndex): boolean {
    if (index > this.#ownDurableIndex()) return false;
    return index <= this.#quorum || index <= this.quorumDurableIndex();
  }
}
