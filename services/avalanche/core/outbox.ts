import { isSigned } from './statements.ts';
import type {
  Certificate,
  Evidence,
  Height,
  Id,
  Message,
  NodeIndex,
  Output,
  Statement,
  TransactionEvent,
} from './types.ts';
import type { Cast } from './voter/ballots.ts';
import type { Votes, Write } from './voter/voter.ts';

interface Asked {
  readonly tick: number;
  readonly from: NodeIndex;
  /** The nodes that have had their turn, with `from`. */
  readonly tried: readonly NodeIndex[];
}

/** Recent requests, with the node that was asked: all nodes that should have some content are asked before one is asked again. */
export class Requests {
  readonly #repeatTicks: number;
  readonly #asked = new Map<Id, Asked>();
  /** How much is asked of each node. */
  readonly #askedOf = new Map<NodeIndex, number>();

  constructor(repeatTicks: number) {
    this.#repeatTicks = repeatTicks;
  }

  /** Whether it is time to ask this node for this, which is noted. Another one may be asked sooner: the first may be silent on purpose. */
  isDue(id: Id, from: NodeIndex, tick: number): boolean {
    const last = this.#asked.get(id);
    const tried = last?.tried ?? [];
    const isAgain = tried.includes(from);
    const wait = isAgain ? this.#repeatTicks : this.#repeatTicks / 16;
    if (last !== undefined && tick < last.tick + wait) return false;
    this.take(id);
    this.#asked.set(id, { tick, from, tried: isAgain ? [from] : [...tried, from] });
    this.#askedOf.set(from, this.countOf(from) + 1);
    return true;
  }

  /** The number of open requests to a node. */
  countOf(from: NodeIndex): number {
    return this.#askedOf.get(from) ?? 0;
  }

  /** Removes a request. @returns the node that was asked last; null if none was */
  take(id: Id): NodeIndex | null {
    const last = this.#asked.get(id);
    if (last === undefined) return null;
    this.#asked.delete(id);
    const left = this.countOf(last.from) - 1;
    if (left === 0) this.#askedOf.delete(last.from);
    else this.#askedOf.set(last.from, left);
    return last.from;
  }

  /** Forgets requests that were not repeated. */
  forget(tick: number): void {
    for (const [id, last] of this.#asked) {
      // In the order in which they were asked for.
      if (last.tick > tick - 4 * this.#repeatTicks) break;
      this.take(id);
    }
  }
}

/** Most steps put out nothing of most kinds. */
export const NONE: readonly never[] = [];

/** Gathers what one step puts out. */
export class Outbox {
  readonly #requests: Requests;
  readonly #tick: number;
  #statements: Output['statements'] = NONE;
  #messages: Output['messages'] = NONE;
  #wanted: Output['wanted'] = NONE;
  #events: readonly TransactionEvent[] = NONE;
  #certificates: readonly Certificate[] = NONE;
  #evidence: readonly Evidence[] = NONE;
  #behind: Output['behind'] = null;

  constructor(requests: Requests, tick: number) {
    this.#requests = requests;
    this.#tick = tick;
  }

  /** To be signed, stored and sent to all nodes. */
  state(statement: Statement & { type: 'vertex' }): void {
    this.#statements = added(this.#statements, { statement });
  }

  /** A lock is stored, but not sent. */
  write(writes: readonly Write[]): void {
    for (const statement of writes)
      this.#statements = added(this.#statements, statement.type === 'lock' ? { statement, to: NONE } : { statement });
  }

  cast(cast: Cast | null): void {
    if (cast !== null) this.#statements = added(this.#statements, cast);
  }

  /** Sends signed statements again. */
  repeat(statements: readonly Statement[]): void {
    for (const statement of statements.filter(isSigned)) this.#statements = added(this.#statements, { statement });
  }

  vote(asker: NodeIndex, poll: number, preferred: readonly Votes[]): void {
    this.#messages = added(this.#messages, { to: [asker], message: { type: 'votes', poll, preferred } });
  }

  send(to: readonly NodeIndex[], message: Exclude<Message, { type: 'votes' }>): void {
    if (to.length > 0) this.#messages = added(this.#messages, { to, message });
  }

  want(ids: readonly Id[], from: NodeIndex): void {
    if (ids.length === 0) return;
    const due = ids.filter((id) => this.#requests.isDue(id, from, this.#tick));
    if (due.length > 0) this.#wanted = added(this.#wanted, { ids: due, from });
  }

  fallBehind(height: Height, from: NodeIndex): void {
    this.#behind = { height, from };
  }

  tell(event: TransactionEvent): void {
    this.#events = added(this.#events, event);
  }

  certify(certificate: Certificate): void {
    this.#certificates = added(this.#certificates, certificate);
  }

  accuse(evidence: Evidence): void {
    this.#evidence = added(this.#evidence, evidence);
  }

  toOutput(): Output {
    return {
      statements: this.#statements,
      messages: this.#messages,
      wanted: this.#wanted,
      behind: this.#behind,
      events: this.#events,
      certificates: this.#certificates,
      evidence: this.#evidence,
    };
  }
}

/** The list with one more; a list that was not empty is the outbox' own. */
function added<Item>(list: readonly Item[], item: Item): readonly Item[] {
  if (list.length === 0) return [item];
  (list as Item[]).push(item);
  return list;
}
