/** The client of every workload: it chooses the node, retries, counts and records. */
import { Client, type Runtime } from '../lib/client.ts';
import type { LoadInput } from '../lib/environment.ts';
import type { Observation } from '../lib/history.ts';
import { type Attempt, isUncertain, type OperationResult, type Operations } from '../lib/operation.ts';
import { type Steps, waitFor } from '../lib/steps.ts';
import { type Bridge, type CallReply, failureOf, NOT_SENT } from './bridge.ts';
import { LeaderRoute } from './leader_route.ts';
import type { Answered, Call, Store } from './workload.ts';

/** Where a client runs, and how it reaches the nodes from there. */
export interface Host {
  readonly runtime: Runtime;
  readonly bridge: Bridge;
}

/** The reply while no node leads: the client has nobody to send to. */
const NO_LEADER: CallReply = {
  status: NOT_SENT,
  errorCode: 0,
  seconds: 0,
  definite: true,
  isUnsent: true,
  answer: null,
  error: 'not sent: no node says that it is the leader',
};
/** So many new keys are made at a time, and so often, to find one of a given shard. */
const CANDIDATES = 16;
const CANDIDATE_ROUNDS = 16;
/** The operations that `performMany` sends at once. */
export const AT_ONCE = 16;

/** The attempts of one operation. */
interface Attempts<C extends Call<never>> {
  /** Makes the calls of the next attempt. */
  calls(): readonly C[];
  /** Takes their replies, and returns the one that decides whether another attempt follows. */
  replied(replies: readonly CallReply[], calls: readonly C[]): CallReply;
}

export class WorkloadUser extends Client implements Store {
  readonly keys: number;
  readonly client: number;
  protected readonly host: Host;
  /** Whether it is one of the clients that only read. */
  protected readonly isReader: boolean = false;
  readonly #operations: Operations;
  /** Null with `send_to: any`. */
  readonly #route: LeaderRoute | null;
  #isRouted = false;

  /**
   * @param number that of the client, from 1; 0 in the set-up, whose operations are no part of the load
   * @param leaders the nodes that led at the start; null to send to any node
   */
  constructor(input: LoadInput, number: number, leaders: readonly number[] | null, host: Host) {
    super(input, number, host.runtime);
    this.keys = input.keys ?? 0;
    this.client = number;
    this.host = host;
    this.#operations = number > 0 ? this.newOperations() : this.newOperations(() => {});
    const { roles } = host.bridge;
    this.#route = leaders && new LeaderRoute({ roles, now: () => Date.now() / 1000, random: this.random }, leaders);
  }

  get operationNumber(): number {
    return this.client === 0 ? 0 : this.host.runtime.iteration();
  }

  newName(): string {
    return this.nextKey();
  }

  *perform<C extends Call<never>>(
    next: () => C,
    { isPreparation } = { isPreparation: false },
  ): Steps<Answered<C> | null> {
    let call = next();
    let isSent = false;
    let shard: string | undefined;
    const { ok, reply, seconds, uncertain } = yield* this.#run({
      calls: () => {
        if (isSent) call = this.#again(call, next, shard);
        isSent = true;
        return [call];
      },
      replied: ([reply]) => {
        shard ??= reply!.shard;
        return reply!;
      },
    });
    this.history?.noteShard(shard);
    const answer = reply.answer as never;
    if (uncertain && call.unanswered !== null) this.history?.noteUnknown();
    if (this.client > 0) {
      const isPossible = ok && (call.isPossible?.(answer) ?? true);
      if (!(ok && isPreparation)) this.metrics.operation(call.isRead ? 'read' : 'write', isPossible, seconds);
      // A read that the client cannot judge is checked in the history.
      const isChecked = call.isPossible !== undefined || (call.isRead && this.history !== null);
      if (ok && isChecked) this.metrics.check(isPossible);
    }
    return ok ? { call, answer } : null;
  }

  *performMany<C extends Call<never>>(count: number, next: () => C): Steps<Answered<C>[]> {
    const answered: Answered<C>[] = [];
    // The bridge opens connections one at a time, so the first calls must not wait for each other.
    for (let size = 1; answered.length < count; size = Math.min(2 * size, AT_ONCE)) {
      const before = answered.length;
      yield* this.#run({
        calls: () => Array.from({ length: Math.min(size, count - answered.length) }, next),
        replied: (replies, calls) => {
          for (const [place, { status, answer }] of replies.entries())
            if (status === 200) answered.push({ call: calls[place]!, answer: answer as never });
          if (answered.length === before) size = 1;
          return replies.find(({ status }) => status === 200) ?? replies[0]!;
        },
      });
      if (answered.length === before) break;
    }
    return answered;
  }

  /** Where the bridge chooses the node, a request that it has not answered went to an unknown one. */
  #placed(reply: CallReply): CallReply {
    this.#isRouted ||= reply.node !== undefined;
    return this.#isRouted && reply.node === undefined ? { ...reply, node: -1 } : reply;
  }

  /** Makes the call of a further attempt. A new key stays in the shard, or the other shards would hide its outage. */
  #again<C extends Call<never>>(before: C, next: () => C, shard: string | undefined): C {
    const first = next();
    if (shard === undefined || typeof first.arguments[0] !== 'string' || first.arguments[0] === before.arguments[0])
      return first;
    for (let round = 0; round < CANDIDATE_ROUNDS; round++) {
      const calls = Array.from({ length: CANDIDATES }, next);
      const shards = this.host.bridge.shards(calls.map((call) => call.arguments[0]));
      if (shards.includes(shard)) return calls[shards.indexOf(shard)]!;
    }
    return first;
  }

  #run<C extends Call<never>>(attempts: Attempts<C>): Steps<OperationResult<CallReply>> {
    const route = this.#route;
    return this.#operations.steps(
      (attempt) => this.#attempt(attempt, attempts),
      route ? () => route.choose() : undefined,
    );
  }

  *#attempt<C extends Call<never>>(attempt: Attempt, attempts: Attempts<C>): Steps<CallReply> {
    if (this.#route?.leads === false) return NO_LEADER;
    const calls = attempts.calls();
    const reply = attempts.replied(yield* this.send(attempt, calls), calls);
    if (reply.leads) this.#route?.confirm();
    return reply;
  }

  /** Makes one attempt at each call, and records each as an operation of its own. */
  protected *send({ node, timeoutSeconds }: Attempt, calls: readonly Call<never>[]): Steps<CallReply[]> {
    const { bridge, runtime } = this.host;
    const { valueBytes } = this.input;
    const limits = { timeoutSeconds, valueBytes, isReader: this.isReader, toLeader: this.#route !== null };
    const end = this.history?.open(() => ({ node, observations: calls.map((call) => call.unanswered) }));
    const replies = (yield* waitFor(bridge.call(node, calls, limits))).map((reply) => this.#placed(reply));
    if (end === undefined) return replies;
    end(replies[0]!.node ?? node, () => calls.map((call, at) => observed(call, replies[at]!)));
    for (const [at, reply] of replies.entries()) {
      if (reply.status === 200) continue;
      const kind = calls[at]!.isRead ? 'read' : 'write';
      runtime.log(this.history!.failedCall(reply.node ?? node, kind, failureOf(reply), reply.seconds));
    }
    return replies;
  }
}

function observed(call: Call<never>, reply: CallReply): Observation | null {
  const seen =
    reply.status === 200 ? call.answered(reply.answer as never) : isUncertain(reply) ? call.unanswered : null;
  const { node, session } = reply;
  return seen !== null && (node !== undefined || session !== undefined) ? { ...seen, node, session } : seen;
}
