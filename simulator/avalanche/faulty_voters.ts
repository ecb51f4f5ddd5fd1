/** Voters with the mistakes that `planted.ts` names. */
import type { Id, Lock, Vertex } from '../../services/avalanche/core/types.ts';
import { Voter, type Votes, type Write } from '../../services/avalanche/core/voter/voter.ts';

type Start = ConstructorParameters<typeof Voter>;

export class VotesBeforeStoring extends Voter {
  override takeWrites(): Write[] {
    const writes = super.takeWrites();
    for (const write of writes) if (write.type === 'lock') this.stored(write.lock);
    return writes;
  }
}

export class VotesOnGuests extends Voter {
  readonly #guests = new Map<Id, Vertex>();

  override offer(vertex: Vertex, isExempt?: boolean): boolean {
    const isTaken = super.offer(vertex, isExempt);
    if (!isTaken && vertex.height <= this.chain.height) this.#guests.set(vertex.id, vertex);
    return isTaken;
  }

  override votesOn(id: Id): Votes {
    const guest = this.#guests.get(id);
    if (guest === undefined || !this.chain.isRecent(guest)) return super.votesOn(id);
    return Number(this.isLocked(guest.transactions[0]!.id)) as Votes;
  }
}

export class IgnoresParentsAfterStart extends Voter {
  readonly #isRestored: boolean;

  constructor(...[parts, record]: Start) {
    super(parts, record);
    this.#isRestored = record.statements.length > 0;
  }

  override offer(vertex: Vertex, isExempt?: boolean): boolean {
    return super.offer(this.#isRestored ? { ...vertex, parents: [] } : vertex, isExempt);
  }
}

export const AppliesLimitAtStart = forgetting(
  (lock, earlier, { config }) =>
    earlier.filter(({ vertex }) => vertex.issuer === lock.vertex.issuer).length >= config.limits.verticesVoted,
);

export const RestoresFirstLocks = forgetting((lock, earlier) => {
  const known = earlier.flatMap(({ places }) => places.map(({ transaction }) => transaction.id));
  return lock.places.every(({ transaction }) => known.includes(transaction.id));
});

/** A voter that leaves out some of its locks when it starts. */
function forgetting(isLeftOut: (lock: Lock, earlier: readonly Lock[], start: Start[0]) => boolean): typeof Voter {
  return class extends Voter {
    constructor(...[parts, { chain, statements }]: Start) {
      const locks = statements.flatMap((each) => (each.type === 'lock' ? each.lock : []));
      const leftOut = locks.filter((lock, place) => isLeftOut(lock, locks.slice(0, place), parts));
      super(parts, { chain, statements: statements.filter((it) => it.type !== 'lock' || !leftOut.includes(it.lock)) });
    }
  };
}
