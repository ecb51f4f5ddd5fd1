/**
 * The interface of a ready-made workload. A new one is a file in `kinds/` and a line in `list.ts`. These files import
 * nothing of k6, because a trial runs them in the bridge.
 */
import type { Observation } from '../lib/history.ts';
import type { Steps } from '../lib/steps.ts';

/** @typeParam Shared what `setUp` hands to every client, as JSON */
export interface Workload<Shared = unknown> {
  /** The value of `load.workload` in a scenario. */
  readonly name: string;
  /** The model by which the checkers judge its history. */
  readonly model: 'register' | 'set' | 'list-append' | 'log' | 'queue' | 'bank';
  /** The methods of the connection that it needs with any mix: those of its set-up and of the final reads. */
  readonly needs: readonly string[];
  /** The fields of the manifest's `claims` without which its history cannot be judged. */
  readonly claims?: readonly 'isolation'[];
  /** Matches the values of `claims.isolation` at which a correct system may fail it. A search then leaves it out. */
  readonly failsAt?: RegExp;
  /** The kinds of operation that a scenario's `mix` may name. */
  readonly kinds: Readonly<Record<string, Kind>>;
  /** The kind of operation of the clients that only read. It changes nothing, and a checker judges its answers. */
  readonly readerKind?: string;
  /** The number of keys unless the scenario has `keys`. Absent if that cannot be chosen. */
  readonly keys?: number;
  /** The least and the most `keys`, if it has limits of its own. */
  readonly keysRange?: readonly [least: number, most: number];
  /** Whether the scenario may have `value_size`. */
  readonly hasValueSize: boolean;
  /**
   * Runs before the load of each k6 process. Its operations are in the history, but do not count as load.
   * @param mix what the clients will choose from
   */
  setUp(store: Store, mix?: readonly Chosen[]): Steps<Shared>;
  /** One operation of one client. */
  operate(store: Store, shared: Shared, chosen: Chosen): Steps;
}

/** A kind of operation. The connection's `writes` and `reads` are further ways of the kinds that call `write` and `read`. */
export interface Kind {
  /** The method of the connection that it calls. */
  readonly method: string;
  /** Its weight unless the scenario has a `mix`. */
  readonly weight: number;
  /** Whether it counts as a read in the figures. */
  readonly isRead?: true;
}

/** What the mix has chosen for one operation. */
export interface Chosen {
  /** A key of `Workload.kinds`. */
  readonly kind: string;
  /** The method to call: that of the kind, or a further way such as `writes.batch`. */
  readonly method: string;
}

/** One call of a method of the connection. `calls.ts` makes them. */
export interface Call<Answer = unknown> {
  readonly method: string;
  readonly arguments: readonly unknown[];
  /** Whether it counts as a read in the figures. */
  readonly isRead: boolean;
  /** Its line in the history if it was answered. */
  answered(answer: Answer): Observation | null;
  /** Its line if it was sent and not answered; null for a call without an effect. */
  readonly unanswered: Observation | null;
  /** False for an answer that the client can tell is wrong. Of most answers only the history tells. */
  isPossible?(answer: Answer): boolean;
}

/** The call that was answered, and its answer. */
export interface Answered<C extends Call<never>> {
  readonly call: C;
  readonly answer: Parameters<C['answered']>[0];
}

/** The system as one client sees it. */
export interface Store {
  readonly random: { float(): number; below(limit: number): number };
  /** The scenario's `keys`, or else the workload's; 0 if it has none. */
  readonly keys: number;
  /** The client's number, from 1; 0 in the set-up. */
  readonly client: number;
  /** How many operations all clients of this k6 process have begun before this one; 0 in the set-up. */
  readonly operationNumber: number;
  /** A key or a value that nobody has used, in any run: letters, digits and hyphens. */
  newName(): string;
  /**
   * One operation: attempts until one is answered, or null when the deadline has passed. Each attempt has its own line in
   * the history, so one that takes effect late is never mistaken for another. A refusal is an answer.
   * @param next makes the call of one attempt; no two may write the same value
   * @param options `isPreparation`: another operation follows if this one is answered, and only that counts as load
   */
  perform<C extends Call<never>>(
    next: () => C,
    options?: { readonly isPreparation: boolean },
  ): Steps<Answered<C> | null>;
  /** For the set-up: so many operations, several at a time. Returns fewer if none is answered for a whole deadline. */
  performMany<C extends Call<never>>(count: number, next: () => C): Steps<Answered<C>[]>;
}
