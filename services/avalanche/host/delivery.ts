import { heightOf } from '../core/statements.ts';
import type { Ballot, Height, Message, NodeIndex, Statement } from '../core/types.ts';
import type { Validators } from '../signatures/validators.ts';
import type { InputScheduler } from './input_scheduler.ts';
import type { Outbox } from './outbox.ts';
import { type RepeatableStatement, RepeatFilter, type Standing } from './repeat_filter.ts';

export interface DeliveryParts {
  readonly validators: Validators;
  readonly scheduler: InputScheduler;
  readonly outbox: Outbox;
  /** Progress of the node at a place. */
  readonly standingOf: (place: number) => Standing;
}

/** Within this time only one node sends a process the ballots that it needs to enter a view. */
const ADMISSION_MS = 1000;

interface Admission {
  readonly height: Height;
  readonly view: number;
  readonly sentMs: number;
}

/** Delivers messages and statements of nodes: in memory within the process, and in one envelope to each other process. */
export class Delivery {
  readonly #parts: DeliveryParts;
  readonly #everybody: readonly number[];
  readonly #repeatFilter: RepeatFilter;
  readonly #admissions = new Map<number, Admission>();
  /** Statements of the nodes of this process to all others, for checkpoints that are not final yet. */
  readonly #public = new Map<Height, Set<RepeatableStatement>>();

  constructor(parts: DeliveryParts) {
    this.#parts = parts;
    this.#everybody = parts.validators.own.map((_, place) => place);
    this.#repeatFilter = new RepeatFilter(parts.standingOf);
  }

  send(from: readonly NodeIndex[], to: readonly NodeIndex[], message: Message): void {
    const { scheduler, outbox } = this.#parts;
    const { here, elsewhere } = this.#split(to);
    scheduler.deliver({ type: 'message', from: from[0]!, senders: from, message }, here);
    for (const [process, nodes] of elsewhere)
      if (message.type !== 'ballots') outbox.post({ type: 'messages', from, to: nodes, message }, [process]);
      else if (this.#isNews(process, message.ballots))
        outbox.post({ type: 'messages', from, to: this.#nodesOf(process), message }, [process]);
  }

  /**
   * Delivers a signed and durable statement of nodes of this process.
   * @param places of the nodes, which get it, too
   * @param to all nodes unless given
   */
  publish(
    statement: Exclude<Statement, { type: 'preference' }>,
    places: readonly number[],
    to?: readonly NodeIndex[],
  ): void {
    const { outbox } = this.#parts;
    if (to === undefined) {
      // The nodes of this process get a vertex as soon as it is durable.
      if (statement.type !== 'vertex') {
        this.deliver(statement);
        const height = heightOf(statement);
        this.#public.set(height, (this.#public.get(height) ?? new Set()).add(statement));
      }
      outbox.post({ type: 'statement', statement, to: null });
      // The other processes check it while the nodes here take it in.
      if (statement.type === 'vertex') outbox.flush();
      return;
    }
    const { here, elsewhere } = this.#split(to);
    if (statement.type !== 'vertex') this.deliver(statement, [...new Set([...places, ...here])]);
    for (const [process, nodes] of elsewhere) outbox.post({ type: 'statement', statement, to: nodes }, [process]);
  }

  /** A process is connected again: sends it what it has missed, instead of waiting until nodes repeat it. */
  greet(process: number): void {
    for (const statements of this.#public.values())
      for (const statement of statements)
        this.#parts.outbox.post({ type: 'statement', statement, to: null }, [process]);
  }

  /** Gives a statement to the nodes that lack it. @param places all unless given @returns whether any could use it */
  deliver(statement: RepeatableStatement, places: readonly number[] = this.#everybody): boolean {
    const lacking = this.#repeatFilter.lacking(statement, places);
    this.#parts.scheduler.deliver({ type: 'statement', statement }, lacking);
    return lacking.length > 0;
  }

  /** The same statement with a valid signature, if it came before. */
  recall(repeat: RepeatableStatement): RepeatableStatement | undefined {
    return this.#repeatFilter.recall(repeat);
  }

  /** @param height of a checkpoint that all nodes of this process know */
  forget(height: Height): void {
    this.#repeatFilter.forget(height);
    for (const each of this.#public.keys()) if (each <= height) this.#public.delete(each);
  }

  /** Places of those that run in this process. */
  placesOf(nodes: readonly NodeIndex[]): number[] {
    const { first } = this.#parts.validators;
    return [...new Set(nodes)].map((index) => index - first).filter((place) => this.#isPlace(place));
  }

  /**
   * A node that is a view behind gets all ballots of that view, hundreds of kilobytes, from every node that notices it. Here they are sent once, to all
   * nodes of its process.
   */
  #isNews(process: number, ballots: readonly Ballot[]): boolean {
    const last = ballots.at(-1);
    if (last === undefined) return false;
    const { height, view } = last;
    const known = this.#admissions.get(process);
    const sentMs = performance.now();
    const isNews =
      known === undefined || known.height !== height || known.view < view || sentMs > known.sentMs + ADMISSION_MS;
    if (isNews) this.#admissions.set(process, { height, view, sentMs });
    return isNews;
  }

  #nodesOf(process: number): NodeIndex[] {
    const count = this.#everybody.length;
    return this.#everybody.map((place) => process * count + place);
  }

  #isPlace(place: number): boolean {
    return place >= 0 && place < this.#everybody.length;
  }

  #split(to: readonly NodeIndex[]): { here: readonly number[]; elsewhere: ReadonlyMap<number, readonly NodeIndex[]> } {
    const { first, processOf } = this.#parts.validators;
    const here: number[] = [];
    const elsewhere = new Map<number, NodeIndex[]>();
    for (const index of to) {
      const place = index - first;
      if (this.#isPlace(place)) {
        here.push(place);
        continue;
      }
      const process = processOf(index);
      const nodes = elsewhere.get(process);
      if (nodes === undefined) elsewhere.set(process, [index]);
      else nodes.push(index);
    }
    return { here, elsewhere };
  }
}
