/** Pairs each invocation with its completion. The order of the entries says what came first, as in Jepsen. */
import { Clock, type Watched } from './clock.ts';
import { SyntaxProblem } from './edn.ts';
import type { Event } from './event.ts';
import { nameOf, textOf, type Value } from './value.ts';

/** The function of the nemesis' entry in which an exported run says how it is judged. */
export const SETTINGS_FUNCTION = 'gameday';

/** One operation of a client. */
export interface Call {
  /** The number of the process, in the order of first appearance; in an exported run, that of its client. */
  readonly client: number;
  readonly process: Value;
  readonly f: string | null;
  /** A call without a completion is `info`, too: it may take effect at any later time, or never. */
  outcome: 'ok' | 'fail' | 'info';
  /** The value of the invocation; without one, that of the completion. */
  argument: Value;
  /** The value of the completion, if that is `ok`. */
  result: Value;
  /** The key in EDN. It is empty in a history of one object. */
  key: string;
  error: Value;
  readonly isFinal: boolean;
  readonly ifPresent: boolean;
  readonly runSession: Event['runSession'];
  /**
   * The position of the invocation among all entries. A call without one starts just after the last entry of its
   * process.
   */
  readonly start: number;
  /** The position of the completion. It is infinite for the outcome `info`. */
  end: number;
  /** The lines of both entries. They are equal if there is only one. */
  line: number;
  endLine: number;
}

/** How often something occurs, and the line of the first time. */
export interface Tally {
  count: number;
  line: number;
}

export interface Paired {
  /** The calls, in the order of their first entries. */
  readonly calls: readonly Call[];
  /** What `line` counts. Where the file has many entries on a line, it is entries, from 1. */
  readonly unit: 'line' | 'entry';
  /** The number of entries of the nemesis, and of other `info` entries that complete no call. */
  readonly nemesisEntries: number;
  readonly invocations: number;
  readonly uncompleted: number;
  readonly uninvoked: Tally;
  /** Entries whose `:index` is not above that of the entry before. */
  readonly disordered: Tally;
  readonly clock: Clock;
  readonly settings: Value;
}

interface Client extends Watched {
  readonly number: number;
  open: Call | undefined;
  /** The position of its last completion. */
  last: number;
}

export class Pairing {
  readonly #calls: Call[] = [];
  /** The position of the only entry of each call that has no invocation. */
  readonly #onlyEntries = new Map<Call, number>();
  readonly #clients = new Map<number | string, Client>();
  readonly #uninvoked: Tally = { count: 0, line: 0 };
  readonly #disordered: Tally = { count: 0, line: 0 };
  /** The calls that consist of one `info` entry. They count as operations only in a history without invocations. */
  readonly #lone = new Set<Call>();
  readonly #clock = new Clock();
  #position = -1;
  #line = 0;
  #linesShared = 0;
  #index = -1;
  #nemesisEntries = 0;
  #invocations = 0;
  #completions = 0;
  #settings: Value = null;

  take(event: Event): void {
    this.#advance(event);
    const { process } = event;
    if (typeof process === 'string' && nameOf(process) === 'nemesis') {
      if (event.f === SETTINGS_FUNCTION) this.#settings = event.value;
      else this.#nemesisEntries++;
      return;
    }
    const client = this.#clientOf(process);
    this.#clock.take(event, this.#position, client);
    if (event.type === 'invoke') {
      this.#invocations++;
      client.open = this.#begin(event, client, this.#position);
    } else if (client.open === undefined) this.#takeUninvoked(event, client);
    else {
      this.#completions++;
      this.#complete(client.open, event, client);
    }
  }

  finish(): Paired {
    const dropsLone = this.#invocations > 0 && this.#lone.size > 0;
    const calls = dropsLone ? this.#calls.filter((call) => !this.#lone.has(call)) : this.#calls;
    const unit = this.#linesShared > this.#position / 2 && this.#linesShared > 0 ? 'entry' : 'line';
    if (unit === 'entry') this.#countEntries();
    return {
      calls,
      unit,
      nemesisEntries: this.#nemesisEntries + (dropsLone ? this.#lone.size : 0),
      invocations: this.#invocations,
      uncompleted: this.#invocations - this.#completions,
      uninvoked: this.#uninvoked,
      disordered: this.#disordered,
      clock: this.#clock,
      settings: this.#settings,
    };
  }

  #advance({ line, index }: Event): void {
    this.#position++;
    if (line === this.#line) this.#linesShared++;
    this.#line = line;
    // Jepsen gives -1 to an entry that has no index yet.
    if (typeof index !== 'number' || index < 0) return;
    if (index <= this.#index) count(this.#disordered, line);
    this.#index = index;
  }

  #clientOf(process: Value): Client {
    const name = typeof process === 'number' ? process : textOf(process);
    const known = this.#clients.get(name);
    if (known !== undefined) return known;
    const client = { number: this.#clients.size, open: undefined, last: -1, seen: Number.NEGATIVE_INFINITY };
    this.#clients.set(name, client);
    return client;
  }

  #begin(event: Event, client: Client, start: number): Call {
    const { process, f, value, key, isFinal, ifPresent, runClient, runSession, line } = event;
    const call: Call = {
      client: runClient ?? client.number,
      process,
      f,
      outcome: 'info',
      argument: value,
      result: null,
      key: key === null ? '' : textOf(key),
      error: null,
      isFinal,
      ifPresent,
      runSession,
      start,
      end: Number.POSITIVE_INFINITY,
      line,
      endLine: line,
    };
    this.#calls.push(call);
    return call;
  }

  #takeUninvoked(event: Event, client: Client): void {
    const call = this.#begin(event, client, event.process === null ? -0.5 : client.last + 0.5);
    if (event.type === 'info') this.#lone.add(call);
    else count(this.#uninvoked, event.line);
    this.#onlyEntries.set(call, this.#position);
    this.#complete(call, event, client);
  }

  #complete(call: Call, { type, f, value, error, line }: Event, client: Client): void {
    client.open = undefined;
    call.endLine = line;
    if (type === 'info' || type === 'invoke') return;
    if (f !== call.f && f !== null)
      throw new SyntaxProblem(
        `process ${textOf(call.process)} completes :${f}, but invoked :${call.f} in line ${call.line}`,
        line,
      );
    call.outcome = type;
    call.end = this.#position;
    // Early clients put the error in the place of the value: `:fail :cas :timed-out`.
    const isValueError = type === 'fail' && typeof value === 'string' && value !== call.argument;
    call.error = error ?? (isValueError ? value : null);
    if (type === 'ok') call.result = value;
    client.last = this.#position;
  }

  #countEntries(): void {
    for (const call of this.#calls) {
      call.line = (this.#onlyEntries.get(call) ?? call.start) + 1;
      call.endLine = call.outcome === 'info' ? call.line : call.end + 1;
    }
  }
}

function count(tally: Tally, line: number): void {
  if (tally.count++ === 0) tally.line = line;
}
